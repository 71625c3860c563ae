package io.landfall.format.record;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.TimeFormat;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * Formats the typed values of Avro, Parquet and XLSX files as text in the column's declared format, so that validation
 * parses the same value again. A value that this format can't express without loss, such as a fraction of a second, is
 * written as ISO 8601, which validation rejects.
 */
public final class ColumnValueFormatter {
    private static final long DAY = 86_400_000_000_000L;

    private final ColumnType type;
    private final char decimalSeparator;
    private final Optional<TimeFormat> formatter;
    private final long unit;
    private final boolean hasOffset;
    private final ZoneId zone;

    public ColumnValueFormatter(Column column, char decimalSeparator) {
        this.type = column.type();
        this.decimalSeparator = decimalSeparator;
        String format = format(type);
        String zoneId = type instanceof ColumnType.Timestamp timestamp ? timestamp.zone() : "";
        this.formatter = formatter(type);
        String letters = letters(format);
        this.unit = unit(letters);
        this.hasOffset = letters.chars().anyMatch(each -> "VzOXxZ".indexOf(each) >= 0);
        this.zone = zoneId.isEmpty() ? ZoneOffset.UTC : ZoneId.of(zoneId);
    }

    private static Optional<TimeFormat> formatter(ColumnType type) {
        if (type instanceof ColumnType.Time clock) {
            return Optional.of(TimeFormat.of(clock.onFirstDay()));
        }
        if (type instanceof ColumnType.Timestamp timestamp) {
            return Optional.of(TimeFormat.of(timestamp));
        }
        return type instanceof ColumnType.Date day ? Optional.of(TimeFormat.of(day)) : Optional.empty();
    }

    /** Formats a number that is given with a decimal point and an optional exponent. */
    public String number(String value) {
        return type instanceof ColumnType.Text || decimalSeparator == '.'
                ? value
                : value.replace('.', decimalSeparator);
    }

    public String day(LocalDate value) {
        if (type instanceof ColumnType.Text || formatter.isEmpty()) {
            return value.toString();
        }
        return formatted(value.atStartOfDay().atZone(ZoneOffset.UTC)).orElse(value.toString());
    }

    public String time(LocalTime value) {
        String iso = DateTimeFormatter.ISO_LOCAL_TIME.format(value);
        if (!(type instanceof ColumnType.Time) || value.toNanoOfDay() % unit != 0) {
            return iso;
        }
        return formatted(value.atDate(LocalDate.EPOCH).atZone(ZoneOffset.UTC)).orElse(iso);
    }

    /**
     * Formats a timestamp.
     *
     * @param utc whether the value is in UTC; otherwise it is local time
     */
    public String timestamp(LocalDateTime value, boolean utc) {
        String iso = DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(value) + (utc ? "Z" : "");
        if (formatter.isEmpty()) {
            return iso;
        }
        ZonedDateTime shown = utc ? value.atZone(ZoneOffset.UTC).withZoneSameInstant(zone) : value.atZone(zone);
        boolean ambiguous = utc
                && !hasOffset
                && !shown.toLocalDateTime().atZone(zone).toInstant().equals(shown.toInstant());
        boolean shifted = !utc && !shown.toLocalDateTime().equals(value);
        boolean loses = shown.toLocalTime().toNanoOfDay() % unit != 0;
        return ambiguous || shifted || loses ? iso : formatted(shown).orElse(iso);
    }

    private Optional<String> formatted(ZonedDateTime value) {
        try {
            return formatter.map(each -> each.format(value));
        } catch (DateTimeException e) {
            return Optional.empty(); // the value lacks a field of the pattern, or its year doesn't fit
        }
    }

    /** The pattern letters without quoted literals. */
    private static String letters(String pattern) {
        StringBuilder letters = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            quoted ^= c == '\'';
            letters.append(quoted || c == '\'' ? ' ' : c);
        }
        return letters.toString();
    }

    /** The smallest unit of a pattern in nanoseconds. */
    private static long unit(String letters) {
        if (letters.indexOf('n') >= 0 || letters.indexOf('N') >= 0) {
            return 1;
        }
        int fraction = (int) letters.chars().filter(each -> each == 'S').count();
        if (fraction > 0) {
            long unit = 1;
            for (int i = fraction; i < 9; i++) {
                unit *= 10;
            }
            return unit;
        }
        if (letters.indexOf('A') >= 0) {
            return 1_000_000;
        }
        if (letters.indexOf('s') >= 0) {
            return 1_000_000_000L;
        }
        if (letters.indexOf('m') >= 0) {
            return 60_000_000_000L;
        }
        return letters.chars().anyMatch(each -> "HhKk".indexOf(each) >= 0) ? 3_600_000_000_000L : DAY;
    }

    /** The declared format; empty for other types. */
    public static String format(ColumnType type) {
        if (type instanceof ColumnType.Date date) {
            return date.format();
        }
        if (type instanceof ColumnType.Time time) {
            return time.format();
        }
        return type instanceof ColumnType.Timestamp timestamp ? timestamp.format() : "";
    }
}
