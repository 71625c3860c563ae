package io.landfall.bot.state.event;

import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Notices that Kafka is away. No event can say so, and the bot makes it itself. */
final class BrokerWatch {
    private static final String SERVICE = "kafka";
    private static final Duration USUAL = Duration.ofMinutes(1);

    private final Consumer<StageEvent> take;
    private final InstantSource clock;
    private Instant answered;
    private @Nullable ServiceState reported;

    BrokerWatch(Consumer<StageEvent> take, InstantSource clock) {
        this.take = take;
        this.clock = clock;
        this.answered = clock.instant();
    }

    /** Takes note of whether there is a connection now. */
    void look(boolean connected) {
        Instant now = clock.instant();
        if (connected) {
            answered = now;
            report(ServiceState.RUNNING, Message.of("service.kafka.running"), now);
        } else if (Duration.between(answered, now).compareTo(USUAL) >= 0) {
            report(ServiceState.DOWN, Message.of("service.kafka.down"), now);
        }
    }

    private void report(ServiceState state, Message detail, Instant now) {
        if (state != reported) {
            String id = SERVICE + "-" + state.name().toLowerCase(Locale.ROOT) + "-" + now.toEpochMilli();
            take.accept(StageEvent.of(id, SERVICE, StageEvent.BOT, now, new ServiceChanged(SERVICE, state, detail)));
            reported = state;
        }
    }
}
