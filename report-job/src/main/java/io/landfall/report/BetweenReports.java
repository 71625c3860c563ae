package io.landfall.report;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** What the service does while no report waits: it warms up unless a real report has done that, and collects garbage. */
final class BetweenReports implements Runnable {
    /** After a start the cores are needed for waiting files, and their reports would wait behind the warm-up. */
    static final Duration WARM_UP_DELAY = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Instant warmUpAt;
    private final LongSupplier uses;
    private final Runnable warmUp;
    private final Runnable collectGarbage;
    private long seen;
    private boolean isWarm;

    /** Takes a count that each report increases. */
    BetweenReports(LongSupplier uses, Runnable warmUp, Runnable collectGarbage, InstantSource clock) {
        this.clock = clock;
        this.warmUpAt = clock.instant().plus(WARM_UP_DELAY);
        this.uses = uses;
        this.warmUp = warmUp;
        this.collectGarbage = collectGarbage;
        this.seen = uses.getAsLong();
    }

    @Override
    public void run() {
        if (!isWarm && uses.getAsLong() == seen) {
            if (clock.instant().isBefore(warmUpAt)) {
                return;
            }
            warmUp.run();
        }
        isWarm = true;
        if (uses.getAsLong() != seen) {
            seen = uses.getAsLong();
            collectGarbage.run();
        }
    }
}
