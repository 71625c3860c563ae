package io.landfall.format.sheet;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Spelling.Trait;
import io.landfall.contract.reading.Table;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.CellType;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.format.record.RecordSink;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.Stream;

/** Gives the cells of one column to validation, in the notation that it expects of that column. Most pass unchanged. */
final class CellValues {

    private static final BigDecimal DAYS_TO_1904 = BigDecimal.valueOf(1_462);

    /** What subtracting binary fractions leaves even within 15 digits: 100.1 - 100 is 0.0999999999999943. */
    private static final BigDecimal NOISE = new BigDecimal("1e-8");

    private static final int MIN_NOISY_LENGTH = 14;

    private final Column column;
    private final boolean hasLayout;
    private final ColumnValueFormatter formatter;
    private final List<String> nullWords;
    private final boolean isText;
    private final boolean inPoints;
    private final boolean shiftsSerials;
    private final boolean takesIso;
    private final boolean keepsNumbers;

    private CellValues(
            DatasetContract contract, Column column, Spelling spelling, boolean hasLayout, boolean from1904) {
        char decimal = spelling.decimal().isEmpty()
                ? contract.csv().decimalSeparator()
                : spelling.decimal().charAt(0);
        this.column = column;
        this.hasLayout = hasLayout;
        this.formatter = new ColumnValueFormatter(column, decimal);
        this.nullWords = Stream.concat(
                        contract.csv().nullWords().stream(), contract.reading().nullWordsOf(column).stream())
                .toList();
        this.isText = column.type() instanceof ColumnType.Text;
        this.inPoints = spelling.traits().contains(Trait.PERCENT_POINTS);
        this.shiftsSerials = from1904 && spelling.traits().contains(Trait.SERIAL_DATES);
        this.takesIso = isText || spelling.traits().contains(Trait.ISO_CELLS);
        this.keepsNumbers = isText || (decimal == '.' && !shiftsSerials && !inPoints);
    }

    /** As release 1.0 read them: errors are texts, codes have no zeros, and a formula without a value is empty. */
    static CellValues declared(DatasetContract contract, Column column) {
        return new CellValues(contract, column, Spelling.of(List.of(), List.of()), false, false);
    }

    static CellValues of(DatasetContract contract, Column column, Table table, boolean from1904) {
        return new CellValues(
                contract,
                column,
                table.spellings().getOrDefault(column.name(), Spelling.of(List.of(), List.of())),
                true,
                from1904);
    }

    String source() {
        return column.source();
    }

    void emit(SheetRow row, int field, RecordSink sink) {
        int at = row.places[field];
        int length = StoredCell.length(row.data, at);
        CellType type = hasLayout ? row.type(field) : StoredCell.type(row.data, at);
        if (isUnchanged(type, length)) {
            sink.value(field, row.data, at + StoredCell.HEAD, length);
            return;
        }
        String text = converted(type, StoredCell.text(row.data, at));
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (utf8.length > 0) {
            sink.value(field, utf8, 0, utf8.length);
        }
        if (hasLayout && type.isFaulty() && !nullWords.contains(text)) {
            sink.fault(
                    field,
                    type == CellType.ERROR
                            ? Message.of("sheet.error-cell")
                                    .with("column", column.source())
                                    .with("value", UntrustedText.line(text, 40))
                            : Message.of("sheet.formula-cell").with("column", column.source()));
        }
    }

    private boolean isUnchanged(CellType type, int length) {
        return switch (type) {
            case UNKNOWN, TEXT, BOOLEAN, DURATION -> true;
            case NUMBER, PERCENT ->
                keepsNumbers && (length < MIN_NOISY_LENGTH || !(column.type() instanceof ColumnType.Decimal));
            case CODE -> isText && hasLayout;
            case DATE -> takesIso && !(column.type() instanceof ColumnType.Timestamp);
            case TIMESTAMP, TIME -> takesIso;
            case ERROR, FORMULA -> false;
        };
    }

    private String converted(CellType type, String text) {
        return switch (type) {
            case NUMBER, PERCENT -> formatter.number(number(type, text));
            case CODE -> NumberStyle.numberOf(text);
            case DATE -> takesIso ? text + "T00:00:00" : formatter.day(LocalDate.parse(text));
            case TIMESTAMP -> formatter.timestamp(LocalDateTime.parse(text.replace("Z", "")), text.endsWith("Z"));
            case TIME -> formatter.time(LocalTime.parse(text));
            case FORMULA -> hasLayout ? BookBuilder.NO_VALUE : "";
            case UNKNOWN, TEXT, BOOLEAN, DURATION, ERROR -> text;
        };
    }

    private String number(CellType type, String text) {
        if (shiftsSerials && text.matches("\\d{5}(\\.\\d+)?")) {
            return new BigDecimal(text).add(DAYS_TO_1904).toPlainString();
        }
        String scaled = type == CellType.PERCENT && inPoints
                ? new BigDecimal(text).movePointRight(2).toPlainString()
                : text;
        if (hasLayout
                && text.length() >= MIN_NOISY_LENGTH
                && column.type() instanceof ColumnType.Decimal decimal
                && decimal.scale() <= 6) {
            BigDecimal exact = new BigDecimal(scaled);
            BigDecimal rounded = exact.setScale(decimal.scale(), RoundingMode.HALF_UP);
            return exact.subtract(rounded).abs().compareTo(NOISE) < 0 ? rounded.toPlainString() : scaled;
        }
        return scaled;
    }
}
