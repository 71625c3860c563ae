package io.landfall.report.consolidation;

import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.summary.FixedForm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.util.CellAddress;

/**
 * Where the lines of a form stand in a sheet of another layout.
 *
 * @param labels the column of their labels
 * @param naming the last column of labels or codes
 * @param lines by row
 */
record LineMatch(int labels, int naming, NavigableMap<Integer, String> lines) {
    private static final Pattern CODED = Pattern.compile("(?s)(.*), (\\S*\\d[^\\s,]*)(?:, .*)?");
    private static final Pattern PART =
            Pattern.compile("(?iu)^\\s*(?:в т\\. ?ч\\.|в том числе|из них|of which|including)|,? (?:всего|total)\\s*$");

    /** A line with the keys of its code, which may be empty, and of its label with and without a unit. */
    private record Known(String line, String code, List<String> labels) {
        static Known of(String line) {
            Matcher coded = CODED.matcher(line);
            String label = coded.matches() ? coded.group(1) : line;
            return new Known(
                    line,
                    coded.matches() ? key(coded.group(2)) : "",
                    List.of(key(label), key(FormulaNames.withoutUnit(label))));
        }
    }

    /**
     * Codes decide, unless the labels contradict them, as running numbers do. Of lines with one label, such as "other", a row means
     * the next one behind the line of the row above, if that is known. A label that the sheet repeats more often than the form means none.
     */
    static Optional<LineMatch> of(NavigableMap<CellAddress, String> texts, List<String> lines) {
        List<Known> known = lines.stream().map(Known::of).toList();
        Found byLabel = find(texts, known, (line, key) -> line.labels().contains(key));
        Found byCode = find(texts, known, (line, key) -> line.code().equals(key));
        List<Integer> both = byLabel.rows().keySet().stream()
                .filter(byCode.rows()::containsKey)
                .toList();
        long against = both.stream()
                .filter(row -> Collections.disjoint(byLabel.at(row), byCode.at(row)))
                .count();
        boolean hasCodes = byCode.rows().size() > 1
                && 4 * against <= both.size()
                && 2 * both.size() >= byLabel.rows().size();
        NavigableMap<Integer, String> matched = new TreeMap<>();
        IntFunction<String> label = row -> texts.getOrDefault(new CellAddress(row, byLabel.column()), "");
        List<String> written = byLabel.rows().keySet().stream()
                .map(label::apply)
                .map(FixedForm::key)
                .toList();
        List<String> behind = List.of();
        for (int row = 0; row < Sheets.MAX_ROWS; row++) {
            List<String> candidates = new ArrayList<>(byLabel.at(row));
            if (hasCodes && texts.containsKey(new CellAddress(row, byCode.column()))) {
                candidates = new ArrayList<>(byCode.at(row));
                candidates.retainAll(byLabel.at(row).isEmpty() ? lines : byLabel.at(row));
            } else if (Collections.frequency(written, FixedForm.key(label.apply(row))) > candidates.size()) {
                candidates.clear();
            }
            if (candidates.size() > 1) {
                candidates.retainAll(behind);
            }
            if (!candidates.isEmpty() && !Sheets.row(texts, row).matches(Sheets.NUMBERING)) {
                matched.put(row, candidates.get(0));
                behind = lines.subList(lines.indexOf(candidates.get(0)) + 1, lines.size());
            } else if (!key(label.apply(row)).isEmpty()) {
                behind = List.of(); // it may begin another section
            }
        }
        int labels = byLabel.rows().isEmpty() ? byCode.column() : byLabel.column();
        return Optional.of(new LineMatch(labels, Math.max(labels, hasCodes ? byCode.column() : 0), matched))
                .filter(any -> matched.size() > 1);
    }

    /** The lines that each cell of a column may mean. */
    private record Found(int column, Map<Integer, List<String>> rows) {
        List<String> at(int row) {
            return rows.getOrDefault(row, List.of());
        }
    }

    /** The column in which most cells name a line. */
    private static Found find(Map<CellAddress, String> texts, List<Known> known, BiPredicate<Known, String> names) {
        Map<Integer, Found> columns = new TreeMap<>();
        texts.forEach((at, text) -> {
            String key = key(text);
            List<String> lines = known.stream()
                    .filter(line -> names.test(line, key))
                    .map(Known::line)
                    .toList();
            if (!key.isEmpty() && !lines.isEmpty()) {
                columns.computeIfAbsent(at.getColumn(), column -> new Found(column, new HashMap<>()))
                        .rows()
                        .put(at.getRow(), lines);
            }
        });
        return columns.values().stream()
                .max(Comparator.comparingInt(found -> found.rows().size()))
                .orElse(new Found(0, Map.of()));
    }

    private static String key(String text) {
        return FixedForm.key(PART.matcher(text).replaceAll(""));
    }
}
