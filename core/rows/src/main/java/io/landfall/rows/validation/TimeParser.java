package io.landfall.rows.validation;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.TimeFormat;
import io.landfall.rows.validation.value.FixedWidthTimeParser;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Parses dates and timestamps from bytes in the formats of a column. Fixed-width formats use {@link FixedWidthTimeParser};
 * all others use {@link TimeFormat}.
 */
final class TimeParser {
    private final List<Format> formats;
    private final Charset charset;

    /** Microseconds ahead of UTC; empty if the zone has several offsets. */
    private final OptionalLong offset;

    private long result;

    /** One of the formats. */
    private record Format(Optional<FixedWidthTimeParser> fixed, TimeFormat any) {}

    private TimeParser(List<Format> formats, Charset charset, OptionalLong offset) {
        this.formats = formats;
        this.charset = charset;
        this.offset = offset;
    }

    static TimeParser of(ColumnType.Date day, Charset charset) {
        List<Format> formats = day.alternatives().stream()
                .map(one -> new Format(FixedWidthTimeParser.of(one.format()), TimeFormat.of(one)))
                .toList();
        return new TimeParser(formats, charset, OptionalLong.of(0));
    }

    static TimeParser of(ColumnType.Timestamp timestamp, Charset charset) {
        OptionalLong offset = PlainValues.zone(timestamp).normalized() instanceof ZoneOffset fixed
                ? OptionalLong.of(fixed.getTotalSeconds() * 1_000_000L)
                : OptionalLong.empty();
        List<Format> formats = timestamp.alternatives().stream()
                .map(one -> new Format(FixedWidthTimeParser.of(one.format()), TimeFormat.of(one)))
                .toList();
        return new TimeParser(formats, charset, offset);
    }

    /** The fast parser for dates, if the first format has fixed widths. */
    Optional<FixedWidthTimeParser> fixedWidthDates() {
        return formats.get(0).fixed().filter(FixedWidthTimeParser::isOfDays);
    }

    /** The fast parser for timestamps, if the first format has fixed widths and no time zone is needed. */
    Optional<FixedWidthTimeParser> fixedWidthTimestamps() {
        return offset.equals(OptionalLong.of(0)) ? formats.get(0).fixed() : Optional.empty();
    }

    /** Result of the last successful call: days or microseconds. */
    long result() {
        return result;
    }

    /** Parses a date to days since 1970-01-01. */
    boolean parseDate(byte[] bytes, int start, int length) {
        for (Format format : formats) {
            if (parseDate(format, bytes, start, length)) {
                return true;
            }
        }
        return false;
    }

    private boolean parseDate(Format format, byte[] bytes, int start, int length) {
        if (format.fixed().isPresent() && format.fixed().get().isOfDays()) {
            result = format.fixed().get().parseDate(bytes, start, length);
            return result != Long.MIN_VALUE;
        }
        try {
            result = format.any().day(new String(bytes, start, length, charset));
            return true;
        } catch (DateTimeException e) {
            return false; // invalid value: the row goes to quarantine
        }
    }

    /** Parses a timestamp to microseconds since 1970-01-01T00:00, local or UTC. */
    boolean parseTimestamp(byte[] bytes, int start, int length) {
        for (Format format : formats) {
            if (parseTimestamp(format, bytes, start, length)) {
                return true;
            }
        }
        return false;
    }

    private boolean parseTimestamp(Format format, byte[] bytes, int start, int length) {
        if (format.fixed().isPresent() && offset.isPresent()) {
            boolean parsed = format.fixed().get().parse(bytes, start, length);
            result = format.fixed().get().micros() - offset.getAsLong();
            return parsed;
        }
        try {
            result = format.any().micros(bytes, start, length, charset);
            return true;
        } catch (DateTimeException | ArithmeticException e) {
            return false; // invalid value: the row goes to quarantine
        }
    }
}
