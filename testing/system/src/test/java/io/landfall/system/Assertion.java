package io.landfall.system;

import java.util.concurrent.atomic.AtomicReference;

/** Assertions about a system that is still working. */
@FunctionalInterface
public interface Assertion {
    void check() throws Exception;

    /** Waits until an assertion holds. At the deadline it fails with the last difference. */
    static void eventually(Assertion assertion) throws Exception {
        AtomicReference<AssertionError> last = new AtomicReference<>();
        try {
            Eventually.await("an assertion", () -> {
                try {
                    assertion.check();
                    return true;
                } catch (AssertionError difference) {
                    last.set(difference);
                    return false;
                }
            });
        } catch (AssertionError deadline) {
            throw new AssertionError("still at the deadline: " + last.get(), deadline);
        }
    }
}
