package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Says in time that the certificate of the web interfaces expires.
 *
 * @param end when it does
 */
record CertificateEnd(Instant end) implements HealthCheck {
    private static final Duration IN_TIME = Duration.ofDays(14);

    @Override
    public Optional<ServiceHealth> judge(Instant now) {
        if (now.isBefore(end.minus(IN_TIME))) {
            return Optional.of(new ServiceHealth(ServiceState.RUNNING, Message.of("service.certificate.valid")));
        }
        LocalDate day = LocalDate.ofInstant(end, ZoneOffset.UTC);
        boolean over = !now.isBefore(end);
        return Optional.of(new ServiceHealth(
                over ? ServiceState.DOWN : ServiceState.FAILING,
                over
                        ? Message.of("service.certificate.expired").with("day", day)
                        : Message.of("service.certificate.expires").with("day", day)));
    }
}
