package io.landfall.rows.validation.value;

import io.landfall.format.text.EightBytes;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Parses dates, times of day and local timestamps in fixed-width formats directly from bytes: a four-digit year,
 * two-digit month, day, hour, minute and second, an optional fraction, and fixed separators.
 */
public final class FixedWidthTimeParser {
    private static final int NONE = -1;
    private static final int MICRO_DIGITS = 6;
    private static final int ISO_DAY_BYTES = 10;

    /** HH:mm:ss. */
    private static final String CLOCK = "HH:mm:ss";

    private static final long CLOCK_SIGNS = 0x00003A00003A0000L;
    private static final long CLOCK_SIGN_BYTES = 0x0000FF0000FF0000L;

    private final String signs;
    private final int year;
    private final int month;
    private final int day;
    private final int hour;
    private final int minute;
    private final int second;
    private final int fraction;
    private final int fractionDigits;

    /** Offset of a time written as HH:mm:ss. */
    private final int clock;

    /** Whether the first ten bytes are an ISO 8601 date. */
    private final boolean isoDay;

    /** Offsets of the other separators, and the separators. */
    private final int[] otherPlaces;

    /** The bytes of the last parsed date. */
    private long lastFront;

    private int lastBack;
    private long lastDay = Long.MIN_VALUE;
    private long micros;

    private FixedWidthTimeParser(Layout layout) {
        this.signs = layout.signs.toString();
        this.year = layout.places[0];
        this.month = layout.places[1];
        this.day = layout.places[2];
        this.hour = layout.places[3];
        this.minute = layout.places[4];
        this.second = layout.places[5];
        this.fraction = layout.places[6];
        this.fractionDigits = layout.fractionDigits;
        this.clock = layout.pattern.indexOf(CLOCK) >= 0 && minute == hour + 3 && second == hour + 6 ? hour : NONE;
        this.isoDay = year == 0 && month == 5 && day == 8 && signs.startsWith("0000-00-00");
        this.otherPlaces = IntStream.range(isoDay ? ISO_DAY_BYTES : 0, signs.length())
                .filter(i -> signs.charAt(i) != '0' && !(clock != NONE && i > clock && i < clock + CLOCK.length()))
                .toArray();
    }

    /** Finds the offset of each part from left to right. */
    private static final class Layout {
        private final String pattern;
        private final StringBuilder signs = new StringBuilder();
        private final int[] places = {NONE, NONE, NONE, NONE, NONE, NONE, NONE};
        private int fractionDigits;

        Layout(String pattern) {
            this.pattern = pattern;
        }

        boolean find() {
            int i = 0;
            while (i < pattern.length()) {
                char c = pattern.charAt(i);
                int end = i + 1;
                if (c == '\'') {
                    end = pattern.indexOf('\'', i + 1) + 1;
                    if (end <= i + 2) {
                        return false;
                    }
                    signs.append(pattern, i + 1, end - 1);
                } else if (Character.isLetter(c)) {
                    while (end < pattern.length() && pattern.charAt(end) == c) {
                        end++;
                    }
                    if (!part(c, end - i)) {
                        return false;
                    }
                } else if (c >= 0x80 || "[]{}#".indexOf(c) >= 0 || Character.isDigit(c)) {
                    return false;
                } else {
                    signs.append(c);
                }
                i = end;
            }
            boolean clockIsWhole = (places[4] == NONE || places[3] != NONE)
                    && (places[5] == NONE || places[4] != NONE)
                    && (places[6] == NONE || places[5] != NONE);
            boolean isDated = places[0] != NONE && places[1] != NONE && places[2] != NONE;
            boolean isClock = places[0] == NONE && places[1] == NONE && places[2] == NONE && places[3] != NONE;
            return (isDated || isClock) && clockIsWhole;
        }

        private boolean part(char letter, int length) {
            int index = letter == 'u' ? 0 : "yMdHmsS".indexOf(letter);
            boolean right = index >= 0 && places[index] == NONE;
            if (!right || (index == 6 ? length > 9 : length != (index == 0 ? 4 : 2))) {
                return false;
            }
            places[index] = signs.length();
            fractionDigits = index == 6 ? length : fractionDigits;
            signs.append("0".repeat(length));
            return true;
        }
    }

    /**
     * Creates a parser for a pattern of {@link java.time.format.DateTimeFormatter}, if all its parts have a fixed
     * width.
     */
    public static Optional<FixedWidthTimeParser> of(String pattern) {
        Layout layout = new Layout(pattern);
        return layout.find() ? Optional.of(new FixedWidthTimeParser(layout)) : Optional.empty();
    }

    /** Whether values are dates without a time. */
    public boolean isOfDays() {
        return hour == NONE;
    }

    /** Result of the last successful {@link #parse}: microseconds since 1970-01-01T00:00. */
    public long micros() {
        return micros;
    }

    /**
     * Parses a date to days since 1970-01-01. Returns {@link Long#MIN_VALUE} if the bytes are not a date in this
     * format.
     */
    public long parseDate(byte[] bytes, int start, int length) {
        return length == signs.length() && hasOtherSigns(bytes, start)
                ? (isoDay ? isoDay(bytes, start) : day(bytes, start))
                : Long.MIN_VALUE;
    }

