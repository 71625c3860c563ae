package io.landfall.reading.date;

import io.landfall.contract.internal.series.SeriesRules.DateSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The day or period that one place of a file states.
 *
 * @param date the end of a period
 * @param isOfData false for a day in a title that may be about something else, such as a licence
 */
public record StatedDate(DateSource place, LocalDate first, LocalDateTime date, boolean isOfData) {
    /** A late or corrected file of the last months is usual, and so is a name that gives the day of an export. */
    public static final int MAX_DAYS_APART = 125;

    /** A financial year may begin in April and be named by the year in which it ends. */
    private static final int MAX_DAYS_BESIDE_YEAR = 275;

    /** The unambiguous date in the name of a path. */
    public static Optional<StatedDate> ofName(String path) {
        return DatedText.ofPath(DateSource.FILE, path, Optional.empty()).stated();
    }

    LocalDate last() {
        return date.toLocalDate();
    }

    /** Whether it is more than a day, and less than a year. */
    public boolean isPartOfYear() {
        return first.isBefore(last()) && !isYear();
    }

    boolean isYear() {
        return ChronoUnit.DAYS.between(first, last()) >= 364;
    }

    public boolean overlaps(LocalDate from, LocalDate to) {
        return !first.isAfter(to) && !last().isBefore(from);
    }

    boolean overlaps(StatedDate other) {
        return overlaps(other.first, other.last());
    }

    /** Whether no usual habit explains the two: the day of an export, the folder of the month of arrival, a financial year. */
    boolean contradicts(StatedDate other) {
        long slack = isYear() != other.isYear()
                ? MAX_DAYS_BESIDE_YEAR
                : namesPeriod() && other.namesPeriod() ? 0 : MAX_DAYS_APART;
        return !overlaps(other.first.minusDays(slack), other.last().plusDays(slack));
    }

    private boolean namesPeriod() {
        return place != DateSource.FOLDER
                && (first.isBefore(last()) || last().plusDays(1).getDayOfMonth() == 1);
    }
}
