package io.landfall.fuzz;

import io.landfall.format.source.UnreadableFileException;

/** What a refusal must be: a short word for programs, and a sentence of bearable length for people. */
public final class RefusalCheck {
    private static final int LONGEST = 10_000;

    private RefusalCheck() {}

    /** Throws unless it is. */
    public static void check(UnreadableFileException e) {
        boolean right = e.reason().matches("[a-z][a-z0-9-]*")
                && !e.explanation().isBlank()
                && e.explanation().length() <= LONGEST;
        if (!right) {
            throw new AssertionError("'" + e.reason() + "': " + e.explanation(), e);
        }
    }
}
