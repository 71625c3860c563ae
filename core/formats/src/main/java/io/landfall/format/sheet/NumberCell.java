package io.landfall.format.sheet;

import io.landfall.format.record.CellType;
import io.landfall.format.record.ShortestDecimal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Turns a stored number into the value of its cell: the 15 digits that Excel shows, or a date. A usual number stays the slice
 * of bytes that it is, and no usual value makes an object.
 */
final class NumberCell {

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final Pattern NUMBER = Pattern.compile("[+-]?([0-9]++\\.?[0-9]*+|\\.[0-9]++)([eE][+-]?[0-9]{1,4})?");
    private static final int SHOWN_DIGITS = 15;
    private static final int LONG_DIGITS = 18;
    private static final long[] POWERS =
            LongStream.iterate(1, power -> power * 10).limit(LONG_DIGITS + 1).toArray();
    private static final long DAY = 86_400_000;
    private static final long FIRST_DAY = LocalDate.of(1899, 12, 31).toEpochDay();
    private static final long FIRST_DAY_1904 = LocalDate.of(1904, 1, 1).toEpochDay();

    /** Excel counts a 29 February 1900, which did not exist. */
    private static final int NO_DAY = 60;

    /** Rounding changes a number by less than this share. Long before the last day, that is half a millisecond. */
    private static final double MAX_ROUNDING = 1e-14;

    /** 31 December 9999. */
    private static final double LAST_DAY = 2_958_465.999_999_99;

    /** The last value is {@link #length} bytes from {@link #start} on. */
    byte[] text = new byte[0];

    int start;
    int length;

    private final byte[] own = new byte[32];
    private long mantissa;
    private int scale;
    private boolean isAsShown;

    /** The number that a workbook stores for a day. */
    static long serial(LocalDate day, boolean from1904) {
        long days = day.toEpochDay() - (from1904 ? FIRST_DAY_1904 : FIRST_DAY);
        return from1904 || days < NO_DAY ? days : days + 1;
    }

    CellType read(byte[] source, int offset, int count, NumberStyle style, boolean from1904) {
        text = source;
        start = offset;
        length = count;
        boolean isPlain = count > 0 && scan();
        if (isPlain && style.type().isTime() && text[start] != '-') {
            double millis = mantissa / (double) POWERS[scale] * DAY;
            // Rounding to the shown digits matters only halfway between two milliseconds.
            if (Math.abs(millis - Math.rint(millis)) + millis * MAX_ROUNDING < 0.5) {
                return time(Math.round(millis), style.type(), from1904);
            }
        }
        boolean isUsual = isPlain && (isAsShown || round(text[start] == '-'));
        if (!isUsual && !normalise()) {
            return CellType.TEXT;
        }
        if (style.type().isTime()) {
            double days = Double.parseDouble(string());
            return days < 0 || days > LAST_DAY ? CellType.NUMBER : time(Math.round(days * DAY), style.type(), from1904);
        }
        if (style.type() == CellType.CODE) {
            if (!DIGITS.matcher(string()).matches()) {
                return CellType.NUMBER;
            }
            set(style.codeOf(string()));
        }
        return style.type();
    }

    /** Handles up to 18 digits with a sign and a point. */
    private boolean scan() {
        int end = start + length;
        int first = text[start] == '-' ? start + 1 : start;
        int point = -1;
        long digits = 0;
        for (int i = first; i < end; i++) {
            int digit = text[i] - '0';
            if (digit >= 0 && digit <= 9) {
                digits = digits * 10 + digit;
            } else if (text[i] == '.' && point < 0 && i > first && i + 1 < end) {
                point = i;
            } else {
                return false;
            }
        }
        int count = end - first - (point < 0 ? 0 : 1);
        mantissa = digits;
        scale = point < 0 ? 0 : end - point - 1;
        isAsShown = point < 0 || (count <= SHOWN_DIGITS && text[end - 1] != '0');
        return count > 0 && count <= LONG_DIGITS;
    }

