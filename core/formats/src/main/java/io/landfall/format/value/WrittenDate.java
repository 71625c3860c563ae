package io.landfall.format.value;

import io.landfall.contract.reading.Spelling.DateOrder;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The date at the start of a text, in any usual spelling. Three numbers can mean several days.
 *
 * @param parts day, month and year as written; a month's name is replaced by its number
 * @param fixed their order, if the spelling shows it
 * @param template the pattern of {@link java.time.format.DateTimeFormatter}, with 0, 1 and 2 for the numbers among the parts
 * @param end where the date ends in the text
 */
public record WrittenDate(List<String> parts, Optional<DateOrder> fixed, String template, int end) {
    private static final Pattern NUMBERS =
            Pattern.compile("(\\d{4}|\\d\\d?)([-/]|\\. ?)(\\d\\d?)\\2(\\d{4}|\\d\\d?)(?!\\d)");
    private static final Pattern COMPACT = Pattern.compile("((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)");
    private static final Pattern NAME_INSIDE = Pattern.compile(
            "[«\"]?(\\d{4}|\\d\\d?)(?:[»\"]|st|nd|rd|th)?([-./ ]{0,2})(?:of )?(\\p{L}{3,9})(\\.?,?[-/ ]?)(\\d{4}|\\d\\d)(?![\\d:])");
    private static final Pattern NAME_FIRST = Pattern.compile(
            "(\\p{L}{3,9})\\.?([-/ ]{1,2})(\\d\\d?)(?:st|nd|rd|th)?([-,/ ]{1,2})(\\d{4}|\\d\\d)(?![\\d:])");

    static Optional<WrittenDate> at(String text) {
        Matcher date = NUMBERS.matcher(text);
        if (date.lookingAt()) {
            return Optional.of(new WrittenDate(
                    List.of(date.group(1), date.group(3), date.group(4)),
                    date.group(1).length() == 4 ? Optional.of(DateOrder.YMD) : Optional.empty(),
                    "0" + date.group(2) + "1" + date.group(2) + "2",
                    date.end()));
        }
        if (date.usePattern(COMPACT).lookingAt()) {
            return Optional.of(new WrittenDate(
                    List.of(date.group(1), date.group(2), date.group(3)),
                    Optional.of(DateOrder.YMD),
                    "012",
                    date.end()));
        }
        if (date.usePattern(NAME_INSIDE).lookingAt()) {
            String behind = date.group(4).length() > 1 ? date.group(4).replace(".", "") : date.group(4);
            return Optional.of(new WrittenDate(
                    List.of(date.group(1), month(date.group(3)), date.group(5)),
                    Optional.of(date.group(1).length() == 4 ? DateOrder.YMD : DateOrder.DMY),
                    "0" + date.group(2) + "MMM" + behind + "2",
                    date.end()));
        }
        if (date.usePattern(NAME_FIRST).lookingAt()) {
            return Optional.of(new WrittenDate(
                    List.of(month(date.group(1)), date.group(3), date.group(5)),
                    Optional.of(DateOrder.MDY),
                    "MMM" + date.group(2) + "1" + date.group(4) + "2",
                    date.end()));
        }
        return Optional.empty();
    }

    private static String month(String name) {
        return String.valueOf(Vocabulary.month(name));
    }

    /**
     * The day that it is in an order, unless its spelling shows another.
     *
     * @param firstYear the first of the hundred years that two digits mean
     */
    public Optional<LocalDate> day(DateOrder order, int firstYear) {
        String letters = fixed.orElse(order).name();
        String written = parts.get(letters.indexOf('Y'));
        int year = Integer.parseInt(written);
        int month = Integer.parseInt(parts.get(letters.indexOf('M')));
        int day = Integer.parseInt(parts.get(letters.indexOf('D')));
        year = written.length() == 2 ? firstYear + Math.floorMod(year - firstYear, 100) : year;
        boolean exists = year >= 1_000
                && parts.get(letters.indexOf('D')).length() <= 2
                && month >= 1
                && month <= 12
                && day >= 1
                && day <= YearMonth.of(year, month).lengthOfMonth();
        return exists ? Optional.of(LocalDate.of(year, month, day)) : Optional.empty();
    }

    /** The same where no century is declared. */
    public Optional<LocalDate> day(DateOrder order) {
        return day(order, WrittenTime.ANY_FIRST_YEAR);
    }

    public String pattern(DateOrder order) {
        String letters = fixed.orElse(order).name().replace('D', 'd').replace('Y', 'y');
        String pattern = template;
        for (int part = 0; part < parts.size(); part++) {
            pattern = pattern.replace(
                    String.valueOf(part),
                    letters.substring(part, part + 1).repeat(parts.get(part).length()));
        }
        return pattern;
    }
}
