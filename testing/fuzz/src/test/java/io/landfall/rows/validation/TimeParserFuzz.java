package io.landfall.rows.validation;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DateLanguage;
import io.landfall.fuzz.Input;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fuzzes {@link TimeParser} against the JDK's strict formatter. */
public final class TimeParserFuzz {
    private static final int FIRST_YEAR = 1950;
    private static final Pattern NAMED = Pattern.compile("(\\d{1,18}) ([A-Za-z]+)(\\.?) (\\d{4})");

    private TimeParserFuzz() {}

    public static void take(byte[] bytes) {
        Input input = new Input(bytes);
        if (input.flag()) {
            day(input.oneOf("uuuu-MM-dd", "dd.MM.uuuu", "d/M/uu", "uuuuMMdd", "d MMM uuuu"), input.rest());
        } else {
            String format = input.oneOf(
                    "uuuu-MM-dd'T'HH:mm:ss",
                    "uuuu-MM-dd HH:mm:ss",
                    "dd.MM.uuuu HH:mm:ss.SSS",
                    "uuuu-MM-dd'T'HH:mm:ssXXX",
                    "uuuu-MM-dd HH:mm:ss.SSSSSSSSS",
                    "d.M.uuuu H:mm");
            timestamp(format, input.oneOf("UTC", "Europe/Moscow", "+03:00", "America/St_Johns", ""), input.rest());
        }
    }

    private static void day(String format, byte[] value) {
        TimeParser parser = TimeParser.of(
                new ColumnType.Date(format.replace('u', 'y'), DateLanguage.EN, FIRST_YEAR),
                StandardCharsets.ISO_8859_1);
        boolean parsed = parser.parseDate(value, 0, value.length);
        Optional<Long> expected = switch (format) {
            case "d MMM uuuu" -> named(text(value));
            case "d/M/uu" -> either(byJdk("d/M/uuuu", value, 1_000), shortYear(value));
            default -> byJdk(format, value, 0);
        };
        check(format, value, parsed, parser.result(), expected);
    }

    private static Optional<Long> byJdk(String format, byte[] value, int leastYear) {
        try {
            LocalDate day = LocalDate.parse(text(value), strict(format));
            return day.getYear() >= leastYear
                            && isOfFourDigits(day.getYear())
                            && !text(value).contains("+")
                    ? Optional.of(day.toEpochDay())
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<Long> either(Optional<Long> one, Optional<Long> other) {
        return one.isPresent() ? one : other;
    }

    /** The JDK takes two digits for those of 2000 to 2099. */
    private static Optional<Long> shortYear(byte[] value) {
        try {
            LocalDate day = LocalDate.parse(text(value), strict("d/M/uu"));
            int century = day.getYear() >= FIRST_YEAR + 100 ? 100 : 0;
            LocalDate right = LocalDate.of(day.getYear() - century, day.getMonth(), day.getDayOfMonth());
            return Optional.of(right.toEpochDay());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<Long> named(String text) {
        Matcher parts = NAMED.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = parts.group(2).toLowerCase(Locale.ROOT);
        boolean dot = !parts.group(3).isEmpty();
        for (Month month : Month.values()) {
            String full = month.name().toLowerCase(Locale.ROOT);
            boolean isShort = name.equals(full.substring(0, 3)) || (name.equals("sept") && month == Month.SEPTEMBER);
            long day = Long.parseLong(parts.group(1));
            int year = Integer.parseInt(parts.group(4));
            if ((isShort || (name.equals(full) && !dot))
                    && day > 0
                    && day <= YearMonth.of(year, month).lengthOfMonth()) {
                return Optional.of(LocalDate.of(year, month, (int) day).toEpochDay());
            }
        }
        return Optional.empty();
    }

    private static void timestamp(String format, String zone, byte[] value) {
        TimeParser parser =
                TimeParser.of(new ColumnType.Timestamp(format.replace('u', 'y'), zone), StandardCharsets.ISO_8859_1);
        boolean right = parser.parseTimestamp(value, 0, value.length);
        Optional<Long> expected;
        try {
            ZonedDateTime parsed = format.endsWith("X")
                    ? ZonedDateTime.parse(text(value), strict(format))
                    : LocalDateTime.parse(text(value), strict(format)).atZone(ZoneId.of(zone.isEmpty() ? "UTC" : zone));
            Instant instant = parsed.toInstant();
            BigInteger micros = BigInteger.valueOf(instant.getEpochSecond())
                    .multiply(BigInteger.valueOf(1_000_000))
                    .add(BigInteger.valueOf(instant.getNano() / 1_000));
            boolean signed = text(value).indexOf('+') == 0
                    || (!format.endsWith("X") && text(value).contains("+"));
            expected = isOfFourDigits(parsed.getYear()) && !signed
                    ? Optional.of(micros.longValueExact())
                    : Optional.empty();
        } catch (DateTimeException e) {
            expected = Optional.empty();
        }
        check(format + " " + zone, value, right, parser.result(), expected);
    }

    private static boolean isOfFourDigits(int year) {
        return year >= 0 && year <= 9_999;
    }

    private static void check(String format, byte[] value, boolean parsed, long result, Optional<Long> expected) {
        if (parsed != expected.isPresent() || (parsed && result != expected.get())) {
            throw new AssertionError(
                    "'" + text(value) + "' by " + format + ": " + parsed + " " + result + ", expected " + expected);
        }
    }

    private static DateTimeFormatter strict(String format) {
        return DateTimeFormatter.ofPattern(format, Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.ISO_8859_1);
    }
}
