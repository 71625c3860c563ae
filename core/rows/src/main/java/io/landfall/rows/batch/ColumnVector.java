package io.landfall.rows.batch;

import io.landfall.rows.parsing.SliceBatch;
import java.util.Arrays;

/**
 * One column of a batch: typed values and missing values by row. Arrays are reused for the next batch and may be longer
 * than this one.
 */
public abstract sealed class ColumnVector {
    private boolean[] missing = new boolean[0];
    private boolean hasMissing;

    /** Resets the vector for {@code rows} rows. None are missing, and their values are undefined. */
    public final void begin(int rows, byte[] shared) {
        if (missing.length < rows) {
            missing = new boolean[rows];
        } else if (hasMissing) {
            Arrays.fill(missing, false);
        }
        hasMissing = false;
        reserve(rows, shared);
    }

    abstract void reserve(int rows, byte[] shared);

    /** Whether the row has no value. */
    public final boolean isMissing(int row) {
        return missing[row];
    }

    /** Missing values by row, for loops; read-only. */
    public final boolean[] missing() {
        return missing;
    }

    /** Whether any row has no value. */
    public final boolean hasMissing() {
        return hasMissing;
    }

    public final void markMissing(int row) {
        missing[row] = true;
        hasMissing = true;
    }

    public final void markAllMissing() {
        Arrays.fill(missing, true);
        hasMissing = true;
    }

    /**
     * Integers, scaled decimals, days since 1970-01-01, microseconds since 1970-01-01T00:00, or booleans as 0 and 1.
     */
    public static final class Longs extends ColumnVector {
        private long[] values = new long[0];

        @Override
        void reserve(int rows, byte[] shared) {
            if (values.length < rows) {
                values = new long[rows];
            }
        }

        /** All values by row, for loops; read-only. */
        public long[] values() {
            return values;
        }

        public long value(int row) {
            return values[row];
        }

        public void set(int row, long value) {
            values[row] = value;
        }
    }

    /** Floating-point numbers. */
    public static final class Doubles extends ColumnVector {
        private double[] values = new double[0];

        @Override
        void reserve(int rows, byte[] shared) {
            if (values.length < rows) {
                values = new double[rows];
            }
        }

        /** All values by row, for loops; read-only. */
        public double[] values() {
            return values;
        }

        public double value(int row) {
            return values[row];
        }

        public void set(int row, double value) {
            values[row] = value;
        }
    }

    /** UTF-8 texts. They are slices of the input bytes where possible, otherwise of an array of the vector. */
    public static final class Texts extends ColumnVector {
        /** As in {@link SliceBatch#slices}. */
        private long[] slices = new long[0];

        private byte[] bytes = new byte[0];
        private byte[] ownBytes = new byte[0];
        private boolean own;
        private int used;

        /** Resets the vector; texts may be slices of the shared bytes. */
        @Override
        void reserve(int rows, byte[] shared) {
            if (slices.length < rows) {
                slices = new long[rows];
            }
            // Rows that get no text are copied with the others, so they must not point into the batch before.
            Arrays.fill(slices, 0, rows, 0);
            bytes = shared;
            own = false;
            used = 0;
        }

        public static Texts of(byte[] text) {
            Texts one = new Texts();
            one.begin(1, text);
            one.set(0, text, 0, text.length);
            return one;
        }

        /** The array that contains the texts. */
        public byte[] bytes() {
            return bytes;
        }

        /** First byte of a row's text. */
        public int start(int row) {
            return SliceBatch.start(slices[row]);
        }

        /** Length of a row's text in bytes. */
        public int length(int row) {
            return (int) slices[row];
        }

        @SuppressWarnings("ReferenceEquality") // a slice is valid only in the same array
        public void set(int row, byte[] source, int start, int length) {
            if (own || source != bytes) {
                setCopy(row, source, start, length);
            } else {
                place(row, start, length);
            }
        }

        /** Sets some rows to their fields, none of which is escaped. */
        @SuppressWarnings("ReferenceEquality") // a slice is valid only in the same array
        public void setAll(byte[] source, long[] fields, int from, int to) {
            if (!own && source == bytes) {
                System.arraycopy(fields, from, slices, from, to - from);
                return;
            }
            for (int row = from; row < to; row++) {
                setCopy(row, source, SliceBatch.start(fields[row]), SliceBatch.length(fields[row]));
            }
        }

        private void place(int row, int start, int length) {
            slices[row] = ((long) start << Integer.SIZE) | length;
        }

        private void setCopy(int row, byte[] source, int start, int length) {
            System.arraycopy(source, start, room(row, length), used, length);
            setWritten(row, used + length);
        }

        /** Whether the texts are slices of the input so far. */
        public boolean isShared() {
            return !own;
        }

        /** The array into which the text of a row may be written, with room for so many bytes from {@link #free}. */
        public byte[] room(int row, int length) {
            if (!own) {
                copyRowsBefore(row);
            }
            if (length > bytes.length - used) {
                bytes = Arrays.copyOf(
                        bytes, Math.max(Math.addExact(used, length), Math.min(bytes.length, 1 << 29) * 2));
                ownBytes = bytes;
            }
            return bytes;
        }

        public int free() {
            return used;
        }

        /** Gives a row the bytes that were written into its {@link #room}. */
        public void setWritten(int row, int end) {
            place(row, used, end - used);
            used = end;
        }

        private void copyRowsBefore(int row) {
            byte[] shared = bytes;
            if (ownBytes.length == 0) {
                ownBytes = new byte[Math.max(1_024, Math.min(shared.length, 64 * slices.length))];
            }
            bytes = ownBytes;
            own = true;
            for (int earlier = 0; earlier < row; earlier++) {
                setCopy(earlier, shared, start(earlier), length(earlier));
            }
        }
    }
}
