package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.format.value.TimeTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The messages for rejected rows: what is wrong with a value, and what would be correct. */
final class RejectionMessages {
    private final CsvDialect dialect;

    RejectionMessages(CsvDialect dialect) {
        this.dialect = dialect;
    }

    Message columns(int fields, int expected) {
        return Message.of("row.columns").with("fields", fields).with("expected", expected);
    }

    Message quoting() {
        return Message.of("row.quote");
    }

    Message of(Column column, String rule, String value) {
        String shown = value.length() <= 80 ? value : value.substring(0, 80) + "…";
        String name = column.source();
        return switch (rule) {
            case "required" -> Message.of("row.required").with("column", name);
            case "type" -> wrongType(name, column.type(), shown);
            case "minimum" ->
                Message.of("row.minimum")
                        .with("column", name)
                        .with("value", shown)
                        .with("minimum", bound(column.type(), column.minimum()));
            case "maximum" ->
                Message.of("row.maximum")
                        .with("column", name)
                        .with("value", shown)
                        .with("maximum", bound(column.type(), column.maximum()));
            case "pattern" ->
                Message.of("row.pattern")
                        .with("column", name)
                        .with("value", shown)
                        .with("pattern", column.pattern().orElse(""));
            case "enum" ->
                Message.of("row.enum").with("column", name).with("value", shown).with("allowed", column.allowed());
            case "encoding" -> Message.of("row.encoding").with("column", name).with("charset", dialect.charset());
            default -> throw new IllegalArgumentException("unknown rule " + rule);
        };
    }

    private static String bound(ColumnType type, Optional<BigDecimal> bound) {
        return bound.map(value -> PlainValues.bound(type, value)).orElse("");
    }

    private Message wrongType(String name, ColumnType type, String value) {
        if (type instanceof ColumnType.Int64) {
            return Message.of("row.integer").with("column", name).with("value", value);
        }
        if (type instanceof ColumnType.Float64) {
            return Message.of("row.number")
                    .with("column", name)
                    .with("value", value)
                    .with("separator", dialect.decimalSeparator());
        }
        if (type instanceof ColumnType.Decimal decimal) {
            return Message.of("row.decimal")
                    .with("column", name)
                    .with("value", value)
                    .with("digits", decimal.precision() - decimal.scale())
                    .with("scale", decimal.scale())
                    .with("separator", dialect.decimalSeparator());
        }
        if (type instanceof ColumnType.Bool bool) {
            List<String> words = new ArrayList<>(bool.yes());
            words.addAll(bool.no());
            words.addAll(List.of("true", "false", "1"));
            return Message.of("row.boolean")
                    .with("column", name)
                    .with("value", value)
                    .with("words", words);
        }
        if (type instanceof ColumnType.Date day) {
            return Message.of("row.date")
                    .with("column", name)
                    .with("value", value)
                    .with("formats", TimeTypes.alternatives(day.format()));
        }
        if (type instanceof ColumnType.Time clock) {
            return Message.of("row.time")
                    .with("column", name)
                    .with("value", value)
                    .with("formats", TimeTypes.alternatives(clock.format()));
        }
        if (type instanceof ColumnType.Timestamp timestamp) {
            return Message.of("row.timestamp")
                    .with("column", name)
                    .with("value", value)
                    .with("formats", TimeTypes.alternatives(timestamp.format()));
        }
        return Message.of("row.text").with("column", name).with("value", value);
    }
}
