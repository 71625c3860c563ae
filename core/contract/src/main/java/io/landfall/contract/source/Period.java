package io.landfall.contract.source;

import java.time.LocalDate;

/** How many days one answer of an API covers. */
public enum Period {
    /** One day. */
    DAY,
    /** A calendar month. */
    MONTH,
    /** A calendar year. */
    YEAR;

    /** The fewest days that such a period has. */
    public int leastDays() {
        return this == DAY ? 1 : this == MONTH ? 28 : 365;
    }

    /** First day of the period that a day lies in. */
    public LocalDate first(LocalDate day) {
        return switch (this) {
            case DAY -> day;
            case MONTH -> day.withDayOfMonth(1);
            case YEAR -> day.withDayOfYear(1);
        };
    }

    /** First day of the period after the one that begins on a day. */
    LocalDate next(LocalDate first) {
        return switch (this) {
            case DAY -> first.plusDays(1);
            case MONTH -> first.plusMonths(1);
            case YEAR -> first.plusYears(1);
        };
    }

    /** What the period that begins on a day is called: {@code 2026-01-31}, {@code 2026-01} or {@code 2026}. */
    String name(LocalDate first) {
        String day = first.toString();
        return switch (this) {
            case DAY -> day;
            case MONTH -> day.substring(0, day.length() - 3);
            case YEAR -> day.substring(0, day.length() - 6);
        };
    }
}
