package io.landfall.rows.inspection;

import io.landfall.format.record.Row;
import io.landfall.reading.layout.WrittenOnce;
import io.landfall.reading.row.CellKind;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The first rows of a text that is written as declared. */
final class FirstRows {
    /** Enough to show the habit, and few enough for files that merely have a sparse column. */
    private static final int MAX_ROWS = 300;

    private FirstRows() {}

    /** Whether the search would ask about values that are {@link WrittenOnce}. Only fields up to the last one with gaps become texts. */
    static boolean haveValuesWrittenOnce(SliceBatch batch) {
        RangeContext context = batch.context();
        int[] columns = context.columnOfField();
        int rows = Math.min(batch.rows(), MAX_ROWS);
        int width = Math.min(columns.length, WrittenOnce.MAX_FIELDS);
        while (width > 0 && !hasGaps(batch, columns[width - 1], rows)) {
            width--;
        }
        if (width == 0) {
            return false;
        }
        int[] read = Arrays.copyOf(columns, Math.min(columns.length, width + 1));
        Charset charset = Charset.forName(context.dialect().charset());
        List<Row> first = IntStream.range(0, rows)
                .filter(row -> batch.fieldCount(row) >= read.length)
                .mapToObj(row -> new Row(
                        batch.line(row),
                        IntStream.of(read)
                                .mapToObj(column -> column < 0
                                        ? ""
                                        : new String(
                                                batch.data(),
                                                batch.start(column, row),
                                                batch.length(column, row),
                                                charset))
                                .toList()))
                .toList();
        List<String> names = IntStream.of(read)
                .mapToObj(column -> column < 0
                        ? ""
                        : context.contract().columns().get(column).source())
                .toList();
        return !WrittenOnce.among(first, names).isEmpty();
    }

    private static boolean hasGaps(SliceBatch batch, int column, int rows) {
        if (column < 0 || rows == 0 || batch.length(column, 0) == 0) {
            return false;
        }
        int gaps = 0;
        for (int row = 1; row < rows; row++) {
            gaps += batch.length(column, row) == 0 ? 1 : 0;
        }
        return CellKind.of(batch.context().contract().columns().get(column).type()) == CellKind.TIME
                ? gaps > 1
                : 4 * gaps >= rows;
    }
}
