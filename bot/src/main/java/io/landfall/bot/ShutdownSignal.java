package io.landfall.bot;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Signals SIGTERM to the main thread, and delays the end of the process until everything was closed. */
final class ShutdownSignal {
    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch completed = new CountDownLatch(1);

    ShutdownSignal() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::requestAndWait, "end"));
    }

    /** Waits for the request to end; false if it did not come in this time. */
    boolean isRequestedWithin(Duration time) throws InterruptedException {
        return requested.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Everything was closed; the process may end. */
    void complete() {
        completed.countDown();
    }

    private void requestAndWait() {
        requested.countDown();
        try {
            completed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
