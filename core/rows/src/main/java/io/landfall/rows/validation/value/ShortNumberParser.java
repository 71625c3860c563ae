package io.landfall.rows.validation.value;

import io.landfall.format.text.EightBytes;
import java.util.stream.DoubleStream;

/**
 * Fast path for numbers of at most 16 characters after an optional sign: processes all bytes as one or two 64-bit words,
 * without a loop. Returns false for other notations, such as blanks or exponents, which {@link NumberParser} handles.
 */
public final class ShortNumberParser {
    /** 1, -1, 10, -10 and so on: a branch on the sign would often be mispredicted. */
    private static final double[] SIGNED_POWERS_OF_TEN = DoubleStream.iterate(1, power -> power * 10)
            .limit(16)
            .flatMap(power -> DoubleStream.of(power, -power))
            .toArray();

    private static final long ZEROS = '0' * EightBytes.ONES;
    private static final long HIGH_HALVES = 0xF0F0F0F0F0F0F0F0L;

    private final long separators;
    private long magnitude;
    private int sign;
    private int scale;

    public ShortNumberParser(char decimalSeparator) {
        this.separators = decimalSeparator * EightBytes.ONES;
    }

    /** All digits of the last parsed number, as a signed integer. */
    public long mantissa() {
        return (magnitude ^ -sign) + sign;
    }

    public int scale() {
        return scale;
    }

    /** Its value, correctly rounded: a number with a separator has at most 15 digits, which a double holds exactly. */
    public double value() {
        return magnitude / SIGNED_POWERS_OF_TEN[2 * scale + sign];
    }

    /**
     * Parses a number of 9 to 16 characters after its sign. Returns false for all others. It is not a part of
     * {@link #parse}, which would then be too large to be inlined.
     */
    public boolean parseLonger(byte[] bytes, int start, int length) {
        int back = start + length - Long.BYTES;
        if (length <= Long.BYTES || bytes[back] == '-' || !parse(bytes, start, back - start)) {
            return false;
        }
        int frontSign = sign;
        long front = magnitude;
        int frontScale = hasSeparator(bytes, start, back) ? scale + Long.BYTES : 0;
        boolean inBack = hasSeparator(bytes, back, back + Long.BYTES);
        if ((inBack && frontScale > 0) || !parse(bytes, back, Long.BYTES)) {
            return false;
        }
        sign = frontSign;
        magnitude += front * (inBack ? 10_000_000 : 100_000_000);
        scale += frontScale;
        return true;
    }

    private boolean hasSeparator(byte[] bytes, int from, int to) {
        return EightBytes.indexOf((byte) separators, bytes, from, to) < to;
    }

    /** Parses a number of at most eight characters after its sign. Returns false if it is invalid or has another notation. */
    public boolean parse(byte[] bytes, int start, int length) {
        if (length == 0) {
            return false;
        }
        sign = (((bytes[start] & 0xFF) ^ '-') - 1) >>> 31; // 1 for a minus, without a branch
        int from = start + sign;
        int digits = length - sign;
        if (digits < 1 || digits > Long.BYTES || from + Long.BYTES > bytes.length) {
            return false;
        }
        // shifts out the bytes after the number and fills with zeros
        int unused = Long.SIZE - digits * Byte.SIZE;
        long word = EightBytes.at(bytes, from) << unused;
        long separator = EightBytes.zeros(word ^ separators);
        int behind = 0;
        if (separator != 0) {
            int bit = Long.numberOfTrailingZeros(separator) + 1;
            behind = Long.SIZE - bit;
            long above = bit == Long.SIZE ? 0 : -1L << bit;
            long below = (1L << (bit - Byte.SIZE)) - 1;
            word = (word & above) | ((word & below) << Byte.SIZE);
            unused += Byte.SIZE;
            if (digits == 1) {
                return false;
            }
        }
        if (unused != 0) {
            word |= ZEROS >>> (Long.SIZE - unused);
        }
        long tooHigh = (word + 0x06 * EightBytes.ONES) & HIGH_HALVES;
        if ((word & HIGH_HALVES) != ZEROS || tooHigh != ZEROS) {
            return false;
        }
        magnitude = value(word);
        scale = behind >>> 3;
        return true;
    }

    /** Combines eight digits, the first in the lowest byte, pairwise into one number. */
    static long value(long word) {
        long ones = word & (0x0F * EightBytes.ONES);
        long twos = ((ones * (1 + (10 << 8))) >>> 8) & 0x00FF00FF00FF00FFL;
        long fours = ((twos * (1 + (100 << 16))) >>> 16) & 0x0000FFFF0000FFFFL;
        return (fours * (1 + (10_000L << 32))) >>> 32;
    }
}
