package io.landfall.rows.validation;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.rows.batch.ColumnVector;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Values as texts that do not depend on the spelling of a file. Times are those of their column's zone. */
public final class PlainValues {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

    private PlainValues() {}

    /** The first value of a vector; empty if it is missing. */
    static String of(ColumnType type, ColumnVector vector) {
        if (vector.isMissing(0)) {
            return "";
        }
        if (vector instanceof ColumnVector.Texts texts) {
            return new String(texts.bytes(), texts.start(0), texts.length(0), StandardCharsets.UTF_8);
        }
        if (vector instanceof ColumnVector.Doubles doubles) {
            double value = doubles.value(0);
            return Double.isFinite(value) ? plain(BigDecimal.valueOf(value)) : Double.toString(value);
        }
        return of(type, ((ColumnVector.Longs) vector).value(0));
    }

    /** A column's minimum or maximum. */
    public static String bound(ColumnType type, BigDecimal bound) {
        return type.hasDate() || type instanceof ColumnType.Time ? of(type, bound.longValue()) : bound.toPlainString();
    }

    private static String of(ColumnType type, long value) {
        if (type instanceof ColumnType.Decimal decimal) {
            return plain(BigDecimal.valueOf(value, decimal.scale()));
        }
        if (type instanceof ColumnType.Date) {
            return LocalDate.ofEpochDay(value).toString();
        }
        if (type instanceof ColumnType.Timestamp time) {
            return LocalDateTime.ofInstant(Instant.EPOCH.plus(value, ChronoUnit.MICROS), zone(time))
                    .toString();
        }
        if (type instanceof ColumnType.Time) {
            return LocalTime.MIDNIGHT.plus(value, ChronoUnit.MICROS).toString();
        }
        return type instanceof ColumnType.Bool ? String.valueOf(value != 0) : String.valueOf(value);
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    static ZoneId zone(ColumnType.Timestamp type) {
        return type.zone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(type.zone());
    }

    static Optional<BigDecimal> number(String value) {
        return Optional.of(value).filter(NUMBER.asMatchPredicate()).map(BigDecimal::new);
    }

    static boolean areEqual(ColumnType type, String read, String value) {
        return read.equals(
                type.isNumber() ? number(value).map(PlainValues::plain).orElse(value) : value);
    }

    /** The texts by which a table may write a value. The caller must check how each is read. */
    static Stream<String> spellings(WrittenColumn written, String value) {
        ColumnType type = written.column().type();
        if (type.isNumber()) {
            String inFile = written.conversion()
                    .flatMap(conversion -> number(value).map(conversion::back))
                    .map(PlainValues::plain)
                    .orElse(value);
            return Stream.of(inFile.replace('.', written.dialect().decimalSeparator()));
        }
        Stream<Optional<String>> formatted = Stream.empty();
        if (type instanceof ColumnType.Date date) {
            formatted = date.alternatives().stream().map(one -> format(value + "T00:00", ZoneOffset.UTC, one.format()));
        } else if (type instanceof ColumnType.Timestamp time) {
            formatted = time.alternatives().stream().map(one -> format(value, zone(time), one.format()));
        } else if (type instanceof ColumnType.Time clock) {
            formatted = clock.onFirstDay().alternatives().stream()
                    .map(one -> format(LocalDate.EPOCH + "T" + value, ZoneOffset.UTC, one.format()));
        }
        return Stream.concat(formatted.flatMap(Optional::stream), Stream.of(value));
    }

    /** Empty if the value is no time, or the format is one that only Landfall reads. */
    private static Optional<String> format(String value, ZoneId zone, String format) {
        try {
            ZonedDateTime time = LocalDateTime.parse(value).atZone(zone);
            return Optional.of(
                    switch (format) {
                        case "epoch-seconds" -> String.valueOf(time.toEpochSecond());
                        case "epoch-millis" -> String.valueOf(time.toInstant().toEpochMilli());
                        default ->
                            DateTimeFormatter.ofPattern(format, Locale.ENGLISH).format(time);
                    });
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
