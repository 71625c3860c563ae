package io.landfall.engine.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.engine.validation.ColumnVector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the {@link ColumnFigures} of one column. */
final class ColumnSampler {
    private static final long MICROS_PER_DAY = 86_400_000_000L;
    private static final int MAX_VALUE_BYTES = 120;

    /** Leaves the exponent of a double and eight bits of its mantissa: its binary logarithm, to within 0.09. */
    private static final int LOG_SHIFT = 44;

    private static final long LOG_OF_ONE = Double.doubleToRawLongBits(1) >>> LOG_SHIFT;

    private final Column column;
    private final List<Value> values = new ArrayList<>();
    private boolean isList = true;
    private long filled;
    private long nonZero;
    private long logSum;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    ColumnSampler(Column column) {
        this.column = column;
    }

    private static final class Value {
        private final byte[] text;
        private int count = 1;

        Value(byte[] text) {
            this.text = text;
        }
    }

    static boolean isNumber(ColumnType type) {
        return type instanceof ColumnType.Int64
                || type instanceof ColumnType.Decimal
                || type instanceof ColumnType.Float64;
    }

    String name() {
        return column.name();
    }

    void sample(ColumnVector vector, int[] rows, int count) {
        boolean isNumber = isNumber(column.type());
        for (int n = 0; n < count; n++) {
            int row = rows[n];
            if (vector.isMissing(row)) {
                continue;
            }
            filled++;
            if (isNumber) {
                addNumber(
                        vector instanceof ColumnVector.Doubles doubles
                                ? doubles.value(row)
                                : (double) ((ColumnVector.Longs) vector).value(row));
            } else if (isList && vector instanceof ColumnVector.Texts texts) {
                addText(texts.bytes(), texts.start(row), texts.start(row) + texts.length(row));
            }
        }
    }

    private void addNumber(double value) {
        if (value != 0 && Double.isFinite(value)) {
            nonZero++;
            logSum += (Double.doubleToRawLongBits(Math.abs(value)) >>> LOG_SHIFT) - LOG_OF_ONE;
        }
    }

    private void addText(byte[] bytes, int from, int to) {
        for (Value known : values) {
            if (Arrays.equals(known.text, 0, known.text.length, bytes, from, to)) {
                known.count++;
                return;
            }
        }
        isList = values.size() < ColumnFigures.MAX_VALUES && to - from <= MAX_VALUE_BYTES;
        if (isList) {
            values.add(new Value(Arrays.copyOfRange(bytes, from, to)));
        } else {
            values.clear();
        }
    }

    void addDays(ColumnVector vector, int[] rows, int count) {
        if (!(column.type() instanceof ColumnType.Date || column.type() instanceof ColumnType.Timestamp)) {
            return;
        }
        long[] times = ((ColumnVector.Longs) vector).values();
        boolean[] missing = vector.missing();
        long min = first;
        long max = last;
        for (int n = 0; n < count; n++) {
            if (!missing[rows[n]]) {
                min = Math.min(min, times[rows[n]]);
                max = Math.max(max, times[rows[n]]);
            }
        }
        first = min;
        last = max;
    }

    ColumnFigures figures() {
        Map<String, Integer> counts = new HashMap<>();
        for (Value value : values) {
            counts.put(new String(value.text, StandardCharsets.UTF_8), value.count);
        }
        int scale = column.type() instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
        long logOfScale = Math.round(scale * ColumnFigures.LOG_UNITS * Math.log(10) / Math.log(2));
        long perDay = column.type() instanceof ColumnType.Timestamp ? MICROS_PER_DAY : 1;
        boolean hasDays = first <= last;
        return new ColumnFigures(
                filled,
                nonZero,
                logSum - nonZero * logOfScale,
                hasDays ? Math.floorDiv(first, perDay) : 1,
                hasDays ? Math.floorDiv(last, perDay) : 0,
                counts);
    }
}
