package io.landfall.engine.draft;

import io.landfall.contract.dataset.CsvDialect;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the values of one column have in common. Reads every value once, and keeps a limited number of them. */
final class ColumnProfile {
    /** Words that mean a missing value in a column of numbers or dates. */
    static final List<String> NULL_WORDS = List.of(
            "NA", "N/A", "n/a", "na", "NULL", "null", "None", "NaN", "nan", "-", "--", "---", "?", "н/д", "Н/Д");

    /** A longer list of values is no list of choices. */
    static final int MOST_CHOICES = 12;

    /** Longer integers do not fit into 64 bits. */
    private static final int MOST_DIGITS = 18;

    private static final int LONGEST_CHOICE = 40;
    private static final int MOST_KEYS = 100_000;

    /** Texts that are tried as dates before the column counts as one without dates. */
    private static final int TRIED = 200;

    private final byte decimal;
    private final byte[] thousands;
    private final TimePatterns times = new TimePatterns();
    private final TimePatterns clock = new TimePatterns();
    private final Map<String, Long> words = new HashMap<>();
    private final Set<Long> keys = new HashSet<>();
    private boolean unique = true;
    private long missing;
    private long values;
    private long integers;
    private long fractions;
    private long codes;
    private long dated;
    private long clocks;
    private long tried;
    private double least = Double.POSITIVE_INFINITY;
    private double most = Double.NEGATIVE_INFINITY;

    /** A column without values so far. */
    ColumnProfile(CsvDialect dialect) {
        this.decimal = (byte) dialect.decimalSeparator();
        char separator = dialect.thousandsSeparator();
        this.thousands = separator == CsvDialect.NONE
                ? new byte[0]
                : String.valueOf(separator).getBytes(StandardCharsets.UTF_8);
    }

    void addMissing() {
        missing++;
    }

    /** Adds a value in UTF-8. */
    void add(byte[] bytes, int start, int length) {
        values++;
        if (unique) {
            unique = keys.size() < MOST_KEYS && keys.add(hash(bytes, start, length));
            if (!unique) {
                keys.clear();
            }
        }
        if (!addNumber(bytes, start, length)) {
            addText(bytes, start, length);
        } else if (length == 8) {
            dated += times.add(new String(bytes, start, length, StandardCharsets.UTF_8)) ? 1 : 0;
        }
    }

    private static long hash(byte[] bytes, int start, int length) {
        long hash = 0xCBF29CE484222325L;
        for (int i = start; i < start + length; i++) {
            hash = (hash ^ bytes[i]) * 0x100000001B3L;
        }
        return hash;
    }

    private void addText(byte[] bytes, int start, int length) {
        boolean mayBeTime = dated + clocks > 0 || tried < TRIED;
        boolean mayBeChoice = length <= LONGEST_CHOICE && words.size() <= MOST_CHOICES;
        if (!mayBeTime && !mayBeChoice) {
            return;
        }
        String text = new String(bytes, start, length, StandardCharsets.UTF_8);
        if (mayBeTime) {
            tried++;
            if (times.add(text)) {
                dated++;
                return;
            }
            if (clock.addTimeOfDay(text)) {
                clocks++;
                return;
            }
        }
        if (mayBeChoice || words.containsKey(text)) {
            words.merge(text, 1L, Long::sum);
        }
    }

    /** Counts the value if it is a number, with digits and separators only. */
    private boolean addNumber(byte[] bytes, int start, int length) {
        int end = start + length;
        int at = start < end && (bytes[start] == '-' || bytes[start] == '+') ? start + 1 : start;
        int first = at;
        long number = 0;
        int digits = 0;
        int point = -1;
        for (; at < end; at++) {
            byte each = bytes[at];
            if (each >= '0' && each <= '9') {
                digits++;
                number = digits <= MOST_DIGITS ? number * 10 + each - '0' : number;
            } else if (each == decimal && point < 0) {
                point = digits;
            } else if (!isOfThousandsSeparator(each) || point >= 0 || digits == 0) {
                return digits > 0 && isExponent(bytes, at, end);
            }
        }
        if (digits == 0) {
            return false;
        }
        boolean isCode = point < 0 && ((digits > 1 && bytes[first] == '0') || digits > MOST_DIGITS);
        codes += isCode ? 1 : 0;
        integers += point < 0 ? 1 : 0;
        fractions += point < 0 ? 0 : 1;
        if (digits <= MOST_DIGITS) {
            double value = point < 0 ? number : number / Math.pow(10, digits - point);
            double signed = bytes[start] == '-' ? -value : value;
            least = Math.min(least, signed);
            most = Math.max(most, signed);
        }
        return true;
    }

    /** A separator such as the no-break space has several bytes. */
    private boolean isOfThousandsSeparator(byte each) {
        for (byte part : thousands) {
            if (part == each) {
                return true;
            }
        }
        return false;
    }

    private boolean isExponent(byte[] bytes, int start, int end) {
        int at = start + 1;
        if ((bytes[start] != 'e' && bytes[start] != 'E') || at == end) {
            return false;
        }
        at += bytes[at] == '-' || bytes[at] == '+' ? 1 : 0;
        int digits = at;
        while (at < end && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        boolean number = at == end && at > digits;
        fractions += number ? 1 : 0;
        return number;
    }

    long missing() {
        return missing;
    }

    long values() {
        return values;
    }

    long integers() {
        return integers;
    }

    /** Numbers with a decimal separator or an exponent. */
    long fractions() {
        return fractions;
    }

    /** Integers with leading zeros or more digits than 64 bits hold: codes, not amounts. */
    long codes() {
        return codes;
    }

    /** Values that are a date or a timestamp. */
    long dated() {
        return dated;
    }

    /** Values that are a time of day without a date. */
    long timesOfDay() {
        return clocks;
    }

    TimePatterns clock() {
        return clock;
    }

    /** The patterns of dates and timestamps. */
    TimePatterns times() {
        return times;
    }

    /** The first distinct texts that are neither numbers nor dates, with how often they occur. */
    Map<String, Long> words() {
        return words;
    }

    /** Whether all values are different, as far as that was checked. */
    boolean isUnique() {
        return unique && values > 1;
    }

    double least() {
        return least;
    }

    double most() {
        return most;
    }
}
