package io.landfall.local.supervision;

import io.landfall.contract.internal.disk.IoSupplier;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Wakes the threads of the supervisor when a process has become ready or has ended. */
final class Changes {

    synchronized void signal() {
        notifyAll();
    }

    /** Returns as soon as the condition holds after a change, and with false when the time is over. */
    synchronized boolean await(Duration timeout, IoSupplier<Boolean> condition)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.get()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }
}
