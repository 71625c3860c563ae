package io.landfall.contract.dataset;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats dates and timestamps by a declared pattern of {@link DateTimeFormatter}. It is strict and gives
 * the same results in every JDK. Unlike the JDK, {@code y} is the proleptic year, and years have exactly four digits,
 * or two if the pattern says so.
 */
public final class TimeFormat {
    /** Pattern letters with their padding, and quoted literals. */
    private static final Pattern RUN_OR_QUOTED = Pattern.compile("p*([A-Za-oq-z])\\1*+|'(?:[^']++|'')*+'");

    private static final Pattern SHORT_YEAR = Pattern.compile("yy|uu");
    private static final Pattern NAME = Pattern.compile("[ML]{3,4}|E{1,4}|[ce]{3,4}");

    /** Three-digit years are rejected where two-digit years are permitted. */
    private static final int LEAST_OF_FOUR_DIGITS = 1_000;

    /** Microseconds in the units of formats that count from 1970. */
    private static final Map<String, Long> EPOCHS = Map.of("epoch-seconds", 1_000_000L, "epoch-millis", 1_000L);

    private static final long YEAR_10000_MICROS = 253_402_300_800_000_000L;

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}(\\.\\d{1,9})?");

    private static final Pattern OTHER_THAN_MONTHLY = Pattern.compile("[A-Za-z&&[^yuML]]+");
    private static final Pattern HOUR = Pattern.compile("[HhKk]+");
    private static final Pattern MONTH = Pattern.compile("[ML]+");
    private static final Pattern OTHER_THAN_CLOCK = Pattern.compile("[A-Za-z&&[^HhKkmsSa]]+");

    private final DateTimeFormatter formatter;
    private final long epoch;
    private final int leastYear;
    private final ZoneId zone;

    private TimeFormat(String pattern, String zone, DateLanguage language, int firstYear) {
        this.epoch = EPOCHS.getOrDefault(pattern, 0L);
        this.formatter = epoch > 0 ? DateTimeFormatter.ISO_INSTANT : new Builder(pattern, language, firstYear).build();
        this.leastYear = hasShortYear(pattern) ? LEAST_OF_FOUR_DIGITS : 0;
        this.zone = zone.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zone);
    }

    /**
     * The format of a date column, the first if there are several.
     *
     * @throws IllegalArgumentException if the pattern is invalid
     */
    public static TimeFormat of(ColumnType.Date column) {
        ColumnType.Date date = column.alternatives().get(0);
        return new TimeFormat(date.format(), "", date.language(), date.firstYear());
    }

    /**
     * The format of a timestamp column, the first if there are several.
     *
     * @throws IllegalArgumentException if the pattern is invalid
     */
    public static TimeFormat of(ColumnType.Timestamp column) {
        ColumnType.Timestamp timestamp = column.alternatives().get(0);
        return new TimeFormat(timestamp.format(), timestamp.zone(), timestamp.language(), timestamp.firstYear());
    }

    /** Whether a format counts from 1970. */
    static boolean isEpoch(String pattern) {
        return EPOCHS.containsKey(pattern);
    }

    /** Whether a pattern has years, or years and months, and nothing else: it means their first day. */
    static boolean isMonthly(String pattern) {
        return !has(pattern, OTHER_THAN_MONTHLY);
    }

    /** Whether a pattern has hours, minutes and seconds at most: it means a time on 1970-01-01. */
    static boolean isClock(String pattern) {
        return !isEpoch(pattern) && !has(pattern, OTHER_THAN_CLOCK);
    }

    /** Whether a pattern has a year of two digits. */
    static boolean hasShortYear(String pattern) {
        return has(pattern, SHORT_YEAR);
    }

    /** Whether a pattern has the name of a month or day. */
    static boolean hasName(String pattern) {
        return has(pattern, NAME);
    }

    private static boolean has(String pattern, Pattern wanted) {
        return RUN_OR_QUOTED
                .matcher(pattern)
                .results()
                .anyMatch(run -> wanted.matcher(run.group()).matches());
    }

    /** Parses a text without further checks. */
    TemporalAccessor parse(String text) {
        return formatter.parse(text);
    }

    /**
     * Parses a date to days since 1970-01-01.
     *
     * @throws DateTimeException if the text is not a day in this format
     */
    public long day(String text) {
        return checked(LocalDate.from(parse(text))).toEpochDay();
    }

    /**
     * Parses a timestamp to microseconds since 1970-01-01T00:00, local or UTC. Smaller fractions are truncated.
     *
     * @throws DateTimeException if the text is not a time in this format
     * @throws ArithmeticException if the time is beyond what 64 bits hold
     */
    public long micros(String text) {
        if (epoch > 0) {
            return sinceEpoch(text);
        }
        TemporalAccessor parsed = parse(text);
        LocalDate day = checked(LocalDate.from(parsed));
        if (parsed.isSupported(ChronoField.OFFSET_SECONDS)) {
            return micros(OffsetDateTime.from(parsed).toInstant());
        }
        LocalTime time = parsed.isSupported(ChronoField.NANO_OF_DAY) ? LocalTime.from(parsed) : LocalTime.MIDNIGHT;
        return micros(day.atTime(time));
    }

    /**
     * Like {@link #micros(String)}, for encoded text. A plain count since 1970 needs no string.
     */
    public long micros(byte[] bytes, int start, int length, Charset charset) {
        long count = epoch > 0 ? count(bytes, start, length) : -1;
        return count >= 0 && count < YEAR_10000_MICROS / epoch
                ? count * epoch
                : micros(new String(bytes, start, length, charset));
    }

    /** The value of 1 to 18 digits; -1 for anything else. */
    private static long count(byte[] bytes, int start, int length) {
        if (length < 1 || length > 18) {
            return -1;
        }
        long count = 0;
        for (int i = start; i < start + length; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                return -1;
            }
            count = 10 * count + bytes[i] - '0';
        }
        return count;
    }

    private long sinceEpoch(String text) {
        if (!NUMBER.matcher(text).matches()) {
            throw new DateTimeException("no number of seconds or milliseconds since 1970");
        }
        long micros = new BigDecimal(text)
                .multiply(BigDecimal.valueOf(epoch))
                .setScale(0, RoundingMode.FLOOR)
                .longValueExact();
        checked(LocalDate.ofEpochDay(Math.floorDiv(micros, 86_400_000_000L)));
        return micros;
    }

    /** Converts a local time in the column's zone, if it has one, to microseconds since 1970-01-01T00:00. */
    long micros(LocalDateTime time) {
        return micros(time.atZone(zone).toInstant());
    }

    private static long micros(Instant instant) {
        return Math.addExact(Math.multiplyExact(instant.getEpochSecond(), 1_000_000L), instant.getNano() / 1_000);
    }

    /** Formatters accept longer years after a sign; in a file that is an error. */
    private LocalDate checked(LocalDate day) {
        if (day.getYear() < leastYear || day.getYear() > 9_999) {
            throw new DateTimeException("the year " + day.getYear() + " does not have four digits");
        }
        return day;
    }

    /**
     * Formats a time so that it can be parsed again. Years always have four digits.
     *
     * @throws DateTimeException if the time lacks a field of the pattern
     */
    public String format(TemporalAccessor time) {
        if (epoch > 0) {
            return String.valueOf(micros(Instant.from(time)) / epoch);
        }
        return formatter.format(time);
    }

    /** Builds a formatter from the pieces of a pattern. */
    private static final class Builder {
        private final DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder();
        private final String pattern;
        private final DateLanguage language;
        private final int firstYear;

        Builder(String pattern, DateLanguage language, int firstYear) {
            this.pattern = pattern;
            this.language = language;
            this.firstYear = firstYear;
        }

        DateTimeFormatter build() {
            Matcher runs = RUN_OR_QUOTED.matcher(pattern);
            int done = 0;
            while (runs.find()) {
                builder.appendPattern(pattern.substring(done, runs.start()));
                done = runs.end();
                append(runs.group(), pattern.substring(done));
            }
            builder.appendPattern(pattern.substring(done));
            if (isMonthly(pattern)) {
                builder.parseDefaulting(ChronoField.DAY_OF_MONTH, 1);
                if (!has(pattern, MONTH)) {
                    builder.parseDefaulting(ChronoField.MONTH_OF_YEAR, 1);
                }
            }
            if (isClock(pattern)) {
                builder.parseDefaulting(ChronoField.EPOCH_DAY, 0);
                if (pattern.startsWith("m") && !has(pattern, HOUR)) {
                    builder.parseDefaulting(ChronoField.HOUR_OF_DAY, 0);
                }
            }
            return builder.toFormatter(Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
        }

        private void append(String run, String behind) {
            switch (run) {
                case "y", "u", "yyy", "uuu", "yyyy", "uuuu" -> builder.appendValue(ChronoField.YEAR, 4);
                case "yy", "uu" -> {
                    if (firstYear == ColumnType.BY_ARRIVAL) {
                        builder.appendValue(ChronoField.YEAR, 4);
                    } else {
                        builder.appendValueReduced(ChronoField.YEAR, 2, 4, firstYear);
                    }
                }
                case "MMM", "MMMM", "LLL", "LLLL" -> name(ChronoField.MONTH_OF_YEAR, behind);
                case "E", "EE", "EEE", "EEEE", "ccc", "cccc", "eee", "eeee" -> name(ChronoField.DAY_OF_WEEK, behind);
                case "a" -> text(ChronoField.AMPM_OF_DAY, Map.of(0L, "AM", 1L, "PM"));
                case "MMMMM", "LLLLL", "EEEEE", "ccccc", "eeeee" ->
                    throw new IllegalArgumentException(run + " is one letter, which several names share");
                case "YY" -> throw new IllegalArgumentException("YY is the year of a week; yy is that of a day");
                default -> builder.appendPattern(run.charAt(0) == '\'' ? run : run.replace('y', 'u'));
            }
        }

        private void name(ChronoField field, String behind) {
            boolean dots = !behind.startsWith(".") && !behind.startsWith("'.");
            NamedDateField named = new NamedDateField(field);
            text(named, named.texts(language, dots));
        }

        private void text(TemporalField field, Map<Long, String> texts) {
            builder.parseCaseInsensitive().appendText(field, texts).parseCaseSensitive();
        }
    }
}
