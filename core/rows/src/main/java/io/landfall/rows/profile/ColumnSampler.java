package io.landfall.rows.profile;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.rows.batch.ColumnVector;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Collects the {@link ColumnFigures} of one column. */
final class ColumnSampler {
    private static final int MAX_VALUE_BYTES = 120;

    /** Leaves the exponent of a double and eight bits of its mantissa: its binary logarithm, to within 0.09. */
    private static final int LOG_SHIFT = 44;

    private static final long LOG_OF_ONE = Double.doubleToRawLongBits(1) >>> LOG_SHIFT;

    private static final double LOG_OF_TEN = Math.log(10) / Math.log(2);

    private final Column column;
    private final Value[] values = new Value[ColumnFigures.MAX_VALUES];
    private int listed;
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
        private final int hash;
        private int count = 1;

        Value(byte[] text, int hash) {
            this.hash = hash;
            this.text = text;
        }
    }

    String name() {
        return column.name();
    }

    void sample(ColumnVector vector, int[] rows, int count) {
        boolean isNumber = column.type().isNumber();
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
        int hash = 0;
        for (int at = Math.max(from, to - Long.BYTES); at < to; at++) {
            hash = 31 * hash + bytes[at];
        }
        for (int place = 0; place < listed; place++) {
            Value known = values[place];
            if (known.hash == hash && Arrays.equals(known.text, 0, known.text.length, bytes, from, to)) {
                known.count++;
                return;
            }
        }
        isList = listed < ColumnFigures.MAX_VALUES && to - from <= MAX_VALUE_BYTES;
        if (isList) {
            values[listed++] = new Value(Arrays.copyOfRange(bytes, from, to), hash);
        } else {
            listed = 0;
        }
    }

    void addDays(ColumnVector vector, int[] rows, int count) {
        if (!column.type().hasDate()) {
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
        for (int place = 0; place < listed; place++) {
            Value value = values[place];
            counts.put(new String(value.text, StandardCharsets.UTF_8), value.count);
        }
        int scale = column.type() instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
        long logOfScale = Math.round(scale * ColumnFigures.LOG_UNITS * LOG_OF_TEN);
        boolean hasDays = first <= last;
        return new ColumnFigures(
                filled,
                nonZero,
                logSum - nonZero * logOfScale,
                hasDays ? day(first) : 1,
                hasDays ? day(last) : 0,
                counts);
    }

    /** An instant has its day in the zone of its column. */
    private long day(long stored) {
        return column.type() instanceof ColumnType.Timestamp time
                ? LocalDate.ofInstant(
                                Instant.EPOCH.plus(stored, ChronoUnit.MICROS),
                                ZoneId.of(time.zone().isEmpty() ? "Z" : time.zone()))
                        .toEpochDay()
                : stored;
    }
}
