package io.landfall.rows.stored;

import java.util.Objects;
import org.apache.parquet.column.values.ValuesReader;

/** Reads Parquet's DELTA_BINARY_PACKED in one loop for a page. Parquet's reader makes a buffer for each eight values. */
final class DeltaValues extends ValuesReader {
    private final long[] values;
    private int next;

    /** For a page of so many rows. */
    DeltaValues(PackedBytes bytes, int rows) {
        int blockSize = Math.toIntExact(bytes.varInt());
        int miniBlocks = Math.toIntExact(bytes.varInt());
        int size = blockSize / miniBlocks;
        values = new long[(int) Objects.checkIndex(bytes.varInt(), rows + 1L)];
        if (values.length > 0) {
            values[0] = bytes.zigZag();
        }
        for (int from = 1; from < values.length; ) {
            long least = bytes.zigZag();
            long widths = bytes.pass((long) miniBlocks * Byte.SIZE);
            for (long mini = 0; mini < miniBlocks && from < values.length; mini++) {
                int width = (int) bytes.bits(widths + mini * Byte.SIZE, Byte.SIZE);
                long place = bytes.pass((long) size * width);
                int to = Math.min(values.length, from + size);
                long value = values[from - 1];
                for (int at = from; at < to; at++) {
                    value += least + (width == 0 ? 0 : bytes.bits(place, width));
                    values[at] = value;
                    place += width;
                }
                from = to;
            }
        }
    }

    @Override
    public long readLong() {
        return values[next++];
    }

    @Override
    public int readInteger() {
        return (int) readLong();
    }

    @Override
    public void skip() {
        skip(1);
    }

    @Override
    public void skip(int count) {
        next += count;
    }
}
