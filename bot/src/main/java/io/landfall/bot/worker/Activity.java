package io.landfall.bot.worker;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;

/**
 * Slows down the workers that poll while there are neither events nor visitors. The first of either wakes them.
 * Meanwhile they look just after each full and half minute, so that schedules are on time.
 */
public final class Activity {
    private static final Duration QUIET_AFTER = Duration.ofMinutes(1);
    private static final long BEAT_MILLIS = 30_000;
    private static final long AFTER_BEAT_MILLIS = 100;

    private final InstantSource clock;
    private final Set<Signal> slowed = new HashSet<>();
    private Instant last;

    public Activity(InstantSource clock) {
        this.clock = clock;
        this.last = clock.instant();
    }

    public synchronized void notice() {
        last = clock.instant();
        slowed.forEach(Signal::raise);
        slowed.clear();
    }

    /** How long the worker with this signal waits after a step that returned the usual time. */
    public synchronized Duration pause(Signal signal, Duration usual) {
        Instant now = clock.instant();
        if (usual.isZero() || usual.toMillis() >= BEAT_MILLIS || now.isBefore(last.plus(QUIET_AFTER))) {
            return usual;
        }
        slowed.add(signal);
        return Duration.ofMillis(BEAT_MILLIS - now.toEpochMilli() % BEAT_MILLIS + AFTER_BEAT_MILLIS);
    }
}
