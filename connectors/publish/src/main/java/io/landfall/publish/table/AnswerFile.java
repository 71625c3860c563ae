package io.landfall.publish.table;

import io.landfall.totals.table.RowWriter;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Writes the answer to a question to a file, whose ending says how. */
public final class AnswerFile {
    /** Endings that are known. */
    public static final List<String> KINDS = List.of("xlsx", "csv", "json", "parquet");

    private AnswerFile() {}

    /** Writes all rows; an older file of this name is there until all of them are. */
    public static void write(ResultSet rows, Path file) throws IOException, SQLException {
        Path part = file.resolveSibling("." + file.getFileName() + ".part");
        try {
            switch (RowWriter.kind(file)) {
                case "xlsx" -> {
                    try (RowsWorkbook workbook = new RowsWorkbook(Files.newOutputStream(part), "en", false)) {
                        workbook.result("Rows", RowsText.names(rows), rows);
                    }
                }
                case "parquet" -> parquet(rows, part);
                default -> text(rows, part, RowWriter.kind(file));
            }
            Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static void text(ResultSet rows, Path part, String kind) throws IOException, SQLException {
        try (Writer out = Files.newBufferedWriter(part, StandardCharsets.UTF_8)) {
            if (kind.equals("csv")) {
                RowsText.spreadsheetCsv(RowsText.names(rows), rows, out);
            } else {
                RowsText.json(rows, out);
            }
        }
    }

    private static void parquet(ResultSet rows, Path part) throws IOException, SQLException {
        List<String> columns = new ArrayList<>();
        ResultSetMetaData data = rows.getMetaData();
        for (int i = 1; i <= data.getColumnCount(); i++) {
            columns.add("'" + data.getColumnLabel(i).replace("'", "''") + "': '" + type(data, i) + "'");
        }
        Path text = part.resolveSibling(part.getFileName() + ".csv");
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            try (Writer out = Files.newBufferedWriter(text, StandardCharsets.UTF_8)) {
                RowsText.csv(rows, out);
            }
            statement.execute("COPY (FROM read_csv('" + quoted(text)
                    + "', header = true, auto_detect = false, allow_quoted_nulls = false,"
                    + " delim = ',', quote = '\"', escape = '\"', columns = {" + String.join(", ", columns) + "})) TO '"
                    + quoted(part) + "' (FORMAT parquet, COMPRESSION zstd)");
        } finally {
            Files.deleteIfExists(text);
        }
    }

    private static String quoted(Path file) {
        return file.toString().replace("'", "''");
    }

    /** DuckDB's word for a type of PostgreSQL. */
    private static String type(ResultSetMetaData data, int column) throws SQLException {
        int digits = data.getPrecision(column);
        return switch (data.getColumnTypeName(column)) {
            case "int2", "int4" -> "INTEGER";
            case "int8" -> "BIGINT";
            case "float4", "float8" -> "DOUBLE";
            case "bool" -> "BOOLEAN";
            case "date" -> "DATE";
            case "time" -> "TIME";
            case "timestamp" -> "TIMESTAMP";
            case "timestamptz" -> "TIMESTAMPTZ";
            case "numeric" ->
                digits > 0 && digits <= 38 ? "DECIMAL(" + digits + "," + data.getScale(column) + ")" : "DOUBLE";
            default -> "VARCHAR";
        };
    }
}