    private boolean round(boolean negative) {
        int excess = 0;
        while (mantissa >= POWERS[SHOWN_DIGITS + excess]) {
            excess++;
        }
        long unit = POWERS[excess];
        long half = mantissa - mantissa % unit + unit / 2;
        double beyondHalf = excess == 0 ? -1 : (double) (mantissa - half);
        // Near a half it matters that the binary number differs from its text.
        boolean isNear = excess > 0 && Math.abs(beyondHalf) <= mantissa * 0x1.01p-53;
        if (excess > scale || (isNear && mantissa + unit >= 1L << 53)) {
            return false;
        }
        if (isNear) {
            beyondHalf = Math.fma(mantissa / (double) POWERS[scale], (double) POWERS[scale], (double) -half);
        }
        mantissa = mantissa / unit + (beyondHalf >= 0 ? 1 : 0);
        scale -= excess;
        while (scale > 0 && mantissa % 10 == 0) {
            mantissa /= 10;
            scale--;
        }
        start = own.length;
        long rest = mantissa;
        for (int place = 0; rest > 0 || place <= scale; place++) {
            if (place == scale && scale > 0) {
                own[--start] = '.';
            }
            own[--start] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        if (negative && mantissa > 0) {
            own[--start] = '-';
        }
        text = own;
        length = own.length - start;
        return true;
    }

    /** Handles every notation. Digits before the point are all kept: they may be a code. */
    private boolean normalise() {
        String written = string().strip();
        if (!NUMBER.matcher(written).matches()) {
            set(written.isEmpty() ? string() : written);
            return false;
        }
        double value = Double.parseDouble(written);
        set(
                WHOLE.matcher(written).matches()
                        ? written
                        : ShortestDecimal.of(
                                Math.abs(value) < 1e15
                                        ? new BigDecimal(value)
                                                .round(new MathContext(SHOWN_DIGITS))
                                                .doubleValue()
                                        : value));
        return Double.isFinite(value);
    }

    private CellType time(long millis, CellType shown, boolean from1904) {
        text = own;
        start = 0;
        length = 0;
        if (shown == CellType.DURATION || (shown == CellType.TIME && millis < DAY)) {
            clock(millis, shown == CellType.DURATION);
            return shown;
        }
        long days = millis / DAY;
        LocalDate day =
                LocalDate.ofEpochDay(from1904 ? FIRST_DAY_1904 + days : FIRST_DAY + days - (days > NO_DAY ? 1 : 0));
        if (from1904 ? day.getYear() > 9_999 : days == NO_DAY) {
            set(from1904 ? day.toString() : "1900-02-29");
            return CellType.TEXT;
        }
        append(day.getYear(), 4);
        append('-', day.getMonthValue(), 2);
        append('-', day.getDayOfMonth(), 2);
        if (millis % DAY == 0) {
            return CellType.DATE;
        }
        own[length++] = 'T';
        clock(millis % DAY, false);
        return CellType.TIMESTAMP;
    }

    private void clock(long millis, boolean isDuration) {
        int hours = (int) (millis / 3_600_000);
        int rest = (int) (millis % 3_600_000);
        append(hours, isDuration ? String.valueOf(hours).length() : 2);
        append(':', rest / 60_000, 2);
        append(':', rest / 1_000 % 60, 2);
        if (rest % 1_000 != 0) {
            append('.', rest % 1_000, 3);
            while (!isDuration && own[length - 1] == '0') {
                length--;
            }
        }
    }

    private void append(char sign, int number, int width) {
        own[length++] = (byte) sign;
        append(number, width);
    }

    private void append(int number, int width) {
        int rest = number;
        for (int i = width - 1; i >= 0; i--) {
            own[length + i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        length += width;
    }

    private String string() {
        return new String(text, start, length, StandardCharsets.UTF_8);
    }

    private void set(String value) {
        text = value.getBytes(StandardCharsets.UTF_8);
        start = 0;
        length = text.length;
    }
}
