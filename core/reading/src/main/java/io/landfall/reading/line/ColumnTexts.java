package io.landfall.reading.line;

import io.landfall.format.record.Row;
import io.landfall.reading.row.RowShape;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;

/** Compares a text with those that some rows have in its column. */
final class ColumnTexts {
    /** How much longer than the longest example a text may be, and how much shorter than the shortest. */
    private static final double SLACK = 1.3;

    private final List<Row> examples;
    private final RowShape shape;
    private final Map<Integer, List<String>> columns = new HashMap<>();

    ColumnTexts(List<Row> examples, RowShape shape) {
        this.examples = examples;
        this.shape = shape;
    }

    /** Whether it has a usual length. Remarks stand in the first column, so there it must also begin or end with a usual word. */
    boolean fit(String text, int field) {
        if (!shape.identifying().contains(field) || text.endsWith(".")) {
            return false;
        }
        List<String> usual = columns.computeIfAbsent(field, this::column);
        IntSummaryStatistics lengths = usual.stream().mapToInt(String::length).summaryStatistics();
        boolean isFirst = examples.stream()
                .allMatch(row -> row.cells().stream().limit(field).allMatch(String::isBlank));
        return text.length() <= SLACK * lengths.getMax()
                && SLACK * text.length() >= lengths.getMin()
                && (!isFirst || usual.stream().anyMatch(other -> shareAnEnd(text, other)));
    }

    private List<String> column(int field) {
        return examples.stream()
                .filter(row -> row.filled() > 1 && !row.isBlank(field))
                .map(row -> row.text(field))
                .toList();
    }

    private static boolean shareAnEnd(String text, String other) {
        int first = text.indexOf(' ');
        return text.equals(other)
                || (first > 0
                        && (other.startsWith(text.substring(0, first + 1))
                                || other.endsWith(text.substring(text.lastIndexOf(' ')))));
    }
}
