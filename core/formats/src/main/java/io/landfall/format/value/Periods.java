package io.landfall.format.value;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.Vocabulary.Meaning;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the headers of a cross table: years, quarters, months, weeks and days. */
public final class Periods {

    private static final Pattern YEAR = Pattern.compile("(?<!\\d)(19|20|21)\\d\\d(?!\\d)");
    private static final Pattern PART = Pattern.compile("\\d+|\\p{L}+");
    private static final Pattern ROMAN = Pattern.compile("I{1,3}|IV");
    private static final int MAX_LENGTH = 40;
    private static final int MAX_NUMBER = 53;

    private Periods() {}

    /** Whether a header is a period and nothing else. */
    public static boolean isPeriod(String header) {
        if (header.length() > MAX_LENGTH || header.contains("%")) {
            return false;
        }
        List<String> parts = parts(header).stream()
                .filter(part -> !Vocabulary.is(Meaning.PERIOD, part))
                .toList();
        return WrittenTime.of(header).flatMap(WrittenTime::date).isPresent()
                || (!parts.isEmpty()
                        && parts.size() <= 2
                        && parts.stream()
                                .allMatch(part -> Vocabulary.month(part) > 0
                                        || YEAR.matcher(part).matches()
                                        || ROMAN.matcher(part).matches()
                                        || number(part) > 0));
    }

    /** Whether a period is a quarter, a week or the like, or a bare year: beside months, such a column is their total. */
    public static boolean isCoarse(String header) {
        return firstDay(header).isEmpty() && parts(header).stream().noneMatch(part -> Vocabulary.month(part) > 0);
    }

    /** The first day of a day, or of a month with its year. Empty for other periods, and if the order of day and month is open. */
    public static Optional<LocalDate> firstDay(String header) {
        Optional<WrittenDate> date = WrittenTime.of(header).flatMap(WrittenTime::date);
        if (date.isPresent()) {
            return date.filter(day -> day.fixed().isPresent() || header.contains("."))
                    .flatMap(day -> day.day(DateOrder.DMY));
        }
        Matcher year = YEAR.matcher(header);
        List<String> others = parts(year.replaceFirst(" "));
        int month = others.size() == 1 && number(others.get(0)) > 0
                ? number(others.get(0))
                : others.stream().mapToInt(Vocabulary::month).max().orElse(0);
        return year.reset().find() && month >= 1 && month <= 12
                ? Optional.of(LocalDate.of(Integer.parseInt(year.group()), month, 1))
                : Optional.empty();
    }

    /** The texts that the headers of one table give to a column of a type. */
    public static List<String> valuesOf(List<String> headers, ColumnType type) {
        if (!type.hasDate()) {
            return headers;
        }
        // "Jan-25, Feb-25" are months, and "Jan-25, Jan-26" may be days.
        boolean hasShortYears = 2
                                * headers.stream()
                                        .map(header -> header.replaceAll("\\D", ""))
                                        .distinct()
                                        .count()
                        <= headers.size() + 1
                && headers.size() > 1;
        return headers.stream()
                .map(header -> firstDay(
                                YEAR.matcher(header).matches()
                                        ? "01." + header
                                        : hasShortYears
                                                ? header.replaceFirst("^(\\p{L}+\\W{0,2})(\\d\\d)$", "$1 20$2")
                                                : header)
                        .map(LocalDate::toString)
                        .orElse(header))
                .toList();
    }

    private static List<String> parts(String header) {
        return PART.matcher(header).results().map(MatchResult::group).toList();
    }

    private static int number(String part) {
        return part.matches("\\d\\d?") && Integer.parseInt(part) <= MAX_NUMBER ? Integer.parseInt(part) : 0;
    }
}
