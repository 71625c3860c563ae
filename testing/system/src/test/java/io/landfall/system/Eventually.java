package io.landfall.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for what real processes do. */
public final class Eventually {
    private static final Duration DEADLINE = Duration.ofMinutes(10);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private Eventually() {}

    /** Returns when a condition holds. A costly one is asked less often, so that the processor is left to those who work. */
    public static void await(String what, Callable<Boolean> condition) throws Exception {
        long begun = System.nanoTime();
        for (long asked = begun; !condition.call(); asked = System.nanoTime()) {
            long now = System.nanoTime();
            assertThat(Duration.ofNanos(now - begun)).as("waiting for %s", what).isLessThan(DEADLINE);
            LockSupport.parkNanos(Math.min(SHORTEST_PAUSE.toNanos() + 2 * (now - asked), LONGEST_PAUSE.toNanos()));
        }
    }
}
