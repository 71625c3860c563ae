package io.landfall.bench.contestant;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The rules of a contract in SQL, as DuckDB, Spark and Polars have it in common. Missing values are NULL.
 *
 * @param value the typed value of a column
 * @param matches whether a value matches a pattern
 * @param text a text literal
 */
public record RuleSql(Function<Column, String> value, BinaryOperator<String> matches, UnaryOperator<String> text) {

    /** The first rule that a row breaks, as {@code <column>:<rule>}, or NULL. */
    public String broken(DatasetContract contract) {
        return contract.columns().stream()
                .flatMap(column -> cases(column).stream())
                .collect(Collectors.joining(" ", "CASE ", " END"));
    }

    private List<String> cases(Column column) {
        List<String> cases = new ArrayList<>();
        String typed = value.apply(column);
        String label = " THEN '" + column.name() + ":";
        if (column.required()) {
            cases.add("WHEN " + column.name() + " IS NULL" + label + "required'");
        }
        if (!typed.equals(column.name())) {
            cases.add("WHEN " + column.name() + " IS NOT NULL AND " + typed + " IS NULL" + label + "type'");
        }
        column.minimum().ifPresent(least -> cases.add("WHEN " + typed + " < " + least + label + "minimum'"));
        column.maximum().ifPresent(most -> cases.add("WHEN " + typed + " > " + most + label + "maximum'"));
        column.pattern()
                .ifPresent(pattern ->
                        cases.add("WHEN NOT " + matches.apply(typed, text.apply(pattern)) + label + "pattern'"));
        if (!column.allowed().isEmpty()) {
            String words = column.allowed().stream().map(text).collect(Collectors.joining(", "));
            cases.add("WHEN " + typed + " NOT IN (" + words + ")" + label + "enum'");
        }
        return cases;
    }

    /** The SQL type of a column. */
    public static String type(ColumnType type) {
        if (type instanceof ColumnType.Text) {
            return "VARCHAR";
        }
        if (type instanceof ColumnType.Int64) {
            return "BIGINT";
        }
        if (type instanceof ColumnType.Float64) {
            return "DOUBLE";
        }
        if (type instanceof ColumnType.Decimal decimal) {
            return "DECIMAL(" + decimal.precision() + "," + decimal.scale() + ")";
        }
        if (type instanceof ColumnType.Bool) {
            return "BOOLEAN";
        }
        return type instanceof ColumnType.Date ? "DATE" : "TIMESTAMP";
    }

    /** A contract's format of times in the notation of {@code strptime}, which has no standard code for milliseconds. */
    public static String strptime(String format, String milliseconds) {
        return format.replace("'", "")
                .replace("yyyy", "%Y")
                .replace("MM", "%m")
                .replace("dd", "%d")
                .replace("HH", "%H")
                .replace("mm", "%M")
                .replace("SSS", milliseconds)
                .replace("ss", "%S");
    }
}
