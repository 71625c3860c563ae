package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the bounds of a column into inclusive ones: numbers, or dates and timestamps as strings. */
final class ColumnBoundsParser {
    private final ContractDocument document;
    private final ContractProblems problems;
    private final Optional<ColumnType> type;
    private final JsonPointer minimumPlace;
    private final JsonPointer maximumPlace;
    private final Optional<BigDecimal> minimum;
    private final Optional<BigDecimal> maximum;

    private ColumnBoundsParser(
            ContractDocument document, ContractProblems problems, JsonPointer column, Optional<ColumnType> type) {
        JsonPointer options = column.appendProperty("logicalTypeOptions");
        this.document = document;
        this.problems = problems;
        this.type = type;
        this.minimumPlace =
                options.appendProperty(document.at(options).has("minimum") ? "minimum" : "exclusiveMinimum");
        this.maximumPlace =
                options.appendProperty(document.at(options).has("maximum") ? "maximum" : "exclusiveMaximum");
        this.minimum = bounds(options, "minimum", "exclusiveMinimum", false).max(Comparator.naturalOrder());
        this.maximum = bounds(options, "maximum", "exclusiveMaximum", true).min(Comparator.naturalOrder());
    }

    /** In v3.0 of the standard the exclusive option is a flag of the inclusive one. */
    private Stream<BigDecimal> bounds(JsonPointer options, String inclusive, String exclusive, boolean isLast) {
        JsonNode flag = document.at(options).path(exclusive);
        Optional<BigDecimal> excluded = flag.isBoolean() && !flag.booleanValue()
                ? Optional.empty()
                : bound(options.appendProperty(flag.isBoolean() ? inclusive : exclusive), !isLast);
        return Stream.of(
                        bound(options.appendProperty(inclusive), isLast),
                        excluded.map(value -> inside(value, isLast)),
                        ofWidth(document.at(options).path("format").asText(), isLast))
                .flatMap(Optional::stream);
    }

    /** The first stored value inside an exclusive bound. {@link StandardChecks} excludes a floating-point one. */
    private BigDecimal inside(BigDecimal bound, boolean isLast) {
        ColumnType known = type.orElseThrow();
        if (known instanceof ColumnType.Float64) {
            return bound;
        }
        int scale = known instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
        return bound.setScale(scale, isLast ? RoundingMode.CEILING : RoundingMode.FLOOR)
                .add(BigDecimal.valueOf(isLast ? -1 : 1, scale));
    }

    /** The bound of an integer format such as {@code u16}. */
    private static Optional<BigDecimal> ofWidth(String format, boolean isLast) {
        if (!format.matches("[iu](8|16|32)")) {
            return Optional.empty();
        }
        long values = 1L << Integer.parseInt(format.substring(1));
        long least = format.startsWith("i") ? -values / 2 : 0;
        return Optional.of(BigDecimal.valueOf(isLast ? least + values - 1 : least));
    }

    /** Parses and checks the bounds of the column at a pointer. */
    static ColumnBoundsParser read(
            ContractDocument document, ContractProblems problems, JsonPointer column, Optional<ColumnType> type) {
        ColumnBoundsParser bounds = new ColumnBoundsParser(document, problems, column, type);
        bounds.check();
        return bounds;
    }

    Optional<BigDecimal> minimum() {
        return minimum;
    }

    Optional<BigDecimal> maximum() {
        return maximum;
    }

    private Optional<BigDecimal> bound(JsonPointer place, boolean isLast) {
        JsonNode node = document.at(place);
        ColumnType known = type.orElse(null);
        if (node.isMissingNode() || known == null) {
            return Optional.empty();
        }
        if (known instanceof ColumnType.Date day) {
            return time(place, "a day, such as '2024-01-31'", text -> day(day, text));
        }
        if (known instanceof ColumnType.Time clock) {
            return time(place, "a time of day, such as '06:30'", text -> clock(clock, text));
        }
        if (known instanceof ColumnType.Timestamp timestamp) {
            return time(
                    place,
                    "a day or time, such as '2024-01-31' or '2024-01-31T12:00:00'",
                    text -> micros(timestamp, text, isLast));
        }
        if (node.isTextual() && !(known instanceof ColumnType.Text || known instanceof ColumnType.Bool)) {
            problems.value(place, "is a text, must be a number");
        }
        return node.isNumber() ? Optional.of(node.decimalValue()) : Optional.empty();
    }

