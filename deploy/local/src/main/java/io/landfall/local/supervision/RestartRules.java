package io.landfall.local.supervision;

import java.time.Duration;

/**
 * When a process is restarted.
 *
 * @param firstPause before the first restart; it doubles with each further failure
 * @param probeInterval between two probes
 * @param stableAfter how long a process must work until its failures are forgotten
 */
record RestartRules(Duration firstPause, Duration probeInterval, Duration stableAfter) {
    static final RestartRules DEFAULT =
            new RestartRules(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofMinutes(5));

    static final int FAILURES_FOR_ALARM = 4;

    /** Probes in a row without an answer, while the process does nothing. Counted, since a suspended machine loses time. */
    static final int MAX_IDLE_MISSES = 4;

    /** Probes in a row without an answer, however busy the process is. */
    static final int MAX_MISSES = 60;

    private static final int MAX_PAUSE_FACTOR = 60;

    Duration pause(int failures) {
        return failures == 0
                ? Duration.ZERO
                : firstPause.multipliedBy((long) Math.min(MAX_PAUSE_FACTOR, Math.pow(2, failures - 1)));
    }
}
