package io.landfall.rows.validation.value;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Parses integers, decimals and doubles from bytes with the contract's decimal separator, such as a comma. Grammar: an
 * optional sign, digits with at most one decimal separator, and an optional exponent; no NaN and no infinity.
 * {@link ThousandsSeparator} removes thousands separators first. Integers may be written as {@code 12.0} or
 * {@code 1.2e1}.
 */
public final class NumberParser {
    private static final int MAX_EXACT_DIGITS = 15;

    /** Digits of the largest 64-bit integer. */
    private static final int MOST_DIGITS = 19;

    /** Limit of exponents; no value has enough digits to compensate for it. */
    private static final long FAR_BEYOND = 1L << 40;

    private static final double[] POWERS_OF_TEN = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19,
        1e20, 1e21, 1e22
    };

    private final byte separator;
    private long longResult;
    private double doubleResult;

    public NumberParser(char decimalSeparator) {
        this.separator = (byte) decimalSeparator;
    }

    /** Result of the last successful {@link #parseLong} or {@link #parseDecimal}. */
    public long longResult() {
        return longResult;
    }

    /** Result of the last successful {@link #parseDouble}. */
    public double doubleResult() {
        return doubleResult;
    }

    /** Parses a 64-bit integer. */
    public boolean parseLong(byte[] bytes, int start, int length) {
        return parseDecimal(bytes, start, length, MOST_DIGITS, 0);
    }

    /**
     * Parses a decimal to its value times 10^scale. Returns false if it has more decimal places than the scale, unless
     * they are zeros.
     */
    public boolean parseDecimal(byte[] bytes, int start, int length, int precision, int scale) {
        return parsePlain(bytes, start, length, precision, scale)
                || parseScientific(bytes, start, length, precision, scale);
    }

    private boolean parsePlain(byte[] bytes, int start, int length, int precision, int scale) {
        int i = start;
        int end = start + length;
        boolean negative = i < end && bytes[i] == '-';
        if (i < end && (bytes[i] == '-' || bytes[i] == '+')) {
            i++;
        }
        long value = 0; // kept negative: the negative range is the larger one
        int digits = 0;
        int significant = 0;
        int behind = -1;
        for (; i < end; i++) {
            byte b = bytes[i];
            if (b == separator && behind < 0) {
                behind = 0;
                continue;
            }
            int digit = b - '0';
            if (digit < 0 || digit > 9) {
                return false;
            }
            digits++;
            if (behind >= scale && behind >= 0) {
                if (digit != 0) {
                    return false;
                }
                continue;
            }
            if (behind >= 0) {
                behind++;
            }
            if (value < Long.MIN_VALUE / 10 || value * 10 < Long.MIN_VALUE + digit) {
                return false;
            }
            value = value * 10 - digit;
            significant += significant > 0 || digit > 0 ? 1 : 0;
        }
        for (int missing = Math.max(behind, 0); missing < scale; missing++) {
            if (value < Long.MIN_VALUE / 10) {
                return false;
            }
            value *= 10;
            significant += significant > 0 ? 1 : 0;
        }
        if (digits == 0 || significant > precision || (!negative && value == Long.MIN_VALUE)) {
            return false;
        }
        longResult = negative ? value : -value;
        return true;
    }

    /** Expands a number with an exponent and parses the result. Extreme exponents are rejected before that. */
    private boolean parseScientific(byte[] bytes, int start, int length, int precision, int scale) {
        int end = start + length;
        int exponentAt = start;
        while (exponentAt < end && (bytes[exponentAt] | 0x20) != 'e') {
            exponentAt++;
        }
        if (exponentAt == end || !isExponent(bytes, exponentAt, end)) {
            return false;
        }
        byte[] plain = new byte[1 + MOST_DIGITS];
        boolean signed = bytes[start] == '-' || bytes[start] == '+';
        plain[0] = signed ? bytes[start] : (byte) '+';
        int used = 1;
        int digits = 0;
        int zeros = 0; // zeros after the last other digit
        int behind = 0;
        boolean separated = false;
        for (int i = signed ? start + 1 : start; i < exponentAt; i++) {
            byte b = bytes[i];
            if (b == separator && !separated) {
                separated = true;
                continue;
            }
            if (b < '0' || b > '9') {
                return false;
            }
            digits++;
            behind += separated ? 1 : 0;
            if (b == '0') {
                zeros += used > 1 ? 1 : 0;
            } else if (used + zeros < plain.length) {
                Arrays.fill(plain, used, used + zeros, (byte) '0');
                used += zeros;
                plain[used++] = b;
                zeros = 0;
            } else {
                return false;
            }
        }
        long missing = used == 1 ? 1 : exponent(bytes, exponentAt + 1, end) + scale - behind + zeros;
        if (digits == 0 || missing < 0 || used + missing > plain.length) {
            return false;
        }
        Arrays.fill(plain, used, used + (int) missing, (byte) '0');
        return parsePlain(plain, 0, used + (int) missing, precision, 0);
    }

    private static long exponent(byte[] bytes, int start, int end) {
        long value = 0;
        for (int i = bytes[start] == '-' || bytes[start] == '+' ? start + 1 : start; i < end; i++) {
            value = Math.min(value * 10 + bytes[i] - '0', FAR_BEYOND);
        }
        return bytes[start] == '-' ? -value : value;
    }

    /** Parses a double, correctly rounded. */
    public boolean parseDouble(byte[] bytes, int start, int length) {
        int i = start;
        int end = start + length;
        boolean negative = i < end && bytes[i] == '-';
        if (i < end && (bytes[i] == '-' || bytes[i] == '+')) {
            i++;
        }
        long mantissa = 0;
        int digits = 0;
        int significant = 0;
        int behind = -1;
        for (; i < end; i++) {
            byte b = bytes[i];
            if (b == separator && behind < 0) {
                behind = 0;
                continue;
            }
            int digit = b - '0';
            if (digit < 0 || digit > 9) {
                break;
            }
            digits++;
            behind += behind >= 0 ? 1 : 0;
            significant += significant > 0 || digit > 0 ? 1 : 0;
            mantissa = significant <= MAX_EXACT_DIGITS ? mantissa * 10 + digit : mantissa;
        }
        if (digits == 0) {
            return false;
        }
        if (i < end) {
            return isExponent(bytes, i, end) && parseSlowly(bytes, start, length);
        }
        int power = Math.max(behind, 0);
        if (significant > MAX_EXACT_DIGITS || power >= POWERS_OF_TEN.length) {
            return parseSlowly(bytes, start, length);
        }
        // both are exact doubles, so that one division gives the correctly rounded result
        double value = mantissa / POWERS_OF_TEN[power];
        doubleResult = negative ? -value : value;
        return true;
    }

    private static boolean isExponent(byte[] bytes, int at, int end) {
        int i = at;
        if (bytes[i] != 'e' && bytes[i] != 'E') {
            return false;
        }
        i++;
        if (i < end && (bytes[i] == '-' || bytes[i] == '+')) {
            i++;
        }
        if (i >= end) {
            return false;
        }
        for (; i < end; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                return false;
            }
        }
        return true;
    }

    private boolean parseSlowly(byte[] bytes, int start, int length) {
        String text = new String(bytes, start, length, StandardCharsets.ISO_8859_1).replace((char) separator, '.');
        doubleResult = Double.parseDouble(text);
        return Double.isFinite(doubleResult);
    }
}
