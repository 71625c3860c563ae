package io.landfall.report.query;

import java.util.List;
import org.apache.spark.sql.Row;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query.
 *
 * @param name the query's name
 * @param columns names of the columns
 * @param rows the rows in their order
 */
public record ResultTable(String name, List<String> columns, List<Row> rows) {

    public ResultTable {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    public boolean has(String column) {
        return columns.contains(column);
    }

    /** A value; null if it is missing. */
    public @Nullable Object value(int row, String column) {
        return rows.get(row).get(columns.indexOf(column));
    }
}
