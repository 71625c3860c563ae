package io.landfall.rows.validation;

import io.landfall.audit.Rows;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.reading.Conversion;
import io.landfall.contract.reading.Spelling;
import io.landfall.format.value.WrittenTime;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** A validated batch as the audit sees it. The rows that one line of a cross table gives are one row again. */
public final class BatchRows implements Rows {

    private final SliceBatch batch;
    private final TypedBatch typed;
    private final RangeContext context;
    private final int[] columnOfField;
    private final int perLine;

    /** For each field, which of the rows of a line has its value. */
    private final int[] offsets;

    private final BitSet unstored = new BitSet();
    private final Map<Integer, double[]> numbers = new HashMap<>();

    /** It is valid until the batch is preprocessed or reused. */
    public BatchRows(SliceBatch batch, TypedBatch typed) {
        this.batch = batch;
        this.typed = typed;
        this.context = batch.context();
        this.columnOfField = context.columnOfField();
        this.perLine =
                context.table().map(table -> table.fields().rowsPerRecord()).orElse(1);
        this.offsets = new int[columnOfField.length];
        Map<Integer, Integer> seen = new HashMap<>();
        for (int field = 0; field < offsets.length && perLine > 1; field++) {
            offsets[field] = Math.min(perLine, seen.merge(columnOfField[field], 1, Integer::sum)) - 1;
        }
        int[] stored = typed.selection();
        int next = 0;
        for (int n = 0; n < typed.selected(); n++) {
            if (stored[n] > next) {
                unstored.set(next, stored[n]);
            }
            next = stored[n] + 1;
        }
        unstored.set(next, batch.rows());
    }

    @Override
    public int size() {
        return batch.rows() / perLine;
    }

    @Override
    public long line(int row) {
        return batch.line(row * perLine);
    }

    @Override
    public boolean isRejected(int row) {
        for (int at = row * perLine; at < (row + 1) * perLine; at++) {
            if (unstored.get(at)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public double[] numbers(int field) {
        return numbers.computeIfAbsent(field, this::read);
    }

    private double[] read(int field) {
        Column column = context.contract().columns().get(columnOfField[field]);
        ColumnVector vector = typed.column(columnOfField[field]);
        boolean[] missing = vector.missing();
        double[] values = new double[size()];
        if (vector instanceof ColumnVector.Longs longs) {
            double divisor = column.type() instanceof ColumnType.Decimal decimal ? Math.pow(10, decimal.scale()) : 1;
            boolean isMicros = column.type() instanceof ColumnType.Timestamp;
            for (int row = 0, at = offsets[field]; row < values.length; row++, at += perLine) {
                long value = longs.value(at);
                values[row] =
                        missing[at] ? Double.NaN : (isMicros ? Math.floorDiv(value, WrittenTime.DAY) : value) / divisor;
            }
        } else {
            for (int row = 0, at = offsets[field]; row < values.length; row++, at += perLine) {
                values[row] = missing[at] ? Double.NaN : ((ColumnVector.Doubles) vector).value(at);
            }
        }
        unstored.stream().forEach(at -> values[at / perLine] = Double.NaN);
        context.table()
                .map(table -> table.spellings().get(column.name()))
                .flatMap(Spelling::conversion)
                .ifPresent(conversion -> Arrays.setAll(values, row -> inUnitOfFile(values[row], conversion)));
        return values;
    }

    private static double inUnitOfFile(double value, Conversion conversion) {
        return Double.isFinite(value)
                ? conversion.back(BigDecimal.valueOf(value)).doubleValue()
                : value;
    }

    @Override
    public boolean isMissing(int row, int field) {
        return isRejected(row) || typed.column(columnOfField[field]).isMissing(row * perLine + offsets[field]);
    }

    @Override
    public String text(int row, int field) {
        int at = row * perLine;
        return typed.column(columnOfField[field]) instanceof ColumnVector.Texts texts && !isMissing(row, field)
                ? new String(texts.bytes(), texts.start(at), texts.length(at), StandardCharsets.UTF_8)
                : "";
    }

    @Override
    public String rejectedCell(int row, int field) {
        int column = columnOfField[field];
        int at = row * perLine + offsets[field];
        return column < 0 || field >= batch.fieldCount(at) || batch.isMalformed(at)
                ? ""
                : UnstoredAmounts.text(batch, column, at);
    }

    /** Compares bytes, so that other rows cost no string. */
    @Override
    public IntStream rowsWith(int field, String text) {
        IntStream.Builder found = IntStream.builder();
        byte[] wanted = text.getBytes(StandardCharsets.UTF_8);
        if (typed.column(columnOfField[field]) instanceof ColumnVector.Texts texts && wanted.length > 0) {
            byte[] bytes = texts.bytes();
            for (int row = 0, size = size(); row < size; row++) {
                int start = texts.start(row * perLine);
                if (texts.length(row * perLine) == wanted.length
                        && bytes[start] == wanted[0]
                        && Arrays.equals(bytes, start, start + wanted.length, wanted, 0, wanted.length)
                        && !isMissing(row, field)) {
                    found.add(row);
                }
            }
        }
        return found.build();
    }

    /** Only line ends, delimiters and digits are looked at, and these are ASCII in every charset. */
    @Override
    public String record(int row) {
        return new String(
                batch.data(),
                batch.recordStart(row * perLine),
                batch.recordLength(row * perLine),
                StandardCharsets.ISO_8859_1);
    }
}
