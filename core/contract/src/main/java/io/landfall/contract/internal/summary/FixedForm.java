package io.landfall.contract.internal.summary;

import io.landfall.contract.internal.closing.Harmless;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table whose rows are the same indicators in every file ({@code landfall.fixedForm}). For totals each line is a unit of its own.
 *
 * @param by the columns whose values, joined by commas, name a line
 * @param lines in their order; empty until a file shows them
 * @param first the lines of which the first period counts, such as an opening balance
 * @param last the lines that are not added over time, such as a headcount
 * @param unsummed the lines that are never added, such as a share
 * @param averaged the lines that take the mean over periods, such as an average headcount
 * @param months the length of the period of one form; 0 for less than a month
 * @param formulas the texts of its {@link FormFormula}s
 * @param headline the figure that stands for the whole form
 * @param assumed the sums over periods that a draft had no evidence for, until a person confirms them
 */
public record FixedForm(
        List<String> by,
        @Harmless List<String> lines,
        List<String> first,
        List<String> last,
        List<String> unsummed,
        List<String> averaged,
        int months,
        List<String> formulas,
        @Harmless Headline headline,
        @Harmless Assumed assumed) {
    public static final String PROPERTY = "landfall.fixedForm";

    private static final Pattern TOKEN = Pattern.compile("\\d+|[\\p{L}\\p{Sc}%<>]+");

    /** A cell of the form. An empty part is not chosen. */
    public record Headline(String line, String column) {
        public static final Headline NONE = new Headline("", "");
    }

    /** The cells where one of these lines meets one of these columns. */
    public record Assumed(List<String> lines, List<String> columns) {
        public static final Assumed NONE = new Assumed(List.of(), List.of());

        public Assumed {
            lines = List.copyOf(lines);
            columns = List.copyOf(columns);
        }

        public boolean hasLine(String line) {
            return has(lines, line);
        }
    }

    public FixedForm {
        by = List.copyOf(by);
        lines = List.copyOf(lines);
        first = List.copyOf(first);
        last = List.copyOf(last);
        unsummed = List.copyOf(unsummed);
        averaged = List.copyOf(averaged);
        formulas = List.copyOf(formulas);
    }

    /** Without means, a headline and assumed sums. */
    public FixedForm(
            List<String> by,
            List<String> lines,
            List<String> first,
            List<String> last,
            List<String> unsummed,
            int months,
            List<String> formulas) {
        this(by, lines, first, last, unsummed, List.of(), months, formulas, Headline.NONE, Assumed.NONE);
    }

    /** Equal for the spellings of a line: without case, spaces, punctuation and leading zeros. */
    public static String key(String line) {
        return TOKEN.matcher(line.toLowerCase(Locale.ROOT).replace('ё', 'е'))
                .results()
                .map(MatchResult::group)
                .map(token -> Character.isDigit(token.charAt(0)) ? token.replaceFirst("^0+", "") + "." : token)
                .collect(Collectors.joining());
    }

    /** Whether only each sender's first period of a line counts. */
    public boolean takesFirst(String line) {
        return has(first, line);
    }

    /** Whether only each sender's last period of a line counts. */
    public boolean takesLast(String line) {
        return has(last, line);
    }

    public boolean averages(String line) {
        return has(averaged, line);
    }

    /** The line of its headline, if one is chosen and still there. */
    public Optional<String> headlineLine() {
        return headline.line.isEmpty() ? Optional.empty() : line(headline.line);
    }

    public boolean neverAdds(String line) {
        return has(unsummed, line);
    }

    /** The name of the list that decides a line's total, or else {@code sum}. */
    public String ruleOf(String line) {
        if (neverAdds(line)) {
            return "unsummed";
        }
        if (takesFirst(line)) {
            return "first";
        }
        if (takesLast(line)) {
            return "last";
        }
        return averages(line) ? "averaged" : "sum";
    }

    /** The first day of the period of a form that has this date. */
    public LocalDate firstDay(LocalDate date) {
        return months == 0 ? date : date.withDayOfMonth(1).minusMonths(months - 1L);
    }

    /** The lines of all its lists, each once. */
    public List<String> named() {
        return inOrder(Stream.of(lines, first, last, unsummed, averaged)
                        .flatMap(List::stream)
                        .toList())
                .stream()
                .map(spellings -> spellings.get(0))
                .toList();
    }

    /** The one line that has this name, label or code. */
    public Optional<String> line(String name) {
        return Optional.ofNullable(linesByKey().get(key(name)));
    }

    /** The lines by the keys of their names, and of those parts of them that no other line has, such as a code. */
    public Map<String, String> linesByKey() {
        return byKey(named());
    }

    /** The same for some lines, such as those of a section. */
    public static Map<String, String> byKey(List<String> all) {
        Map<String, String> found = new HashMap<>();
        for (String line : all) {
            String leading = "";
            for (String part : line.split(", ", -1)) {
                leading += key(part);
                for (String key : List.of(key(part), leading)) {
                    found.merge(key, line, (one, other) -> one.equals(other) ? one : "");
                }
            }
        }
        found.values().removeIf(String::isEmpty);
        all.forEach(line -> found.put(key(line), line));
        return found;
    }

    private static boolean has(List<String> some, String line) {
        return !some.isEmpty() && some.stream().map(FixedForm::key).anyMatch(key(line)::equals);
    }

    /** Groups the spellings of lines, in the form's order; other lines follow. Each group begins with the name of its line. */
    public List<List<String>> inOrder(Collection<String> spellings) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        lines.forEach(line -> groups.putIfAbsent(key(line), new ArrayList<>(List.of(line))));
        spellings.stream()
                .sorted()
                .forEach(line -> groups.computeIfAbsent(
                                key(line), any -> new ArrayList<>(List.of(line.replaceAll("^(, )+|, (?=, |$)", ""))))
                        .add(line));
        return groups.values().stream()
                .filter(group -> group.size() > 1)
                .map(group -> group.stream().distinct().toList())
                .toList();
    }
}
