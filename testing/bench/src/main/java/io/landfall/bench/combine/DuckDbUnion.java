package io.landfall.bench.combine;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** DuckDB in a process of its own: all CSV files of a folder to one Parquet file, with each row's file. */
public final class DuckDbUnion {
    private DuckDbUnion() {}

    public static void main(String[] arguments) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            statement.execute("SET preserve_insertion_order = false");
            statement.execute(
                    "COPY (FROM read_csv(%s, union_by_name = true, filename = '_file')) TO %s (FORMAT parquet, COMPRESSION snappy)"
                            .formatted(literal(arguments[0] + "/*.csv"), literal(arguments[1])));
        }
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
