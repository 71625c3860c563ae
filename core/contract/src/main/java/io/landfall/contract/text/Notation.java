package io.landfall.contract.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes numbers, days and times as the readers of a language do. Nothing is rounded but the noise of a double. */
public final class Notation {
    private static final Notation ENGLISH = new Notation("en", ',', '.', "uuuu-MM-dd");
    private static final Notation RUSSIAN = new Notation("ru", '\u00A0', ',', "dd.MM.uuuu");
    private static final Pattern NUMBER = Pattern.compile("(-?)(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");
    private static final Pattern MONTH = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])");
    private static final Pattern DAY =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d[-+:.\\d]*)(Z| \\S+)?)?");
    private static final MathContext DOUBLE_DIGITS = new MathContext(15);

    private final char thousands;
    private final char decimal;
    private final DateTimeFormatter days;
    private final DateTimeFormatter months;

    private Notation(String language, char thousands, char decimal, String dayFormat) {
        this.thousands = thousands;
        this.decimal = decimal;
        this.days = DateTimeFormatter.ofPattern(dayFormat, Locale.ROOT);
        this.months = DateTimeFormatter.ofPattern("LLLL uuuu", Locale.forLanguageTag(language));
    }

    /** The notation of a language, by its tag; English for an unknown one. */
    public static Notation in(String language) {
        return language.equals("ru") ? RUSSIAN : ENGLISH;
    }

    /** A count, with separators. */
    public String number(long number) {
        return grouped(Long.toString(number));
    }

    /** A number with separators and all its decimals. */
    public String number(BigDecimal number) {
        return grouped(number.toPlainString());
    }

    /** A number with separators and at most 15 digits. */
    public String number(double number) {
        return Double.isFinite(number)
                ? number(new BigDecimal(number, DOUBLE_DIGITS).stripTrailingZeros())
                : Double.toString(number);
    }

    /** Such as {@code 2026-01-31} or {@code 31.01.2026}. */
    public String day(LocalDate day) {
        return days.format(day);
    }

    /** Such as {@code January 2026}. */
    public String month(YearMonth month) {
        return months.format(month);
    }

    /**
     * A plain number, or a month, day or time in ISO 8601. Any other text stays as it is, and so does an integer of four digits,
     * which may be a year.
     */
    public String value(String stored) {
        Matcher time = DAY.matcher(stored);
        if (time.matches()) {
            String clock = time.group(2) == null
                    ? ""
                    : " " + time.group(2).replace('.', decimal)
                            + Objects.toString(time.group(3), "").replaceFirst("^Z", " UTC");
            try {
                return day(LocalDate.parse(time.group(1))) + clock;
            } catch (DateTimeParseException e) {
                return stored; // it only looks like a day
            }
        }
        if (MONTH.matcher(stored).matches()) {
            return month(YearMonth.parse(stored));
        }
        return stored.matches("\\d{4}") ? stored : grouped(stored);
    }

    private String grouped(String plain) {
        Matcher number = NUMBER.matcher(plain);
        if (!number.matches()) {
            return plain;
        }
        StringBuilder text = new StringBuilder(plain.replace('.', decimal));
        for (int at = number.end(2) - 3; at > number.start(2); at -= 3) {
            text.insert(at, thousands);
        }
        return text.toString();
    }
}
