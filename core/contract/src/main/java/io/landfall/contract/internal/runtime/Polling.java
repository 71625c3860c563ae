package io.landfall.contract.internal.runtime;

import java.time.Duration;

/** Waits for something that gives no signal. */
public final class Polling {
    private Polling() {}

    /** What is waited for. */
    public interface Condition<E extends Exception> {
        boolean holds() throws E, InterruptedException;
    }

    /** Tests a condition at once, and then after each interval. Returns false if it still does not hold when the time is over. */
    public static <E extends Exception> boolean until(Duration timeout, Duration interval, Condition<E> condition)
            throws E, InterruptedException {
        long begin = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - begin > timeout.toNanos()) {
                return false;
            }
            Thread.sleep(interval.toMillis());
        }
        return true;
    }
}
