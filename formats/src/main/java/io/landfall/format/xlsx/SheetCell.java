package io.landfall.format.xlsx;

import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.ShortestDecimal;
import io.landfall.format.xlsx.CellFormats.Shown;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/**
 * A non-empty cell.
 *
 * @param column number of its column, from 0
 * @param type the {@code t} of its element; {@code s}, {@code str} and {@code inlineStr} are all given as {@code str}
 * @param value its text, or its number as stored
 * @param shown how a number is shown
 */
record SheetCell(int column, String type, String value, Shown shown) {
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern NUMBER = Pattern.compile("[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]{1,4})?");
    private static final int CERTAIN_DIGITS = 15;
    private static final MathContext SHOWN_DIGITS = new MathContext(CERTAIN_DIGITS);
    private static final double MIN_WITH_MORE_DIGITS = 1e15;
    private static final double MILLIS_OF_DAY = 86_400_000.0;
    private static final LocalDate FIRST_DAY = LocalDate.of(1899, 12, 31);
    private static final LocalDate FIRST_DAY_1904 = LocalDate.of(1904, 1, 1);

    /** Excel counts a 29 February 1900, which did not exist. */
    private static final int NO_DAY = 60;

    /** 31 December 9999. */
    private static final double LAST_DAY = 2_958_465.999_999_99;

    /** Adds the value to a record. */
    void addTo(RecordBuilder record, boolean from1904) {
        switch (type) {
            case "b" -> record.bool(value.strip().equals("1") || value.strip().equals("true"));
            case "n" -> number(record, from1904);
            case "d" -> date(record);
            default -> record.text(value); // texts, and errors such as #DIV/0!
        }
    }

    /** The text of a header cell. */
    String text() {
        return type.equals("n") ? exact() : value;
    }

    private String exact() {
        String text = value.strip();
        if (isShort(text)) {
            return text;
        }
        if (WHOLE.matcher(text).matches()) {
            return text;
        }
        return NUMBER.matcher(text).matches() ? ShortestDecimal.of(withoutNoise(Double.parseDouble(text))) : text;
    }

    /** Rounds to the 15 significant digits that Excel shows. Digits before the point are all kept: they may be a code. */
    private static double withoutNoise(double number) {
        return Math.abs(number) < MIN_WITH_MORE_DIGITS
                ? new BigDecimal(number).round(SHOWN_DIGITS).doubleValue()
                : number;
    }

    /** Whether a number is short enough to contain no rounding noise, which is true of nearly all. */
    private static boolean isShort(String text) {
        int digits = 0;
        int point = -1;
        for (int i = text.startsWith("-") ? 1 : 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '.' && point < 0 && digits > 0) {
                point = i;
            } else if (c >= '0' && c <= '9') {
                digits++;
            } else {
                return false;
            }
        }
        return digits > 0 && digits <= CERTAIN_DIGITS && (point < 0 || !text.endsWith("0")) && !text.endsWith(".");
    }

    private void number(RecordBuilder record, boolean from1904) {
        String text = exact();
        boolean isNumber = !text.isEmpty() && Character.isDigit(text.charAt(text.length() - 1));
        if (!isNumber) {
            record.text(text); // not a number: validation rejects it
            return;
        }
        double days = shown == Shown.NUMBER ? -1 : Double.parseDouble(text);
        if (days < 0 || days > LAST_DAY) {
            record.number(text);
            return;
        }
        long millis = Math.round(days * MILLIS_OF_DAY); // smaller fractions are rounding noise
        switch (shown) {
            case DATE -> day(record, millis, from1904);
            case TIME -> {
                if (days < 1 && millis < MILLIS_OF_DAY) {
                    record.time(LocalTime.ofNanoOfDay(millis * 1_000_000));
                } else {
                    day(record, millis, from1904);
                }
            }
            case DURATION -> record.text(duration(millis));
            case NUMBER -> record.number(text);
        }
    }

    private static void day(RecordBuilder record, long millis, boolean from1904) {
        long days = Math.floorDiv(millis, (long) MILLIS_OF_DAY);
        long rest = Math.floorMod(millis, (long) MILLIS_OF_DAY);
        if (days == NO_DAY && !from1904) {
            record.text("1900-02-29");
            return;
        }
        LocalDate day = from1904 ? FIRST_DAY_1904.plusDays(days) : FIRST_DAY.plusDays(days > NO_DAY ? days - 1 : days);
        if (rest == 0) {
            record.day(day);
        } else {
            record.timestamp(day.atTime(LocalTime.ofNanoOfDay(rest * 1_000_000)), false);
        }
    }

    private static String duration(long millis) {
        String fraction = millis % 1_000 == 0
                ? ""
                : "." + String.valueOf(1_000 + millis % 1_000).substring(1);
        long seconds = millis / 1_000;
        return seconds / 3_600 + ":" + two(seconds / 60 % 60) + ":" + two(seconds % 60) + fraction;
    }

    private static String two(long number) {
        return number < 10 ? "0" + number : Long.toString(number);
    }

    private void date(RecordBuilder record) {
        String text = value.strip();
        try {
            if (text.length() == 10) {
                record.day(LocalDate.parse(text));
            } else {
                boolean utc = text.endsWith("Z");
                record.timestamp(LocalDateTime.parse(utc ? text.substring(0, text.length() - 1) : text), utc);
            }
        } catch (DateTimeParseException e) {
            record.text(text); // not a date: validation rejects it
        }
    }
}
