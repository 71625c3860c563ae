package io.landfall.bot.template;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ReadingRules;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.poi.ss.usermodel.DataValidationConstraint;
import org.apache.poi.ss.usermodel.DataValidationConstraint.OperatorType;
import org.apache.poi.ss.usermodel.DataValidationConstraint.ValidationType;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFDataValidationConstraint;

/** The rules of a column in the terms of a spreadsheet. Patterns and keys are left to the job. */
final class CellRule {
    /** A spreadsheet silently rounds a number with more digits. */
    private static final int MAX_DIGITS = 15;

    private static final String MAX_NUMBER = "1E+307";
    private static final String LAST_DAY = "2958465";
    private static final int TEXT_WIDTH = 18;
    private static final LocalDateTime EXAMPLE = LocalDateTime.of(2026, 1, 31, 14, 30);

    private final Column column;
    private final ColumnType type;
    private final boolean isFraction;
    private final Texts texts;

    CellRule(Column column, ReadingRules reading, Texts texts) {
        this.column = column;
        this.type = column.type();
        this.isFraction = reading.isFraction(column.name());
        this.texts = texts;
    }

    /** The number format. That for text keeps the zeros of a code such as 007. */
    String format() {
        if (type instanceof ColumnType.Text || choices().stream().anyMatch(String.class::isInstance)) {
            return "@";
        }
        if (isTime()) {
            return type instanceof ColumnType.Time
                    ? "hh:mm:ss"
                    : texts.get("template.date-format") + (type instanceof ColumnType.Date ? "" : " hh:mm:ss");
        }
        if (isFraction) {
            return "0.00%";
        }
        if (type instanceof ColumnType.Decimal decimal) {
            return "#,##0" + (decimal.scale() == 0 ? "" : "." + "0".repeat(decimal.scale()));
        }
        return type instanceof ColumnType.Int64 ? "0" : "General";
    }

    /** The letters that a usual value needs. */
    int width() {
        return choices().stream()
                .mapToInt(choice -> choice.toString().length())
                .max()
                .orElse(type instanceof ColumnType.Text ? TEXT_WIDTH : format().length());
    }

    /** The texts or booleans to choose from; empty if there is no list. */
    List<?> choices() {
        if (type instanceof ColumnType.Bool bool && column.allowed().isEmpty()) {
            return bool.yes().isEmpty() || bool.no().isEmpty()
                    ? List.of(true, false)
                    : List.of(bool.yes().get(0), bool.no().get(0));
        }
        return column.allowed();
    }

    /** The check of a column without choices, by the indexes of its first cell. */
    DataValidationConstraint constraint(int row, int index) {
        if (type instanceof ColumnType.Text) {
            return new XSSFDataValidationConstraint(ValidationType.ANY, "0");
        }
        if (type instanceof ColumnType.Time) {
            return between(ValidationType.TIME, "0", "0.99999999");
        }
        if (isTime()) {
            String today = type instanceof ColumnType.Date ? "TODAY()" : "TODAY()+1";
            return between(ValidationType.DATE, "1", column.isLimitedByArrival() ? today : LAST_DAY);
        }
        if (type instanceof ColumnType.Decimal decimal) {
            String largest = largest(decimal.precision(), decimal.scale());
            return new XSSFDataValidationConstraint(
                    ValidationType.FORMULA,
                    "IF(ISNUMBER(%1$s),AND(ROUND(%1$s,%2$s)=%1$s,%1$s>=%3$s,%1$s<=%4$s),FALSE)"
                            .formatted(
                                    new CellReference(row, index).formatAsString(),
                                    decimal.scale(),
                                    limit(column.minimum(), "-" + largest),
                                    limit(column.maximum(), largest)));
        }
        return type instanceof ColumnType.Int64
                ? between(ValidationType.INTEGER, "-" + largest(MAX_DIGITS, 0), largest(MAX_DIGITS, 0))
                : between(ValidationType.DECIMAL, "-" + MAX_NUMBER, MAX_NUMBER);
    }

    private static String largest(int digits, int scale) {
        int kept = Math.min(MAX_DIGITS, digits);
        return new BigDecimal("0." + "9".repeat(kept))
                .movePointRight(digits - scale)
                .toPlainString();
    }

    private DataValidationConstraint between(int kind, String least, String most) {
        return new XSSFDataValidationConstraint(
                kind, OperatorType.BETWEEN, limit(column.minimum(), least), limit(column.maximum(), most));
    }

    private String limit(Optional<BigDecimal> stored, String otherwise) {
        return stored.map(value -> isTime() ? serial(time(value)) : value)
                .map(value -> value.stripTrailingZeros().toPlainString())
                .orElse(otherwise);
    }

    private BigDecimal serial(LocalDateTime time) {
        return BigDecimal.valueOf(
                type instanceof ColumnType.Time
                        ? (double) time.toLocalTime().toNanoOfDay()
                                / Duration.ofDays(1).toNanos()
                        : Math.max(1, DateUtil.getExcelDate(time)));
    }

    private boolean isTime() {
        return type.hasDate() || type instanceof ColumnType.Time;
    }

    private Optional<String> zone() {
        return type instanceof ColumnType.Timestamp timestamp
                        && !timestamp.zone().isEmpty()
                ? Optional.of(timestamp.zone())
                : Optional.empty();
    }

    private LocalDateTime time(BigDecimal stored) {
        return LocalDateTime.ofInstant(
                Instant.EPOCH.plus(
                        stored.longValue(), type instanceof ColumnType.Date ? ChronoUnit.DAYS : ChronoUnit.MICROS),
                ZoneId.of(zone().orElse("UTC")));
    }

    /** What belongs into a cell, in a few sentences. */
    String hint() {
        List<String> sentences = new ArrayList<>(List.of(kind()));
        column.unit().ifPresent(unit -> sentences.add(texts.get("template.unit", unit)));
        zone().ifPresent(zone -> sentences.add(texts.get("template.zone", zone)));
        column.minimum()
                .ifPresent(least ->
                        sentences.add(texts.get(isTime() ? "template.earliest" : "template.minimum", shown(least))));
        column.maximum()
                .ifPresent(most ->
                        sentences.add(texts.get(isTime() ? "template.latest" : "template.maximum", shown(most))));
        if (column.isLimitedByArrival()) {
            sentences.add(texts.get("template.past"));
        }
        sentences.add(texts.get(column.required() ? "template.required" : "template.optional"));
        return String.join(" ", sentences);
    }

    private String kind() {
        if (!choices().isEmpty()) {
            return texts.get("template.list");
        }
        if (isTime()) {
            return texts.get(type instanceof ColumnType.Date ? "template.date" : "template.time", shown(EXAMPLE));
        }
        if (isFraction) {
            return texts.get("template.percent");
        }
        if (type instanceof ColumnType.Decimal decimal && decimal.scale() > 0) {
            return texts.get("template.decimal", decimal.scale());
        }
        if (type instanceof ColumnType.Text) {
            return texts.get("template.text");
        }
        return texts.get(type instanceof ColumnType.Float64 ? "template.number" : "template.integer");
    }

    private String shown(BigDecimal stored) {
        if (isTime()) {
            return shown(time(stored));
        }
        return isFraction ? texts.number(stored.movePointRight(2)) + " %" : texts.number(stored);
    }

    private String shown(LocalDateTime time) {
        if (type instanceof ColumnType.Time) {
            return time.toLocalTime().toString();
        }
        return type instanceof ColumnType.Date ? texts.day(time.toLocalDate()) : texts.value(time.toString());
    }
}
