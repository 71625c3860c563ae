package io.landfall.reading.header;

import io.landfall.format.record.Row;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import java.util.List;

/** Finds how many fields a table has. The settings of an instrument may take more lines than its measurements. */
final class TableWidth {
    private static final int MIN_ROWS = 4;

    private TableWidth() {}

    /** The usual size of some rows, or that of wider measurements at their end. */
    static int of(List<Row> rows) {
        int usual = Frame.usualSize(rows);
        return endWithMeasurements(rows)
                ? Math.max(usual, rows.get(rows.size() - 1).size())
                : usual;
    }

    /** Whether most lines are above a block of one size, which is mostly values and has more of them than all those lines. */
    static boolean endWithMeasurements(List<Row> rows) {
        int size = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).size();
        int from = rows.size();
        while (from > 0 && rows.get(from - 1).size() == size) {
            from--;
        }
        List<Row> block = rows.subList(from, rows.size());
        if (size < 3 || block.size() < MIN_ROWS || block.size() > from) {
            return false;
        }
        long values = values(block);
        return 2 * values > (long) size * block.size()
                && values > values(rows.subList(0, from))
                && rows.stream().anyMatch(row -> row.extent() == size && values(List.of(row)) == 0);
    }

    private static long values(List<Row> rows) {
        return rows.stream()
                .flatMap(row -> row.texts().stream())
                .filter(text -> CellKind.of(text).isTyped())
                .count();
    }
}
