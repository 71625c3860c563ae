package io.landfall.rows.validation.value;

import io.landfall.format.text.EightBytes;
import io.landfall.rows.parsing.SliceBatch;

/**
 * Parses a run of short numbers with equally many decimal places, as instruments and databases write them. The separator is then at
 * the same place in the last eight bytes of each, so that constant masks check and remove it.
 */
public final class FixedScaleParser {
    public static final int MAX_SCALE = 6;

    private static final long HIGHEST_BITS = 0x8080808080808080L;

    private final long expected;

    /** Added to the difference from {@link #expected}, it sets the highest bit of each wrong byte. */
    private final long room;

    private final long integerPart;
    private final int minLength;
    private final double[] signedDivisors;

    public FixedScaleParser(char separator, int scale) {
        long place = scale == 0 ? 0 : 1L << (Long.SIZE - Byte.SIZE * (scale + 1));
        this.expected = '0' * (EightBytes.ONES - place) + separator * place;
        this.room = 0x76 * (EightBytes.ONES - place) + 0x7F * place;
        this.integerPart = scale == 0 ? 0 : place - 1;
        this.minLength = scale == 0 ? 1 : scale + 2;
        this.signedDivisors = new double[] {Math.pow(10, scale), -Math.pow(10, scale)};
    }

    /** Parses the fields of some rows, and returns the first row that has another notation. */
    public int parse(byte[] data, long[] slices, int from, int to, double[] values) {
        for (int row = from; row < to; row++) {
            int number = number(data, slices[row]);
            if (number < 0) {
                return row;
            }
            values[row] = (number >>> 1) / signedDivisors[number & 1];
        }
        return to;
    }

    /** The same for unscaled values. It also ends at a value beyond the limits. */
    public int parse(byte[] data, long[] slices, int from, int to, long[] values, long minimum, long maximum) {
        for (int row = from; row < to; row++) {
            int number = number(data, slices[row]);
            int sign = number & 1;
            int value = ((number >>> 1) ^ -sign) + sign;
            if (number < 0 || value < minimum || value > maximum) {
                return row;
            }
            values[row] = value;
        }
        return to;
    }

    /** All digits as an integer, followed by a bit for the minus; -1 for another notation. */
    private int number(byte[] data, long slice) {
        int start = SliceBatch.start(slice);
        int length = (int) slice; // negative if it is escaped
        int word = start + length - Long.BYTES;
        if (length <= 0 || word < 0 || word > data.length - Long.BYTES) {
            return -1;
        }
        int sign = (((data[start] & 0xFF) ^ '-') - 1) >>> 31;
        length -= sign;
        long digits = (EightBytes.at(data, word) ^ expected) & (-1L << (-length * Byte.SIZE));
        if (((length - minLength) | (Long.BYTES - length)) < 0 || (((digits + room) | digits) & HIGHEST_BITS) != 0) {
            return -1;
        }
        // The separator is 0 now, and the digits before it move into its place.
        return ((int) ShortNumberParser.value(digits + 0xFF * (digits & integerPart)) << 1) | sign;
    }
}
