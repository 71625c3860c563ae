package io.landfall.contract.internal.history;

import io.landfall.contract.message.Message;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Optional;

/**
 * A day, ISO week, month, quarter or year, both ends inclusive.
 *
 * @param id such as {@code 2026-03-05}, {@code 2026-W10}, {@code 2026-03}, {@code 2026-Q1} or {@code 2026}
 */
public record CalendarPeriod(String id, Length length, LocalDate first, LocalDate last) {
    /** The lengths of periods, the shortest first. */
    public enum Length {
        DAY,
        WEEK,
        MONTH,
        QUARTER,
        YEAR
    }

    /** The one that has a day. */
    public static CalendarPeriod on(Length length, LocalDate day) {
        LocalDate first = switch (length) {
            case DAY -> day;
            case WEEK -> day.with(DayOfWeek.MONDAY);
            case MONTH -> day.withDayOfMonth(1);
            case QUARTER -> day.with(IsoFields.DAY_OF_QUARTER, 1);
            case YEAR -> day.withDayOfYear(1);
        };
        LocalDate next = switch (length) {
            case DAY -> first.plusDays(1);
            case WEEK -> first.plusWeeks(1);
            case MONTH -> first.plusMonths(1);
            case QUARTER -> first.plusMonths(3);
            case YEAR -> first.plusYears(1);
        };
        String id = switch (length) {
            case DAY -> first.toString();
            case WEEK -> DateTimeFormatter.ISO_WEEK_DATE.format(first).replaceFirst("-1$", "");
            case MONTH -> YearMonth.from(first).toString();
            case QUARTER -> first.getYear() + "-Q" + first.get(IsoFields.QUARTER_OF_YEAR);
            case YEAR -> Integer.toString(first.getYear());
        };
        return new CalendarPeriod(id, length, first, next.minusDays(1));
    }

    /** Empty if the calendar has no period with this id. */
    public static Optional<CalendarPeriod> parse(String id) {
        if (!id.matches("[1-9]\\d{3}(-(Q[1-4]|W\\d\\d|\\d\\d(-\\d\\d)?))?")) {
            return Optional.empty();
        }
        LocalDate year = LocalDate.of(Integer.parseInt(id.substring(0, 4)), 1, 1);
        try {
            return Optional.of(
                    switch (id.substring(4).replaceAll("\\d", "")) {
                        case "" -> on(Length.YEAR, year);
                        case "-Q" -> on(Length.QUARTER, year.withMonth(3 * Integer.parseInt(id.substring(6))));
                        case "-W" -> on(Length.WEEK, LocalDate.parse(id + "-1", DateTimeFormatter.ISO_WEEK_DATE));
                        case "-" -> on(Length.MONTH, LocalDate.parse(id + "-01"));
                        default -> on(Length.DAY, LocalDate.parse(id));
                    });
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    public Span span() {
        return new Span(first.atStartOfDay(), last.atTime(LocalTime.MAX));
    }

    /** Whether it has all of some days. */
    public boolean covers(LocalDate from, LocalDate to) {
        return !from.isBefore(first) && !to.isAfter(last);
    }

    /** Whether an effect may concern its rows. A slice does not say which of its days change. */
    public boolean mayHave(Effect effect) {
        return effect.slices().stream().flatMap(slice -> slice.span().stream()).anyMatch(span()::overlaps);
    }

    public Message inWords() {
        return switch (length) {
            case DAY, MONTH -> Message.of("closing.date").with("date", id);
            case WEEK -> Message.of("closing.week").with("first", first).with("last", last);
            case QUARTER ->
                Message.of("closing.quarter")
                        .with("quarter", first.get(IsoFields.QUARTER_OF_YEAR))
                        .with("year", first.getYear());
            case YEAR -> Message.of("closing.year").with("year", first.getYear());
        };
    }
}