    /** Converts a string to the stored number. */
    private interface Reading {
        long of(String text);
    }

    private Optional<BigDecimal> time(JsonPointer place, String right, Reading reading) {
        Optional<String> text = document.text(place);
        try {
            if (text.isPresent()) {
                return Optional.of(BigDecimal.valueOf(reading.of(text.get())));
            }
            problems.value(place, "is a number, must be " + right + ", in quotes");
        } catch (DateTimeException | ArithmeticException e) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(text.orElse("")) + " must be " + right
                            + ", or be written in the column's format, years with four digits");
        }
        return Optional.empty();
    }

    /**
     * Accepts the column's format, as the standard says, and ISO 8601. Two-digit years are not accepted, because their
     * century depends on the file.
     */
    private static long day(ColumnType.Date day, String text) {
        try {
            return TimeFormat.of(new ColumnType.Date(day.format(), day.language(), ColumnType.BY_ARRIVAL))
                    .day(text);
        } catch (DateTimeException e) {
            return LocalDate.parse(text).toEpochDay();
        }
    }

    private static long clock(ColumnType.Time clock, String text) {
        try {
            return TimeFormat.of(clock.onFirstDay()).micros(text);
        } catch (DateTimeException e) {
            return LocalTime.parse(text).toNanoOfDay() / 1_000;
        }
    }

    /** A date includes the whole day: as a maximum it means the end of the day. */
    private static long micros(ColumnType.Timestamp timestamp, String text, boolean isLast) {
        TimeFormat format = TimeFormat.of(new ColumnType.Timestamp(
                timestamp.format(), timestamp.zone(), timestamp.language(), ColumnType.BY_ARRIVAL));
        try {
            return format.micros(text);
        } catch (DateTimeException e) {
            String iso = text.replace(' ', 'T');
            if (!timestamp.zone().isEmpty() && iso.matches(".*T.*[-+Z].*")) {
                Instant time = OffsetDateTime.parse(iso).toInstant();
                return Math.multiplyExact(time.getEpochSecond(), 1_000_000L) + time.getNano() / 1_000;
            }
            if (text.length() > "2024-01-31".length()) {
                return format.micros(LocalDateTime.parse(iso));
            }
            LocalDate day = LocalDate.parse(text);
            return isLast ? format.micros(day.plusDays(1).atStartOfDay()) - 1 : format.micros(day.atStartOfDay());
        }
    }

    private void check() {
        if (minimum.isPresent() && maximum.isPresent() && minimum.get().compareTo(maximum.get()) > 0) {
            problems.value(
                    minimumPlace,
                    written(minimumPlace) + " is more than the maximum " + written(maximumPlace)
                            + "; no value could hold both");
        }
        if (type.orElse(null) instanceof ColumnType.Decimal decimal) {
            minimum.ifPresent(bound -> checkHolds(decimal, minimumPlace, bound));
            maximum.ifPresent(bound -> checkHolds(decimal, maximumPlace, bound));
        }
    }

    private String written(JsonPointer place) {
        return MessageExcerpt.of(document.at(place).asText());
    }

    private void checkHolds(ColumnType.Decimal decimal, JsonPointer place, BigDecimal bound) {
        BigDecimal largest =
                BigDecimal.TEN.pow(decimal.precision()).subtract(BigDecimal.ONE).movePointLeft(decimal.scale());
        if (bound.abs().compareTo(largest) > 0) {
            problems.value(
                    place,
                    written(place) + " does not fit decimal(" + decimal.precision() + "," + decimal.scale()
                            + "), which holds -" + largest.toPlainString() + " to " + largest.toPlainString());
        }
    }
}
