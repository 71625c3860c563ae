package io.landfall.bench.plain;

import java.time.LocalDate;
import java.time.YearMonth;

/** Parsers of fields that are not empty. Each returns the value as a number, or the rule that the field breaks. */
final class Parsers {
    /** Not a value of the type. These three are bits of NaN, and larger than any other value. */
    static final long TYPE = 0x7FF8_0000_0000_0001L;

    static final long BELOW_MINIMUM = TYPE + 1;
    static final long ABOVE_MAXIMUM = TYPE + 2;

    private static final double[] POWERS = {1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};
    private static final int MOST_DIGITS = 15;
    private static final int TRUE = 't' | 'r' << 8 | 'u' << 16 | 'e' << 24;
    private static final int FALS = 'f' | 'a' << 8 | 'l' << 16 | 's' << 24;

    private Parsers() {}

    interface FieldParser {
        long parse(byte[] data, int start, int end);
    }

    /** Integers of at most 18 digits. */
    static long integer(byte[] data, int start, int end) {
        int i = data[start] == '-' ? start + 1 : start;
        if (i == end || end - i > 18) {
            return TYPE;
        }
        long number = 0;
        for (int n = i; n < end; n++) {
            int digit = data[n] - '0';
            if (digit < 0 || digit > 9) {
                return TYPE;
            }
            number = number * 10 + digit;
        }
        return i > start ? -number : number;
    }

    /** Decimals as scaled integers; the limits are scaled too. */
    static FieldParser decimal(int precision, int scale, long minimum, long maximum) {
        return (data, start, end) -> {
            int i = data[start] == '-' ? start + 1 : start;
            int digits = end - i;
            int behind = -1;
            long number = 0;
            for (int n = i; n < end; n++) {
                int digit = data[n] - '0';
                if (digit >= 0 && digit <= 9) {
                    number = number * 10 + digit;
                } else if (data[n] == '.' && behind < 0) {
                    behind = end - n - 1;
                    digits--;
                } else {
                    return TYPE;
                }
            }
            int missing = scale - Math.max(behind, 0);
            if (digits == 0 || missing < 0 || digits + missing > precision) {
                return TYPE;
            }
            for (int n = 0; n < missing; n++) {
                number *= 10;
            }
            long value = i > start ? -number : number;
            return value < minimum ? BELOW_MINIMUM : value > maximum ? ABOVE_MAXIMUM : value;
        };
    }

    /** Bits of doubles of at most 15 digits, nine of them behind the separator: one division rounds once. */
    static FieldParser floating(char separator, double minimum, double maximum) {
        return (data, start, end) -> {
            int i = data[start] == '-' ? start + 1 : start;
            int digits = end - i;
            int behind = 0;
            long number = 0;
            for (int n = i; n < end; n++) {
                int digit = data[n] - '0';
                if (digit >= 0 && digit <= 9) {
                    number = number * 10 + digit;
                } else if (data[n] == separator && behind == 0) {
                    behind = end - n - 1;
                    digits--;
                } else {
                    return TYPE;
                }
            }
            if (digits == 0 || digits > MOST_DIGITS || behind >= POWERS.length) {
                return TYPE;
            }
            double value = number / POWERS[behind];
            value = i > start ? -value : value;
            return value < minimum
                    ? BELOW_MINIMUM
                    : value > maximum ? ABOVE_MAXIMUM : Double.doubleToRawLongBits(value);
        };
    }

    /** {@code true} and {@code false}. */
    static long bool(byte[] data, int start, int end) {
        int first = Bits.intAt(data, start);
        if (end - start == 4 && first == TRUE) {
            return 1;
        }
        return end - start == 5 && first == FALS && data[start + 4] == 'e' ? 0 : TYPE;
    }

    /** {@code 2026-03-01}, as days. */
    static long day(byte[] data, int start, int end) {
        boolean right = end - start == 10 && data[start + 4] == '-' && data[start + 7] == '-';
        return right ? epochDay(four(data, start), two(data, start + 5), two(data, start + 8)) : TYPE;
    }

    /** {@code 2026-03-01T12:34:56}, as microseconds. */
    static long isoTimestamp(byte[] data, int start, int end) {
        if (end - start != 19 || data[start + 10] != 'T') {
            return TYPE;
        }
        long day = day(data, start, start + 10);
        long seconds = clock(data, start + 11);
        return day == TYPE || seconds < 0 ? TYPE : (day * 86_400 + seconds) * 1_000_000;
    }

    /** {@code 01.03.2026 12:34:56.789}, as microseconds. */
    static long dottedTimestamp(byte[] data, int start, int end) {
        if (end - start != 23
                || data[start + 2] != '.'
                || data[start + 5] != '.'
                || data[start + 10] != ' '
                || data[start + 19] != '.') {
            return TYPE;
        }
        long day = epochDay(four(data, start + 6), two(data, start + 3), two(data, start));
        long seconds = clock(data, start + 11);
        int tens = two(data, start + 20);
        int last = data[start + 22] - '0';
        if (day == TYPE || seconds < 0 || tens < 0 || last < 0 || last > 9) {
            return TYPE;
        }
        return ((day * 86_400 + seconds) * 1_000 + tens * 10L + last) * 1_000;
    }

    private static long clock(byte[] data, int at) {
        int hour = two(data, at);
        int minute = two(data, at + 3);
        int second = two(data, at + 6);
        boolean right = data[at + 2] == ':' && data[at + 5] == ':' && hour >= 0 && minute >= 0 && second >= 0;
        return right && hour < 24 && minute < 60 && second < 60 ? hour * 3600L + minute * 60L + second : -1;
    }

    private static long epochDay(int year, int month, int day) {
        if (year < 0 || month < 1 || month > 12 || day < 1 || day > 31) {
            return TYPE;
        }
        if (day > 28 && day > YearMonth.of(year, month).lengthOfMonth()) {
            return TYPE;
        }
        return LocalDate.of(year, month, day).toEpochDay();
    }

    private static int four(byte[] data, int at) {
        int century = two(data, at);
        int year = two(data, at + 2);
        return century < 0 || year < 0 ? -1 : century * 100 + year;
    }

    private static int two(byte[] data, int at) {
        int tens = data[at] - '0';
        int ones = data[at + 1] - '0';
        return tens < 0 || tens > 9 || ones < 0 || ones > 9 ? -1 : tens * 10 + ones;
    }
}
