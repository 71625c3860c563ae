package io.landfall.rows.validation;

import io.landfall.format.text.EightBytes;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.key.ColumnOrder;
import io.landfall.rows.key.KeySink;
import io.landfall.rows.parsing.SliceBatch;
import java.util.Arrays;
import java.util.List;

/**
 * The hashes of one key for the rows of a batch, column by column. Hashes and numbers of unsealed splits outlive a release in its
 * savepoint, so a change of either must rename the member {@code keys} of a split's result.
 */
final class BatchKeys {
    private static final long FACTOR = 0x9E3779B97F4A7C15L;
    private static final long OTHER_FACTOR = 0xC2B2AE3D27D4EB4FL;
    private static final int MAX_DIGITS = 18;

    private int[] rows = new int[0];
    private long[] positions = new long[0];
    private long[] hashes = new long[0];
    private long[] others = new long[0];
    private int size;

    /** Selects the rows that break no rule and have the whole key: missing values are never the same. */
    void begin(SliceBatch batch, long lineBefore, List<ColumnVector> columns, RowViolations broken) {
        if (rows.length < batch.rows()) {
            rows = new int[batch.rows()];
            positions = new long[rows.length];
            hashes = new long[rows.length];
            others = new long[rows.length];
        }
        ColumnVector[] incomplete =
                columns.stream().filter(ColumnVector::hasMissing).toArray(ColumnVector[]::new);
        size = 0;
        for (int row = 0; row < batch.rows(); row++) {
            boolean hasKey = !broken.contains(row);
            for (ColumnVector column : incomplete) {
                hasKey &= !column.isMissing(row);
            }
            if (hasKey) {
                positions[size] = batch.line(row) - lineBefore;
                rows[size++] = row;
            }
        }
        Arrays.fill(hashes, 0, size, FACTOR);
        Arrays.fill(others, 0, size, OTHER_FACTOR);
    }

    void add(ColumnVector column, ColumnOrder order) {
        if (column instanceof ColumnVector.Longs longs) {
            for (int n = 0; n < size; n++) {
                long value = longs.value(rows[n]);
                mix(n, value);
                order.add(value, positions[n]);
            }
        } else if (column instanceof ColumnVector.Doubles doubles) {
            for (int n = 0; n < size; n++) {
                long bits = Double.doubleToLongBits(doubles.value(rows[n]) + 0.0); // -0.0 is 0.0
                mix(n, bits);
                order.add(bits < 0 ? bits ^ Long.MAX_VALUE : bits, positions[n]);
            }
        } else {
            addTexts((ColumnVector.Texts) column, order);
        }
    }

    private void addTexts(ColumnVector.Texts texts, ColumnOrder order) {
        byte[] bytes = texts.bytes();
        for (int n = 0; n < size; n++) {
            int at = texts.start(rows[n]);
            int end = at + texts.length(rows[n]);
            order.add(counter(bytes, at, end), positions[n]);
            mix(n, end - at);
            for (; at + Long.BYTES <= end; at += Long.BYTES) {
                mix(n, EightBytes.at(bytes, at));
            }
            if (at < end) {
                mix(n, EightBytes.upToSeven(bytes, at, end - at));
            }
        }
    }

    /** The number at the end of a text. */
    private static long counter(byte[] bytes, int start, int end) {
        long number = 0;
        long weight = 1;
        int first = Math.max(start, end - MAX_DIGITS);
        for (int at = end - 1; at >= first && bytes[at] >= '0' && bytes[at] <= '9'; at--) {
            number += weight * (bytes[at] - '0');
            weight *= 10;
        }
        return number;
    }

    private void mix(int n, long value) {
        hashes[n] = mixed(hashes[n], value, FACTOR);
        others[n] = mixed(others[n], value, OTHER_FACTOR);
    }

    private static long mixed(long hash, long value, long factor) {
        long one = (hash ^ value) * factor;
        return (one ^ (one >>> 32) ^ Math.multiplyHigh(hash ^ value, factor)) + factor;
    }

    int size() {
        return size;
    }

    int row(int n) {
        return rows[n];
    }

    /** Mixed once more: the upper bits choose the slot, and those of keys with a constant step would form clusters. */
    long hash(int n) {
        return hashes[n] * OTHER_FACTOR;
    }

    long rest(int n) {
        return (others[n] & ~KeySink.POSITION) | positions[n];
    }

    /** The hash and the rest of each row. */
    long[] pairs() {
        long[] pairs = new long[2 * size];
        for (int n = 0; n < size; n++) {
            pairs[2 * n] = hash(n);
            pairs[2 * n + 1] = rest(n);
        }
        return pairs;
    }
}