    /** Parses a timestamp. Returns false if the bytes are not a timestamp in this format. */
    public boolean parse(byte[] bytes, int start, int length) {
        if (length != signs.length()) {
            return false;
        }
        long days = isoDay ? isoDay(bytes, start) : year == NONE ? 0 : day(bytes, start);
        long seconds = clock != NONE
                ? clock(EightBytes.at(bytes, start + clock))
                : part(bytes, start, hour, 23) * 3_600L
                        + part(bytes, start, minute, 59) * 60L
                        + part(bytes, start, second, 59);
        if (days == Long.MIN_VALUE || seconds < 0 || !hasOtherSigns(bytes, start)) {
            return false;
        }
        int behind = fraction == NONE ? 0 : fraction(bytes, start + fraction);
        micros = (days * 86_400 + seconds) * 1_000_000 + behind;
        return behind >= 0;
    }

    private boolean hasOtherSigns(byte[] bytes, int start) {
        for (int place : otherPlaces) {
            if (bytes[start + place] != signs.charAt(place)) {
                return false;
            }
        }
        return true;
    }

    /** Caches the last date, because consecutive rows often have the same one. */
    private long isoDay(byte[] bytes, int start) {
        long front = EightBytes.at(bytes, start);
        int back = (bytes[start + 8] << Byte.SIZE) | (bytes[start + 9] & 0xFF);
        if (front == lastFront && back == lastBack) {
            return lastDay;
        }
        lastFront = front;
        lastBack = back;
        lastDay = bytes[start + 4] == '-' && bytes[start + 7] == '-' ? day(bytes, start) : Long.MIN_VALUE;
        return lastDay;
    }

    private long day(byte[] bytes, int start) {
        int century = two(bytes, start + year);
        int rest = two(bytes, start + year + 2);
        int months = two(bytes, start + month);
        int days = two(bytes, start + day);
        if (century < 0 || rest < 0 || months < 1 || months > 12 || days < 1) {
            return Long.MIN_VALUE;
        }
        int fullYear = century * 100 + rest;
        if (days > 28 && days > java.time.YearMonth.of(fullYear, months).lengthOfMonth()) {
            return Long.MIN_VALUE;
        }
        return epochDay(fullYear, months, days);
    }

    /** Days from 1970-01-01 in the proleptic Gregorian calendar, counting years from March. */
    private static long epochDay(int year, int month, int day) {
        int fromMarch = (month + 9) % 12;
        int y = month <= 2 ? year - 1 : year;
        int era = Math.floorDiv(y, 400);
        int yearOfEra = y - era * 400;
        int dayOfYear = (153 * fromMarch + 2) / 5 + day - 1;
        int dayOfEra = yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear;
        return era * 146_097L + dayOfEra - 719_468;
    }

    /** Parses HH:mm:ss to seconds. Returns a negative number if it is invalid. */
    private static long clock(long word) {
        long digits = word & (0x0F * EightBytes.ONES) & ~CLOCK_SIGN_BYTES;
        long high = word & 0xF0F0F0F0F0F0F0F0L & ~CLOCK_SIGN_BYTES;
        boolean right = (word & CLOCK_SIGN_BYTES) == CLOCK_SIGNS
                && high == ((0x30 * EightBytes.ONES) & ~CLOCK_SIGN_BYTES)
                && ((digits + 0x06 * EightBytes.ONES) & (0x10 * EightBytes.ONES) & ~CLOCK_SIGN_BYTES) == 0;
        int hours = (int) (digits & 0xF) * 10 + (int) (digits >>> 8 & 0xF);
        int minutes = (int) (digits >>> 24 & 0xF) * 10 + (int) (digits >>> 32 & 0xF);
        int seconds = (int) (digits >>> 48 & 0xF) * 10 + (int) (digits >>> 56 & 0xF);
        return right && hours < 24 && minutes < 60 && seconds < 60 ? hours * 3_600L + minutes * 60L + seconds : -1;
    }

    /** Parses a two-digit part. Returns 0 if the format lacks it, and a large negative number if it is invalid. */
    private static int part(byte[] bytes, int start, int place, int most) {
        if (place == NONE) {
            return 0;
        }
        int value = two(bytes, start + place);
        return value < 0 || value > most ? -100_000 : value;
    }

    /** Parses a fraction to microseconds and truncates further digits. Returns a negative number if it is invalid. */
    private int fraction(byte[] bytes, int at) {
        int value = 0;
        for (int i = 0; i < fractionDigits; i++) {
            int digit = bytes[at + i] - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            value = i < MICRO_DIGITS ? value * 10 + digit : value;
        }
        for (int i = fractionDigits; i < MICRO_DIGITS; i++) {
            value *= 10;
        }
        return value;
    }

    private static int two(byte[] bytes, int at) {
        int tens = bytes[at] - '0';
        int ones = bytes[at + 1] - '0';
        return tens < 0 || tens > 9 || ones < 0 || ones > 9 ? -1 : tens * 10 + ones;
    }
}
