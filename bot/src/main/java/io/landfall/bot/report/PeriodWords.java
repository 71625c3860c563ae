package io.landfall.bot.report;

import io.landfall.bot.report.ReportArguments.Period;
import io.landfall.contract.internal.history.CalendarPeriod;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.time.YearMonth;
import java.time.format.DateTimeParseException;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Days as people write them, in English and Russian: two days, a year, a month, {@code last week}, {@code апрель 2012}. */
public final class PeriodWords {
    private static final int SHORTEST_NAME = 3;
    private static final List<Locale> LANGUAGES = List.of(Locale.ENGLISH, Locale.forLanguageTag("ru"));

    private PeriodWords() {}

    /** The day, week, month, quarter or year that is meant; empty if the words mean other days, or none. */
    public static Optional<CalendarPeriod> ofCalendar(List<String> words, LocalDate today) {
        return read(words, today)
                .flatMap(days -> Stream.of(CalendarPeriod.Length.values())
                        .map(length -> CalendarPeriod.on(length, days.from()))
                        .filter(period -> days.equals(new Period(period.first(), period.last())))
                        .findFirst())
                .flatMap(period -> CalendarPeriod.parse(period.id()));
    }

    /** The days that are meant; empty if that is not clear. */
    static Optional<Period> read(List<String> words, LocalDate today) {
        if (words.isEmpty() || words.size() > 2) {
            return Optional.empty();
        }
        String first = words.get(0).toLowerCase(Locale.ROOT);
        String second = words.size() == 2 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        try {
            if (first.matches("\\d{4}") && second.isEmpty()) {
                Year year = Year.parse(first);
                return Optional.of(
                        new Period(year.atDay(1), year.atMonth(Month.DECEMBER).atEndOfMonth()));
            }
            if (first.matches("\\d{4}-\\d{2}") && second.isEmpty()) {
                return Optional.of(month(YearMonth.parse(first)));
            }
            if (first.matches("\\d.*")) {
                LocalDate from = LocalDate.parse(first);
                return Optional.of(new Period(from, second.isEmpty() ? from : LocalDate.parse(second)));
            }
            return named(first, second, today);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<Period> named(String first, String second, LocalDate today) {
        return switch (first) {
            case "today", "сегодня" -> Optional.of(new Period(today, today));
            case "yesterday", "вчера" -> Optional.of(new Period(today.minusDays(1), today.minusDays(1)));
            case "this", "этот", "эта", "этой", "этого" -> around(second, today, 0);
            case "last", "прошлый", "прошлая", "прошлой", "прошлого" -> around(second, today, 1);
            default -> month(first).flatMap(month -> month(month, second, today));
        };
    }

    /** The month of a year, or the newest one that has begun. */
    private static Optional<Period> month(Month month, String year, LocalDate today) {
        YearMonth now = YearMonth.from(today);
        YearMonth named = now.withMonth(month.getValue());
        if (year.isEmpty()) {
            return Optional.of(month(named.isAfter(now) ? named.minusYears(1) : named));
        }
        return year.matches("\\d{4}") ? Optional.of(month(named.withYear(Integer.parseInt(year)))) : Optional.empty();
    }

    private static Optional<Period> around(String span, LocalDate today, int before) {
        return switch (span) {
            case "week", "неделя", "неделю", "недели" -> {
                LocalDate monday = today.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
                        .minusWeeks(before);
                yield Optional.of(new Period(monday, monday.plusDays(6)));
            }
            case "month", "месяц", "месяца" ->
                Optional.of(month(YearMonth.from(today).minusMonths(before)));
            case "year", "год", "года" -> {
                Year year = Year.from(today).minusYears(before);
                yield Optional.of(
                        new Period(year.atDay(1), year.atMonth(Month.DECEMBER).atEndOfMonth()));
            }
            default -> Optional.empty();
        };
    }

    private static Period month(YearMonth month) {
        return new Period(month.atDay(1), month.atEndOfMonth());
    }

    /** Three letters of its name are enough. */
    private static Optional<Month> month(String word) {
        return word.length() < SHORTEST_NAME
                ? Optional.empty()
                : Stream.of(Month.values())
                        .filter(month -> LANGUAGES.stream()
                                .flatMap(language -> Stream.of(TextStyle.FULL, TextStyle.FULL_STANDALONE)
                                        .map(style -> month.getDisplayName(style, language)))
                                .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith(word)))
                        .findFirst();
    }
}
