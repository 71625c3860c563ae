package io.landfall.rows.parsing;

import io.landfall.contract.reading.Fields;
import io.landfall.format.csv.CsvParser;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.record.Row;
import io.landfall.reading.row.CellKind;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives the empty cells of {@link Fields#filledDown()} the value above them. */
final class FilledDown implements BatchReader {
    private static final byte[] NONE = new byte[0];

    private final RangeContext context;
    private final BatchReader rows;
    private final List<Integer> columns;
    private final Charset charset;

    /** The last value of each column. A column is absent until a row has settled it. */
    private final Map<Integer, byte[]> above;

    private FilledDown(RangeContext context, BatchReader rows, Map<Integer, byte[]> above) {
        this.context = context;
        this.rows = rows;
        this.columns = columnsOf(context);
        this.charset = Charset.forName(context.dialect().charset());
        this.above = above;
    }

    private static List<Integer> columnsOf(RangeContext context) {
        return context.table().map(table -> table.fields().filledDown()).orElse(List.of());
    }

    /** The rows themselves if nothing is filled. A range may begin inside a group, so the ranges before it are read until they show its values. */
    static BatchReader of(RangeContext context, BatchPool pool, Unpivoted.Opener opener) throws IOException {
        int count = columnsOf(context).size();
        if (count == 0) {
            return opener.open(context);
        }
        Map<Integer, byte[]> above = new HashMap<>();
        List<RecordRange> ranges = context.file().ranges();
        for (int index = context.range().index() - 1;
                above.size() < count
                        && index >= 0
                        && ranges.get(index).entry() == context.range().entry();
                index--) {
            lastValues(context.at(ranges.get(index)), pool, opener).forEach(above::putIfAbsent);
        }
        return new FilledDown(context, opener.open(context), above);
    }

    private static Map<Integer, byte[]> lastValues(RangeContext context, BatchPool pool, Unpivoted.Opener opener)
            throws IOException {
        try (FilledDown earlier = new FilledDown(context, opener.open(context), new HashMap<>())) {
            for (boolean more = true; more; ) {
                SliceBatch batch = earlier.next();
                more = !batch.isLast();
                pool.giveBack(batch);
            }
            return earlier.above;
        }
    }

    @Override
    public SliceBatch next() throws IOException {
        SliceBatch batch = rows.next();
        boolean[] beginsGroup = new boolean[batch.rows()];
        columns.forEach(column -> fill(batch, column, beginsGroup));
        return batch;
    }

    private void fill(SliceBatch batch, int column, boolean[] beginsGroup) {
        boolean isDate = CellKind.of(context.contract().columns().get(column).type()) == CellKind.TIME;
        // A lone text, or a record that ends before the field, neither gives nor takes a value.
        int least = Math.max(
                2, Arrays.stream(context.columnOfField()).boxed().toList().indexOf(column) + 1);
        int source = -1;
        for (int row = 0; row < batch.rows(); row++) {
            if (batch.fieldCount(row) < least) {
                continue;
            }
            if (!isBlank(batch, column, row)) {
                beginsGroup[row] = true;
                source = row;
            } else if (beginsGroup[row] && !isDate) {
                source = row;
            } else if (source >= 0) {
                batch.repeat(column, source, row);
            } else if (above.containsKey(column)) {
                batch.replace(column, Map.of(row, above.getOrDefault(column, NONE)));
                source = row;
            }
        }
        if (source >= 0) {
            int start = batch.start(column, source);
            int length = batch.length(column, source);
            above.put(
                    column,
                    batch.isEscaped(column, source)
                            ? CsvParser.unescaped(batch.data(), start, length, context.dialect())
                            : Arrays.copyOfRange(batch.data(), start, start + length));
        }
    }

    private boolean isBlank(SliceBatch batch, int column, int row) {
        int start = batch.start(column, row);
        int length = batch.length(column, row);
        return length == 0
                || (batch.data()[start] <= ' '
                        && Row.trimmed(new String(batch.data(), start, length, charset))
                                .isEmpty());
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
