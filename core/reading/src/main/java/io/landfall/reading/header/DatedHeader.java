package io.landfall.reading.header;

import io.landfall.format.value.Periods;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A header that names a period beside its subject, such as "March 2026 Sales". Its alias has a placeholder for the period, and so
 * fits the files of all periods.
 *
 * @param year 0 if the header has none; so are {@code month} and {@code day}
 * @param place the placeholder; two headers with one subject get different ones
 */
public record DatedHeader(String before, String after, int year, int month, int day, String place) {
    private static final String ONLY = "{period}";
    private static final String EARLIER = "{earlier period}";
    private static final String LATER = "{later period}";

    private static final String YEAR = "(?<year>(?:19|20)\\d\\d)(?: ?(?:года?|г)(?!\\p{L})\\.?)?";
    private static final List<Pattern> NUMERIC = List.of(
            bounded("(?<day>\\d\\d?)\\.(?<month>\\d\\d)\\." + YEAR),
            bounded(YEAR + "-(?<month>0[1-9]|1[012])(?:-(?<day>\\d\\d))?"),
            bounded("(?<day>)(?<month>0[1-9]|1[012])[./]" + YEAR));
    private static final Pattern WORD = Pattern.compile("\\p{L}{3,}");
    private static final Pattern YEAR_AFTER = Pattern.compile("\\.?(?: (?<day>\\d\\d?),)?[ _-]" + YEAR + "(?!\\d)");
    private static final Pattern BARE_YEAR = bounded(YEAR);
    private static final Pattern PREPOSITION =
            Pattern.compile("(?iu)[ _](?:as of|as at|at|on|in|for|по состоянию на|на|за|в)[ _]$");

    private static Pattern bounded(String period) {
        return Pattern.compile("(?<![\\p{L}\\d])(?<!\\d[./-])" + period + "(?![\\p{L}\\d]|[./-]\\d)");
    }

    /** By their fields, the headers whose subject has one period in the table, or two different ones. More are a cross table. */
    public static Map<Integer, DatedHeader> among(List<String> headers) {
        Map<Integer, DatedHeader> all = new HashMap<>();
        Map<String, List<Integer>> bySubject = new HashMap<>();
        for (int field = 0; field < headers.size(); field++) {
            Optional<DatedHeader> dated = of(HeaderKey.tidy(headers.get(field)));
            if (dated.isPresent()) {
                all.put(field, dated.get());
                bySubject
                        .computeIfAbsent(HeaderKey.of(dated.get().subject()), any -> new ArrayList<>())
                        .add(field);
            }
        }
        headers.forEach(header -> bySubject.remove(HeaderKey.of(header)));
        Map<Integer, DatedHeader> found = new HashMap<>();
        for (List<Integer> fields : bySubject.values()) {
            List<Map.Entry<Integer, DatedHeader>> same = all.entrySet().stream()
                    .filter(each -> fields.contains(each.getKey()))
                    .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(DatedHeader::order)))
                    .toList();
            DatedHeader first = same.get(0).getValue();
            if (same.size() == 1) {
                found.put(same.get(0).getKey(), first);
            } else if (same.size() == 2 && first.isBefore(same.get(1).getValue())) {
                found.put(same.get(0).getKey(), first.as(EARLIER));
                found.put(same.get(1).getKey(), same.get(1).getValue().as(LATER));
            }
        }
        return found;
    }

    private static Optional<DatedHeader> of(String header) {
        return Periods.isPeriod(header)
                ? Optional.empty()
                : numeric(header)
                        .or(() -> WORD.matcher(header)
                                .results()
                                .filter(word -> Vocabulary.month(word.group()) > 0)
                                .reduce((earlier, later) -> later)
                                .map(word -> withMonth(header, word)))
                        .or(() -> bareYear(header))
                        .filter(dated -> WORD.matcher(dated.subject()).find());
    }

    private static Optional<DatedHeader> numeric(String header) {
        return NUMERIC.stream()
                .map(pattern -> pattern.matcher(header))
                .filter(Matcher::find)
                .findFirst()
                .map(date -> new DatedHeader(
                        header.substring(0, date.start()),
                        header.substring(date.end()),
                        number(date, "year"),
                        number(date, "month"),
                        number(date, "day"),
                        ONLY));
    }

    private static DatedHeader withMonth(String header, MatchResult word) {
        String before = header.substring(0, word.start());
        String after = header.substring(word.end());
        int month = Vocabulary.month(word.group());
        Matcher year = YEAR_AFTER.matcher(after);
        return year.lookingAt()
                ? new DatedHeader(
                        before, after.substring(year.end()), number(year, "year"), month, number(year, "day"), ONLY)
                : new DatedHeader(before, after, 0, month, 0, ONLY);
    }

    private static Optional<DatedHeader> bareYear(String header) {
        Matcher year = BARE_YEAR.matcher(header);
        return year.find()
                ? Optional.of(new DatedHeader(
                        header.substring(0, year.start()),
                        header.substring(year.end()),
                        number(year, "year"),
                        0,
                        0,
                        ONLY))
                : Optional.empty();
    }

    private static int number(Matcher found, String group) {
        String digits = found.group(group);
        return digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    private DatedHeader as(String other) {
        return new DatedHeader(before, after, year, month, day, other);
    }

    /** Without years, December may be before January. A month is neither before nor after its year. */
    private boolean isBefore(DatedHeader other) {
        return year > 0 && (month > 0) == (other.month > 0) && order() < other.order();
    }

    /** A number that grows with the period. */
    public int order() {
        return (year * 100 + month) * 100 + day;
    }

    /** Whether an alias has a placeholder for a period. */
    static boolean isPattern(String alias) {
        return alias.contains(ONLY) || alias.contains(EARLIER) || alias.contains(LATER);
    }

    public String alias() {
        return before + place + after;
    }

    /** The header without its period. */
    public String subject() {
        return HeaderKey.tidy(PREPOSITION.matcher(before).replaceFirst(" ") + after)
                .replaceAll("\\( ?\\)|^[ ,:_-]+|[ ,:_-]+$| (?=,)|(?<=_)_", "")
                .strip();
    }

    public String column() {
        return !isEarlier()
                ? subject()
                : subject() + (subject().matches(".*\\p{IsCyrillic}.*") ? " ранее" : " earlier");
    }

    /** Whether it is the earlier of two headers with one subject. */
    public boolean isEarlier() {
        return place.equals(EARLIER);
    }

    /** Whether the period is that of a file with this date. A report may be dated in the month before or after its period. */
    public boolean isOf(LocalDate date) {
        return Stream.of(date.minusMonths(1), date, date.plusMonths(1))
                .anyMatch(
                        near -> (year == 0 || year == near.getYear()) && (month == 0 || month == near.getMonthValue()));
    }
}
