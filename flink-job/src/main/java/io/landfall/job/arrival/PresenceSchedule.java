package io.landfall.job.arrival;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Decides when a dataset's folder is compared with its history: after the first complete scan, and when files have left. The
 * comparison is repeated, because a file may be sealed after it has left, and another host's mount may show it for a while.
 */
final class PresenceSchedule {
    /** The last one repeats. */
    private static final List<Duration> PAUSES =
            List.of(Duration.ofSeconds(5), Duration.ofSeconds(30), Duration.ofMinutes(5), Duration.ofHours(1));

    private static final int PAUSE_AFTER_START = 2;

    private final BooleanSupplier isInForce;
    private final Map<String, Next> next = new HashMap<>();

    private record Next(long atMillis, int pause) {}

    /** Nothing is due before histories are in force: release 1.1 could not read the notice in a savepoint. */
    PresenceSchedule(BooleanSupplier isInForce) {
        this.isInForce = isInForce;
    }

    /** Takes a complete scan of a dataset's folder. */
    boolean isDue(String dataset, boolean filesLeft, long nowMillis) {
        Next due =
                filesLeft ? new Next(nowMillis, 0) : next.getOrDefault(dataset, new Next(nowMillis, PAUSE_AFTER_START));
        if (nowMillis < due.atMillis() || !isInForce.getAsBoolean()) {
            return false;
        }
        next.put(
                dataset,
                new Next(nowMillis + PAUSES.get(due.pause()).toMillis(), Math.min(due.pause() + 1, PAUSES.size() - 1)));
        return true;
    }
}
