package io.landfall.engine.draft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the patterns that the dates and timestamps of a column can have. */
final class TimePatterns {
    private static final int SHORTEST = 6;
    private static final int LONGEST = 40;
    private static final int MONTHS = 12;
    private static final int DAYS = 31;

    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-./])(\\d{1,2})\\2(\\d{1,2})");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([-./])(\\d{1,2})\\2(\\d{4}|\\d{2})");
    private static final Pattern NAMED_MONTH = Pattern.compile("(\\d{1,2})([ -])(\\p{L}{3,10})\\.?\\2(\\d{4}|\\d{2})");
    private static final Pattern MONTH_FIRST = Pattern.compile("(\\p{L}{3,10})\\.? (\\d{1,2})(,?) (\\d{4})");
    private static final Set<String> MONTH_NAMES = Set.of(
            "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec", "янв", "фев", "мар",
            "апр", "мая", "май", "июн", "июл", "авг", "сен", "окт", "ноя", "дек");
    private static final Pattern DIGITS = Pattern.compile("(?:19|20)\\d\\d(\\d\\d)(\\d\\d)");
    private static final Pattern TIME = Pattern.compile(
            "([T ])(\\d{1,2}):\\d{2}(:\\d{2})?(?:([.,])(\\d{1,9}))?( ?[AaPp][Mm])?( ?)(Z|[+-]\\d{2}:?\\d{2})?");

    private static final Pattern FRACTION = Pattern.compile("S+");
    private static final Pattern TIME_OF_DAY =
            Pattern.compile("([01]?\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(?:([.,])(\\d{1,9}))?)?");

    private final Map<String, Long> counts = new HashMap<>();
    private String ambiguous = "";
    private boolean russian;

    /**
     * A pattern and how many values have it.
     *
     * @param general the pattern with one-digit days, months and hours, which stands for both widths
     */
    private record Candidate(String general, long count) {}

    /** Counts the pattern of a time without a date; returns whether the value is one. */
    boolean addTimeOfDay(String value) {
        Matcher time = TIME_OF_DAY.matcher(value);
        if (value.length() > LONGEST || !time.matches()) {
            return false;
        }
        String fraction = time.group(4) == null
                ? ""
                : time.group(3) + "S".repeat(time.group(4).length());
        String pattern = "H".repeat(time.group(1).length()) + ":mm" + (time.group(2) == null ? "" : ":ss") + fraction;
        counts.merge(pattern, 1L, Long::sum);
        return true;
    }

    /** Counts the patterns of a value; returns whether it has one. */
    boolean add(String value) {
        if (value.length() < SHORTEST || value.length() > LONGEST) {
            return false;
        }
        List<String> patterns = of(value);
        patterns.forEach(pattern -> counts.merge(pattern, 1L, Long::sum));
        russian |= patterns.size() == 1 && value.codePoints().anyMatch(letter -> letter >= 'А' && letter <= 'я');
        if (patterns.size() > 1 && ambiguous.isEmpty() && !sameDayAndMonth(value)) {
            ambiguous = value;
        }
        return !patterns.isEmpty();
    }

    private static boolean sameDayAndMonth(String value) {
        Matcher date = YEAR_LAST.matcher(value);
        return date.lookingAt() && Integer.parseInt(date.group(1)) == Integer.parseInt(date.group(3));
    }

    private static List<String> of(String value) {
        List<String> patterns = new ArrayList<>();
        Matcher date = YEAR_FIRST.matcher(value);
        if (date.lookingAt()) {
            if (isDay(date.group(4), date.group(3))) {
                String sign = date.group(2);
                patterns.add("yyyy" + sign + month(date.group(3)) + sign + day(date.group(4)));
            }
            return withTime(patterns, value.substring(date.end()));
        }
        date = YEAR_LAST.matcher(value);
        if (date.lookingAt()) {
            String sign = date.group(2);
            String year = sign + "y".repeat(date.group(4).length());
            if (isDay(date.group(1), date.group(3))) {
                patterns.add(day(date.group(1)) + sign + month(date.group(3)) + year);
            }
            if (!sign.equals(".") && isDay(date.group(3), date.group(1))) {
                patterns.add(month(date.group(1)) + sign + day(date.group(3)) + year);
            }
            return withTime(patterns, value.substring(date.end()));
        }
        date = NAMED_MONTH.matcher(value);
        if (date.lookingAt() && isMonth(date.group(3))) {
            String sign = date.group(2);
            patterns.add(day(date.group(1)) + sign + "MMM" + sign
                    + "y".repeat(date.group(4).length()));
            return withTime(patterns, value.substring(date.end()));
        }
        date = MONTH_FIRST.matcher(value);
        if (date.lookingAt() && isMonth(date.group(1))) {
            patterns.add("MMM " + day(date.group(2)) + date.group(3) + " yyyy");
            return withTime(patterns, value.substring(date.end()));
        }
        date = DIGITS.matcher(value);
        if (date.matches() && isDay(date.group(2), date.group(1))) {
            patterns.add("yyyyMMdd");
        }
        return patterns;
    }

    private static boolean isDay(String day, String month) {
        int ofMonth = Integer.parseInt(day);
        int ofYear = Integer.parseInt(month);
        return ofMonth >= 1 && ofMonth <= DAYS && ofYear >= 1 && ofYear <= MONTHS;
    }

    private static boolean isMonth(String name) {
        return MONTH_NAMES.contains(name.substring(0, 3).toLowerCase(Locale.ROOT));
    }

    private static String day(String digits) {
        return "d".repeat(digits.length());
    }

    private static String month(String digits) {
        return "M".repeat(digits.length());
    }

    private static List<String> withTime(List<String> dates, String rest) {
        if (rest.isEmpty()) {
            return dates;
        }
        Matcher time = TIME.matcher(rest);
        if (!time.matches()) {
            return List.of();
        }
        boolean half = time.group(6) != null;
        StringBuilder pattern = new StringBuilder(time.group(1).equals("T") ? "'T'" : " ");
        pattern.append((half ? "h" : "H").repeat(time.group(2).length())).append(":mm");
        pattern.append(time.group(3) == null ? "" : ":ss");
        if (time.group(5) != null) {
            pattern.append(time.group(4)).append("S".repeat(time.group(5).length()));
        }
        if (half) {
            pattern.append(time.group(6).startsWith(" ") ? " a" : "a");
        }
        if (time.group(8) != null) {
            pattern.append(time.group(7)).append(time.group(8).contains(":") ? "X".repeat(3) : "XX");
        }
        return dates.stream().map(date -> date + pattern).toList();
    }

    /**
     * The most frequent pattern.
     *
     * @param monthFirst whether 01/03 is in January, where the values permit both
     */
    Optional<String> best(boolean monthFirst) {
        Map<String, Long> general = new HashMap<>();
        counts.forEach((pattern, count) -> general.merge(general(pattern), count, Long::sum));
        return general.entrySet().stream()
                .map(each -> new Candidate(each.getKey(), each.getValue()))
                .max((one, other) -> one.count() == other.count()
                        ? Boolean.compare(
                                one.general().startsWith("M") == monthFirst,
                                other.general().startsWith("M") == monthFirst)
                        : Long.compare(one.count(), other.count()))
                .map(best -> exact(best.general()));
    }

    /**
     * The pattern for values that the file format has as dates and timestamps, and that have no text of their own: the
     * smallest fraction decides.
     */
    Optional<String> ofTypedValues() {
        if (counts.isEmpty()
                || !counts.keySet().stream()
                        .allMatch(pattern -> pattern.startsWith("yyyy-MM-dd") || pattern.startsWith("HH:mm:ss"))) {
            return Optional.empty();
        }
        Optional<String> longest = counts.keySet().stream().max(Comparator.comparingInt(String::length));
        return longest.map(pattern -> FRACTION.matcher(pattern)
                .replaceAll(fraction -> "S".repeat((fraction.group().length() + 2) / 3 * 3)));
    }

    /** How many values have the pattern, with one or two digits. */
    long count(String pattern) {
        return counts.entrySet().stream()
                .filter(each -> general(each.getKey()).equals(general(pattern)))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Whether the names of the months are Russian. */
    boolean isRussian() {
        return russian;
    }

    /** A value of which all others leave open whether it starts with the day or the month; empty if they decide. */
    String ambiguous() {
        Optional<String> monthFirst = best(true);
        boolean open = monthFirst.isPresent() && !monthFirst.equals(best(false));
        return open ? ambiguous : "";
    }

    private static String general(String pattern) {
        return pattern.startsWith("yyyyMM")
                ? pattern
                : pattern.replaceAll("\\bMM\\b", "M")
                        .replaceAll("\\bdd\\b", "d")
                        .replaceAll("\\bHH\\b", "H")
                        .replaceAll("\\bhh\\b", "h");
    }

    /** The pattern with two digits if all values have them. */
    private String exact(String general) {
        List<String> same = counts.keySet().stream()
                .filter(pattern -> general(pattern).equals(general))
                .toList();
        return same.size() == 1 ? same.get(0) : general;
    }
}
