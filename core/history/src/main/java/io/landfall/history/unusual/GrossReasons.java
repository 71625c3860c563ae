package io.landfall.history.unusual;

import io.landfall.contract.message.Message;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/** The reasons that would spoil a total: numbers in another unit, and dates in another year. */
public final class GrossReasons {
    /** Kopecks in a weak month are still above this. */
    private static final long MIN_FACTOR = 50;

    /** A month under last year's number lies 334 days or more before the last one. */
    private static final long MIN_DAYS = 300;

    private GrossReasons() {}

    /** Whether a note of {@link Comparison} is one. It goes by the note's values, since only the note is stored. */
    public static boolean isGross(Message note) {
        return switch (note.code()) {
            case "unusual.larger", "unusual.smaller" -> number(note, "factor") >= MIN_FACTOR;
            case "unusual.days" -> number(note, "days") - number(note, "usual") >= MIN_DAYS;
            case "unusual.period" ->
                Math.abs(ChronoUnit.DAYS.between(end(note, "period"), end(note, "usual"))) >= MIN_DAYS;
            case "unusual.named" ->
                Math.abs(ChronoUnit.DAYS.between(end(note, "period"), day(note, "date"))) >= MIN_DAYS;
            default -> false;
        };
    }

    private static long number(Message note, String name) {
        return (Long) note.values().getOrDefault(name, 0L);
    }

    private static LocalDate end(Message note, String period) {
        return day((Message) note.values().getOrDefault(period, Message.NONE), "to");
    }

    private static LocalDate day(Message note, String name) {
        return LocalDate.parse(String.valueOf(note.values().get(name)));
    }
}
