package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.message.Message;
import io.landfall.deployer.kafka.ConsumerGroups.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Judges a service by how it reads events: it is down when no one has read as its group for a while, and fails when
 * events wait and it confirms none.
 */
final class ConsumerHealth {
    /** A service that is replaced or started with the others is back within this time. */
    static final Duration MAY_BE_AWAY = Duration.ofMinutes(2);

    private final Message lost;
    private final Duration longestEvent;
    private Optional<Instant> awaySince = Optional.empty();
    private Optional<Instant> stuckSince = Optional.empty();
    private long done = -1;

    /**
     * For one service.
     *
     * @param lost what does not happen while it is away; a sentence
     * @param longestEvent how long it may take for one event
     */
    ConsumerHealth(Message lost, Duration longestEvent) {
        this.lost = lost;
        this.longestEvent = longestEvent;
    }

    /**
     * Judges a look; empty while it is open.
     *
     * @param progress how far its group is; empty if it was never there, so that no one expects it
     */
    Optional<ServiceHealth> judge(Optional<Progress> progress, Instant now) {
        if (progress.isEmpty()) {
            return Optional.empty();
        }
        if (!progress.get().reads()) {
            Instant since = awaySince.orElse(now);
            awaySince = Optional.of(since);
            stuckSince = Optional.empty();
            return Duration.between(since, now).compareTo(MAY_BE_AWAY) < 0
                    ? Optional.empty()
                    : Optional.of(new ServiceHealth(
                            ServiceState.DOWN, Message.of("service.down").with("effect", lost)));
        }
        awaySince = Optional.empty();
        boolean goesOn =
                progress.get().left() == 0 || (done >= 0 && progress.get().done() > done);
        done = progress.get().done();
        if (goesOn) {
            stuckSince = Optional.empty();
            return Optional.of(new ServiceHealth(ServiceState.RUNNING, Message.of("service.running")));
        }
        Instant since = stuckSince.orElse(now);
        stuckSince = Optional.of(since);
        return Duration.between(since, now).compareTo(longestEvent) < 0
                ? Optional.empty()
                : Optional.of(new ServiceHealth(
                        ServiceState.FAILING,
                        Message.of("service.stuck")
                                .with("effect", lost)
                                .with("minutes", Duration.between(since, now).toMinutes())
                                .with("events", progress.get().left())));
    }
}
