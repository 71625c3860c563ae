package io.landfall.contract.schedule;

import java.time.Instant;

/** The time for waiting: it starts at the machine's clock and does not follow when that is set. Not for time stamps. */
public final class SteadyTime {
    @SuppressWarnings("TimeInStaticInitializer") // any moment will do
    private static final Instant START = Instant.now();

    private static final long START_NANOS = System.nanoTime();

    private SteadyTime() {}

    /** Never earlier than at the call before. */
    public static Instant now() {
        return START.plusNanos(System.nanoTime() - START_NANOS);
    }
}
