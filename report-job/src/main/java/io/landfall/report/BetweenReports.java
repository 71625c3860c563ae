package io.landfall.report;

import java.util.function.LongSupplier;

/** What the service does while no report waits: it warms up unless a real report has done that, and collects garbage. */
final class BetweenReports implements Runnable {
    private final LongSupplier uses;
    private final Runnable warmUp;
    private final Runnable collectGarbage;
    private long seen;
    private boolean isWarm;

    /** Takes a count that each report increases. */
    BetweenReports(LongSupplier uses, Runnable warmUp, Runnable collectGarbage) {
        this.uses = uses;
        this.warmUp = warmUp;
        this.collectGarbage = collectGarbage;
        this.seen = uses.getAsLong();
    }

    @Override
    public void run() {
        if (!isWarm && uses.getAsLong() == seen) {
            warmUp.run();
        }
        isWarm = true;
        if (uses.getAsLong() != seen) {
            seen = uses.getAsLong();
            collectGarbage.run();
        }
    }
}
