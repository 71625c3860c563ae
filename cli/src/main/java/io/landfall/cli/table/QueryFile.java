package io.landfall.cli.table;

import io.landfall.contract.internal.jdbc.Queries;
import io.landfall.contract.text.FormulaEscape;
import io.landfall.publish.table.RowsWorkbook;
import io.landfall.publish.table.RowsWorkbook.Heading;
import io.landfall.publish.targets.LocalParts;
import java.io.IOException;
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
import java.util.stream.Collectors;
import org.duckdb.DuckDBDriver;

/** Writes all rows of a query as a workbook, CSV or Parquet. No text becomes a formula. */
public final class QueryFile {
    private QueryFile() {}

    /** A DuckDB that keeps in a folder what does not fit its memory. */
    public static Connection duckdb(Path spill) throws SQLException {
        Properties options = new Properties();
        options.putAll(Map.of(
                "jdbc_stream_results", "true",
                "memory_limit", "1GB",
                "temp_directory", spill.toString(),
                "disabled_optimizers", "common_subexpressions"));
        return new DuckDBDriver().connect("jdbc:duckdb:", options);
    }

    /**
     * The kind is a file's ending; only a workbook has a sheet.
     *
     * @param zones in which a workbook shows instants, by header; all others are in UTC
     * @param totals the last sheet of a workbook, unless it is empty
     */
    public static void write(
            Connection duckdb,
            String select,
            Path file,
            String kind,
            String sheet,
            Map<String, ZoneId> zones,
            List<RowsWorkbook.Line> totals)
            throws IOException, SQLException {
        try (Statement statement = duckdb.createStatement()) {
            statement.execute("SET TimeZone = 'UTC'");
            String query = "(" + select + ")";
            Map<String, String> types = types(duckdb, query);
            String to = ") TO " + literal(file) + " (USE_TMP_FILE false, ";
            switch (kind) {
                case "csv" ->
                    statement.execute("COPY (SELECT " + csvCells(types) + " FROM " + query + to
                            + "FORMAT csv, HEADER, COMPRESSION none)");
                case "parquet" -> statement.execute("COPY (FROM " + query + to + "FORMAT parquet)");
                default -> {
                    try (RowsWorkbook workbook = RowsWorkbook.forReaders(Files.newOutputStream(file), "en");
                            ResultSet result = statement.executeQuery(
                                    "SELECT " + LocalParts.forJava(types.keySet(), types) + " FROM " + query)) {
                        workbook.sheet(
                                sheet,
                                types.keySet().stream()
                                        .map(header -> new Heading(header, zones.getOrDefault(header, ZoneOffset.UTC)))
                                        .toList(),
                                result);
                        if (!totals.isEmpty()) {
                            workbook.sheet("Totals", totals);
                        }
                    }
                }
            }
        }
    }

    /** The columns of what stands behind {@code FROM}, in their order. */
    public static Map<String, String> types(Connection duckdb, String rows) throws SQLException {
        Map<String, String> types = new LinkedHashMap<>();
        new Queries(duckdb)
                .rows("DESCRIBE FROM " + rows, row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(column -> types.put(column.getKey(), column.getValue()));
        return types;
    }

    private static String csvCells(Map<String, String> types) {
        return types.entrySet().stream()
                .map(column -> {
                    String name = Queries.quoted(column.getKey());
                    return (column.getValue().equals("VARCHAR") ? FormulaEscape.escapeInSql(name) : name) + " AS "
                            + Queries.quoted(FormulaEscape.escape(column.getKey()));
                })
                .collect(Collectors.joining(", "));
    }

    /** A path as a text in SQL. */
    public static String literal(Path file) {
        return "'" + file.toAbsolutePath().toString().replace("'", "''") + "'";
    }
}
