package io.landfall.local.doctor;

/**
 * The result of one check.
 *
 * @param text what was found, and what to do if it is not in order
 */
public record Diagnosis(String check, Level level, String text) {
    /** How much it matters. */
    public enum Level {
        OK,
        /** Landfall works, but something is missing or at risk. */
        WARNING,
        PROBLEM
    }

    static Diagnosis ok(String check, String text) {
        return new Diagnosis(check, Level.OK, text);
    }

    static Diagnosis warning(String check, String text) {
        return new Diagnosis(check, Level.WARNING, text);
    }

    static Diagnosis problem(String check, String text) {
        return new Diagnosis(check, Level.PROBLEM, text);
    }
}
