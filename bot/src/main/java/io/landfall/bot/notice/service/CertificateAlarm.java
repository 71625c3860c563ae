package io.landfall.bot.notice.service;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Warns before the certificate expires that the bot itself serves. The deployer does that for the proxy of a swarm. */
public final class CertificateAlarm {
    private static final String SERVICE = "certificate";
    private static final Duration NOTICE = Duration.ofDays(14);

    private final Database database;
    private final OutgoingEvents events;
    private @Nullable ServiceState published;

    public CertificateAlarm(Database database, OutgoingEvents events) {
        this.database = database;
        this.events = events;
    }

    /** Publishes each change once. The alarm also ends if the page no longer has a certificate. */
    public void check(Optional<X509Certificate> served, Instant now) {
        ServiceState state = served.map(certificate -> state(certificate, now)).orElse(ServiceState.RUNNING);
        if (state != (published == null ? stored() : published)) {
            Message detail = state == ServiceState.RUNNING
                    ? Message.of("service.running")
                    : endsAt(served.orElseThrow().getNotAfter().toInstant());
            StageEvent event = StageEvent.of(
                    SERVICE + "-" + state + "-" + now.toEpochMilli(),
                    SERVICE,
                    StageEvent.BOT,
                    now,
                    new ServiceChanged(SERVICE, state, detail));
            database.change(transaction -> events.publish(transaction, event));
            published = state;
        }
    }

    /** What an earlier run of the bot has published; an alarm of the deployer has another message. */
    private ServiceState stored() {
        String own = endsAt(Instant.EPOCH).code();
        return database.inTransaction(transaction -> new Services().find(transaction, SERVICE))
                .filter(alarm -> alarm.detail().code().equals(own))
                .map(Services.Service::state)
                .orElse(ServiceState.RUNNING);
    }

    private static Message endsAt(Instant end) {
        return Message.of("login.certificate-end").with("day", LocalDate.ofInstant(end, ZoneOffset.UTC));
    }

    private static ServiceState state(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            return ServiceState.DOWN;
        }
        // A certificate for a few days would otherwise always have an alarm.
        Duration quarter =
                Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(4);
        boolean endsSoon = now.plus(NOTICE).isAfter(end) && now.plus(quarter).isAfter(end);
        return endsSoon ? ServiceState.FAILING : ServiceState.RUNNING;
    }
}
