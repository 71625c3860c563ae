package io.landfall.bench.contestant;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import java.util.LinkedHashMap;
import java.util.Map;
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
        return conditions(contract).entrySet().stream()
                .map(rule -> "WHEN " + rule.getValue() + " THEN '" + rule.getKey() + "'")
                .collect(Collectors.joining(" ", "CASE ", " END"));
    }

    /** When each rule is broken, by {@code <column>:<rule>}, in their order. */
    public Map<String, String> conditions(DatasetContract contract) {
        Map<String, String> cases = new LinkedHashMap<>();
        contract.columns().forEach(column -> add(column, cases));
        return cases;
    }

    private void add(Column column, Map<String, String> cases) {
        String typed = value.apply(column);
        String name = column.name();
        if (column.required()) {
            cases.put(name + ":required", name + " IS NULL");
        }
        if (!typed.equals(name)) {
            cases.put(name + ":type", name + " IS NOT NULL AND " + typed + " IS NULL");
        }
        column.minimum().ifPresent(least -> cases.put(name + ":minimum", typed + " < " + least));
        column.maximum().ifPresent(most -> cases.put(name + ":maximum", typed + " > " + most));
        column.pattern()
                .ifPresent(pattern -> cases.put(name + ":pattern", "NOT " + matches.apply(typed, text.apply(pattern))));
        if (!column.allowed().isEmpty()) {
            String words = column.allowed().stream().map(text).collect(Collectors.joining(", "));
            cases.put(name + ":enum", typed + " NOT IN (" + words + ")");
        }
    }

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
