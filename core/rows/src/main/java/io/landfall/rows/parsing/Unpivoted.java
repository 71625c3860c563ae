package io.landfall.rows.parsing;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns each record of a cross table into a row for each period. The records are read as if each period had a column of its own. */
final class Unpivoted implements BatchReader {

    private final BatchReader records;
    private final RangeContext context;
    private final BatchPool pool;
    private final int periodColumn;
    private final int valueColumn;
    private final List<byte[]> periods;
    private @Nullable SliceBatch wide;
    private int taken;
    private long nextRow;

    /** Opens the records of a range. */
    interface Opener {
        BatchReader open(RangeContext context) throws IOException;
    }

    private Unpivoted(RangeContext context, BatchPool pool, ReadingRules.Unpivot cross, Opener opener)
            throws IOException {
        Charset charset = Charset.forName(context.dialect().charset());
        this.context = context;
        this.pool = pool;
        this.periodColumn = context.contract().indexOf(cross.period());
        this.valueColumn = context.contract().indexOf(cross.value());
        this.periods = context.table().orElseThrow().fields().periods().stream()
                .map(period -> period.getBytes(charset))
                .toList();
        this.nextRow = context.range().firstRow();
        this.records = opener.open(widened(context, valueColumn));
    }

    /** The records themselves if they are no cross table. */
    static BatchReader of(RangeContext context, BatchPool pool, Opener opener) throws IOException {
        Optional<ReadingRules.Unpivot> cross = context.contract()
                .reading()
                .unpivot()
                .filter(any -> context.table().isPresent());
        return cross.isPresent() ? new Unpivoted(context, pool, cross.get(), opener) : opener.open(context);
    }

    private static RangeContext widened(RangeContext context, int valueColumn) {
        DatasetContract contract = context.contract();
        List<Column> columns = new ArrayList<>(contract.columns());
        Column value = columns.get(valueColumn);
        Iterator<String> periods =
                context.table().orElseThrow().fields().periods().iterator();
        int[] columnOfField = context.columnOfField().clone();
        for (int field = 0; field < columnOfField.length; field++) {
            if (columnOfField[field] == valueColumn) {
                columnOfField[field] = columns.size();
                columns.add(value.writtenAs(periods.next(), 0, value.type()));
            }
        }
        return new RangeContext(
                context.split(),
                context.file(),
                context.range(),
                contract.writtenAs(contract.format(), contract.place(), columns),
                columnOfField,
                context.lastOfSplit(),
                false,
                Optional.empty(),
                Optional.empty());
    }

    @Override
    public SliceBatch next() throws IOException {
        if (wide == null) {
            wide = records.next();
            taken = 0;
        }
        SliceBatch source = wide;
        int columns = context.contract().columns().size();
        int count = Math.min(source.rows() - taken, 1 + BatchReader.capacity(columns, MAX_ROWS) / periods.size());
        ByteBuffer data = ByteBuffer.allocate(source.data().length
                        + periods.stream().mapToInt(text -> text.length).sum())
                .put(source.data());
        periods.forEach(data::put);
        SliceBatch rows = new SliceBatch(context, data.array(), columns, count * periods.size(), nextRow);
        for (int i = 0; i < count; i++) {
            add(source, taken++, rows);
        }
        nextRow += rows.rows();
        if (taken == source.rows()) {
            if (source.isLast()) {
                rows.markLast();
            }
            pool.giveBack(source);
            wide = null;
        }
        return rows;
    }

    private void add(SliceBatch source, int record, SliceBatch rows) {
        int start = source.data().length;
        for (int period = 0; period < periods.size(); period++) {
            for (int column = 0; column < rows.columns(); column++) {
                rows.copyField(column, source, column == valueColumn ? rows.columns() + period : column, record);
            }
            if (source.fieldCount(record) < context.fields()) {
                rows.field(valueColumn, 0, 0, false); // the record is rejected, and may lack this field
            }
            rows.field(periodColumn, start, periods.get(period).length, false);
            start += periods.get(period).length;
            rows.endLike(source, record);
        }
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
