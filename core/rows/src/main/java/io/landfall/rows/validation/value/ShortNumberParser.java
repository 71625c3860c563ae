package io.landfall.rows.validation.value;

import io.landfall.format.text.EightBytes;
import java.util.List;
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

    /** A double holds so many digits exactly. */
    private static final int MAX_GROUPED_DIGITS = 15;

    private static final int GROUP = 3;

    private final long separators;

    /** The separators of groups, by their first byte; 0 for other bytes. Each has its bytes, and its length in the highest one. */
    private final int[] groupSeparators;

    private long magnitude;
    private int sign;
    private int scale;

    public ShortNumberParser(char decimalSeparator) {
        this(decimalSeparator, List.of());
    }

    /** Also for numbers with one of these characters between their groups of digits. Their first bytes must differ. */
    public ShortNumberParser(char decimalSeparator, List<byte[]> groupSeparators) {
        this.separators = decimalSeparator * EightBytes.ONES;
        this.groupSeparators = new int[groupSeparators.isEmpty() ? 0 : 1 << Byte.SIZE];
        for (byte[] sign : groupSeparators) {
            if (sign.length < Integer.BYTES) {
                this.groupSeparators[sign[0] & 0xFF] =
                        (int) EightBytes.upToSeven(sign, 0, sign.length) | sign.length << 24;
            }
        }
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

    /** Parses a number with groups, such as {@code -12 345,6}. Returns false for all others, and if its first digit is 0. */
    public boolean parseGrouped(byte[] bytes, int start, int length) {
        if (groupSeparators.length == 0 || length <= GROUP + 1) {
            return false;
        }
        int end = start + length;
        sign = bytes[start] == '-' ? 1 : 0;
        int first = start + sign;
        magnitude = 0;
        int at = digits(bytes, first, first + GROUP);
        int count = at - first;
        int separator = groupSeparators[bytes[at] & 0xFF];
        int width = separator >>> 24;
        if (count == 0 || width == 0 || bytes[first] == '0') {
            return false;
        }
        while (end - at >= width + GROUP && EightBytes.upToSeven(bytes, at, width) == (separator & 0xFF_FFFF)) {
            at += width + GROUP;
            count += GROUP;
            if (digits(bytes, at - GROUP, at) < at) {
                return false;
            }
        }
        scale = Math.max(0, end - at - 1);
        boolean isWhole =
                at == end || (scale > 0 && bytes[at] == (byte) separators && digits(bytes, at + 1, end) == end);
        if (!isWhole || count + scale > MAX_GROUPED_DIGITS) {
            scale = 0; // callers compute the value before they look at the result
            return false;
        }
        return true;
    }

    /** Appends digits to the magnitude, and returns where they end. */
    private int digits(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            magnitude = 10 * magnitude + bytes[at++] - '0';
        }
        return at;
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
