package io.landfall.engine.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.reading.Table;
import io.landfall.engine.layout.row.SkippedLines;
import io.landfall.engine.value.SpelledValue;
import io.landfall.engine.value.Vocabulary;
import io.landfall.format.record.CellType;
import io.landfall.format.sheet.Sheet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the sheets that would count rows twice: a copy of an earlier one, and a summary of the others. */
final class RepeatedSheets {

    /** Smaller sums are equal by chance. */
    private static final double MIN_SUM = 1_000;

    private final List<Content> contents = new ArrayList<>();

    /** A hash of a table's rows, and the sums of its columns of numbers. */
    private record Content(Sheet sheet, long hash, Map<Integer, Double> sums) {}

    void add(Sheet sheet, Table table, List<Column> columns) throws IOException {
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        long[] hash = {0};
        Map<Integer, Double> sums = new HashMap<>();
        sheet.grid(table.fields().columnOfField(), table.lines().body(), true).read(row -> {
            if (!skipped.contains(row.line())) {
                hash[0] = hash[0] * 0x100000001B3L + row.cells().hashCode();
                for (int column = 0; column < row.size(); column++) {
                    if (row.type(column) == CellType.NUMBER
                            && SpelledValue.isNumber(columns.get(column).type())) {
                        sums.merge(column, Double.valueOf(row.text(column)), Double::sum);
                    }
                }
            }
            return true;
        });
        if (hash[0] != 0) {
            contents.add(new Content(sheet, hash[0], sums));
        }
    }

    /** Never all of them. */
    List<Sheet> find() {
        Map<Integer, Double> all = new HashMap<>();
        contents.forEach(content -> content.sums().forEach((column, sum) -> all.merge(column, sum, Double::sum)));
        Set<Long> seen = new HashSet<>();
        Set<Sheet> found = contents.stream()
                .filter(content -> Vocabulary.occursIn(
                                Vocabulary.Meaning.SUMMARY, content.sheet().name())
                        || (contents.size() > 2 && isHalf(content, all)))
                .map(Content::sheet)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (found.size() == contents.size()) {
            found.clear();
        }
        for (Content content : contents) {
            if (!found.contains(content.sheet()) && !seen.add(content.hash())) {
                found.add(content.sheet());
            }
        }
        return List.copyOf(found);
    }

    private static boolean isHalf(Content content, Map<Integer, Double> all) {
        return content.sums().entrySet().stream()
                .anyMatch(sum -> Math.abs(sum.getValue()) >= MIN_SUM
                        && Math.abs(all.getOrDefault(sum.getKey(), 0.0) / sum.getValue() - 2) < 1e-9);
    }
}
