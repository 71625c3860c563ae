package io.landfall.bench.spark;

import io.landfall.bench.contestant.RuleSql;
import io.landfall.bench.data.MissingNumbers;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;

/** A contract's columns and rules as Spark's expressions. Every column is read as text; missing values are NULL. */
final class ContractExpressions {
    private static final String ISO_MOMENT = "yyyy-MM-dd'T'HH:mm:ss";

    private final DatasetContract contract;

    ContractExpressions(DatasetContract contract) {
        this.contract = contract;
    }

    /** All columns as texts, in the order of the header. */
    static StructType schema(List<Column> order) {
        StructType schema = new StructType();
        for (Column column : order) {
            schema = schema.add(column.name(), DataTypes.StringType);
        }
        return schema;
    }

    /** How the files are written. */
    Map<String, String> options() {
        Map<String, String> options = new TreeMap<>();
        options.put("header", "true");
        options.put("nullValue", MissingNumbers.WORD);
        options.put("sep", String.valueOf(contract.csv().delimiter()));
        options.put("encoding", contract.csv().charset());
        options.put("quote", "\"");
        options.put("escape", "\"");
        return options;
    }

    /** The columns as texts, the file's name, and {@code broken}: the first rule that the row breaks, or NULL. */
    String[] checked() {
        List<String> expressions =
                contract.columns().stream().map(Column::name).collect(Collectors.toCollection(ArrayList::new));
        expressions.add("_metadata.file_name AS _file");
        RuleSql rules = new RuleSql(
                this::cast,
                (value, pattern) -> value + " RLIKE ('^(?:' || " + pattern + " || ')$')",
                ContractExpressions::text);
        expressions.add(rules.broken(contract) + " AS broken");
        return expressions.toArray(String[]::new);
    }

    /** The columns as texts, and the file's name. */
    String[] texts() {
        List<String> expressions =
                contract.columns().stream().map(Column::name).collect(Collectors.toCollection(ArrayList::new));
        expressions.add("_file");
        return expressions.toArray(String[]::new);
    }

    /** The columns in their types, and the file's name. */
    String[] typed() {
        List<String> expressions = contract.columns().stream()
                .map(column -> cast(column) + " AS " + column.name())
                .collect(Collectors.toCollection(ArrayList::new));
        expressions.add("_file");
        return expressions.toArray(String[]::new);
    }

    /** The columns that describe a bad row. */
    String[] rejects() {
        String values = contract.columns().stream()
                .map(column -> "coalesce(" + column.name() + ", '')")
                .collect(Collectors.joining(", "));
        return new String[] {
            "split_part(broken, ':', 1) AS column",
            "split_part(broken, ':', 2) AS rule",
            "concat_ws('" + contract.csv().delimiter() + "', " + values + ") AS raw",
            "_file"
        };
    }

    private String cast(Column column) {
        String name = column.name();
        ColumnType type = column.type();
        if (type instanceof ColumnType.Text) {
            return name;
        }
        if (type instanceof ColumnType.Timestamp moment) {
            return moment.format().equals(ISO_MOMENT)
                    ? "try_cast(" + name + " AS TIMESTAMP_NTZ)"
                    : "try_to_timestamp(" + name + ", " + text(moment.format()) + ")";
        }
        boolean comma = contract.csv().decimalSeparator() == ',' && type instanceof ColumnType.Float64;
        return "try_cast(" + (comma ? "replace(" + name + ", ',', '.')" : name) + " AS " + RuleSql.type(type) + ")";
    }

    private static String text(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
