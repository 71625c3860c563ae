package io.landfall.contract.form.saved;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalUnit;
import java.util.Optional;

/**
 * The days that a saved report covers.
 *
 * @param from first day, if the kind is {@code DAYS}
 * @param to last day
 */
public record ReportPeriod(Kind kind, Optional<LocalDate> from, Optional<LocalDate> to) {
    /** All rows. */
    public static final ReportPeriod ALL = new ReportPeriod(Kind.ALL, Optional.empty(), Optional.empty());

    /** {@code MONTH} and {@code YEAR} end yesterday, so that a report on the first day of one has all of the one before. */
    public enum Kind {
        ALL,
        LAST_MONTH,
        LAST_WEEK,
        YESTERDAY,
        LAST_QUARTER,
        LAST_YEAR,
        MONTH,
        YEAR,
        DAYS
    }

    /** Its fixed days for a report that is made today. */
    public ReportPeriod on(LocalDate today) {
        LocalDate yesterday = today.minusDays(1);
        return switch (kind) {
            case ALL -> ALL;
            case DAYS -> this;
            case YESTERDAY -> before(today, ChronoUnit.DAYS);
            case LAST_WEEK -> before(today.with(DayOfWeek.MONDAY), ChronoUnit.WEEKS);
            case LAST_MONTH -> before(today.withDayOfMonth(1), ChronoUnit.MONTHS);
            case LAST_QUARTER -> before(today.with(IsoFields.DAY_OF_QUARTER, 1), IsoFields.QUARTER_YEARS);
            case LAST_YEAR -> before(today.withDayOfYear(1), ChronoUnit.YEARS);
            case MONTH -> days(yesterday.withDayOfMonth(1), yesterday);
            case YEAR -> days(yesterday.withDayOfYear(1), yesterday);
        };
    }

    private static ReportPeriod before(LocalDate end, TemporalUnit length) {
        return days(end.minus(1, length), end.minusDays(1));
    }

    private static ReportPeriod days(LocalDate from, LocalDate to) {
        return new ReportPeriod(Kind.DAYS, Optional.of(from), Optional.of(to));
    }
}
