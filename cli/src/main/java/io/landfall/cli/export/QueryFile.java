package io.landfall.cli.export;

import io.landfall.publish.table.RowsText;
import io.landfall.publish.targets.LocalParts;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.table.Heading;
import io.landfall.totals.table.ResultRows;
import io.landfall.totals.table.RowsCsv;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.duckdb.DuckDBDriver;

/** Writes all rows of a query as a workbook, CSV or Parquet. No text becomes a formula. */
final class QueryFile {
    private QueryFile() {}

    /** A DuckDB that keeps in a folder what does not fit its memory. */
    static Connection duckdb(Path spill) throws SQLException {
        Properties options = new Properties();
        options.putAll(Map.of(
                "jdbc_stream_results", "true",
                "memory_limit", "1GB",
                "temp_directory", spill.toString(),
                "disabled_optimizers", "common_subexpressions"));
        return new DuckDBDriver().connect("jdbc:duckdb:", options);
    }

    /**
     * The kind is a file's ending.
     *
     * @param zones in which a workbook shows instants, by header; all others are in UTC
     */
    static void write(Connection duckdb, String select, Path file, String kind, Map<String, ZoneId> zones)
            throws IOException, SQLException {
        try (Statement statement = duckdb.createStatement()) {
            statement.execute("SET TimeZone = 'UTC'");
            String query = "(" + select + ")";
            Map<String, String> types = types(duckdb, query);
            switch (kind) {
                case "csv" -> {
                    try (Writer out = Files.newBufferedWriter(file)) {
                        RowsText.csvFile(duckdb, select, types, RowsCsv.Dialect.FILE, false, out);
                    }
                }
                case "parquet" ->
                    statement.execute(
                            "COPY (FROM " + query + ") TO " + literal(file) + " (USE_TMP_FILE false, FORMAT parquet)");
                default -> {
                    try (RowsWorkbook workbook = new RowsWorkbook(Files.newOutputStream(file), "en", true);
                            ResultSet result = statement.executeQuery(
                                    "SELECT " + LocalParts.forJava(types.keySet(), types) + " FROM " + query)) {
                        List<Heading> headings = ResultRows.headings(
                                List.copyOf(types.keySet()), result, name -> zones.getOrDefault(name, ZoneOffset.UTC));
                        ResultRows.copy(result, workbook.table("Rows", headings));
                    }
                }
            }
        }
    }

    /** The columns of what stands behind {@code FROM}, in their order. */
    static Map<String, String> types(Connection duckdb, String rows) throws SQLException {
        Map<String, String> types = new LinkedHashMap<>();
        new Queries(duckdb)
                .rows("DESCRIBE FROM " + rows, row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(column -> types.put(column.getKey(), column.getValue()));
        return types;
    }

    static String literal(Path file) {
        return "'" + file.toAbsolutePath().toString().replace("'", "''") + "'";
    }
}
