package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Judges the streaming job by a few numbers, looked at every few seconds: it is down when there has been none for a
 * while, and fails when it is restarted again and again or completes no checkpoint.
 */
final class JobHealth {
    /** A job that ended is started again within seconds, and by another JobManager within a minute. */
    static final Duration MAY_BE_AWAY = Duration.ofMinutes(2);

    static final Duration MAY_LACK_CHECKPOINTS = Duration.ofMinutes(5);

    /** Three restarts within this time count as failing; the job has recovered after as long without one. */
    static final Duration REMEMBERED = Duration.ofMinutes(10);

    private static final int TOO_MANY = 3;

    private final Deque<Instant> restarts = new ArrayDeque<>();
    private Optional<Instant> awaySince = Optional.empty();
    private Seen last = new Seen("", 0, Optional.empty());
    private Instant lastStart = Instant.MIN;
    private boolean failing;

    /**
     * What a look has shown.
     *
     * @param id Flink's id
     * @param restarts how often it was restarted
     * @param checkpoint when its last checkpoint was completed
     */
    record Seen(String id, long restarts, Optional<Instant> checkpoint) {}

    /**
     * Judges a look; empty while it is open.
     *
     * @param seen the job; empty if no job runs or no JobManager answers
     */
    Optional<ServiceHealth> judge(Optional<Seen> seen, Instant now) {
        if (seen.isEmpty()) {
            Instant since = awaySince.orElse(now);
            awaySince = Optional.of(since);
            return Duration.between(since, now).compareTo(MAY_BE_AWAY) < 0
                    ? Optional.empty()
                    : Optional.of(new ServiceHealth(ServiceState.DOWN, Message.of("service.job.down")));
        }
        awaySince = Optional.empty();
        count(seen.get(), now);
        Instant alive = seen.get().checkpoint().filter(lastStart::isBefore).orElse(lastStart);
        if (restarts.size() >= TOO_MANY) {
            failing = true;
            return Optional.of(new ServiceHealth(
                    ServiceState.FAILING,
                    Message.of("service.job.restarts")
                            .with("restarts", restarts.size())
                            .with("minutes", REMEMBERED.toMinutes())));
        }
        if (Duration.between(alive, now).compareTo(MAY_LACK_CHECKPOINTS) > 0) {
            failing = true;
            return Optional.of(new ServiceHealth(
                    ServiceState.FAILING,
                    Message.of("service.job.no-checkpoint")
                            .with("minutes", Duration.between(alive, now).toMinutes())));
        }
        boolean works = seen.get().checkpoint().filter(lastStart::isBefore).isPresent();
        if (!works || (failing && !restarts.isEmpty())) {
            return Optional.empty();
        }
        failing = false;
        return Optional.of(new ServiceHealth(ServiceState.RUNNING, Message.of("service.running")));
    }

    private void count(Seen seen, Instant now) {
        if (!seen.id().equals(last.id())) {
            restarts.clear();
            lastStart = now;
        } else {
            for (long i = last.restarts(); i < seen.restarts(); i++) {
                restarts.add(now);
                lastStart = now;
            }
        }
        last = seen;
        while (!restarts.isEmpty() && Duration.between(restarts.peek(), now).compareTo(REMEMBERED) > 0) {
            restarts.remove();
        }
    }
}
