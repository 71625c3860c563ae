package io.landfall.publish.table;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.table.RowsCsv;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.DuckDBReadableVector;

/** Writes results for other programs. */
public final class RowsText {
    /** Rounds fractions to 15 digits, so that 0.1 + 0.2 is 0.3 for people. Files have all digits. */
    public static final String FOR_PEOPLE = "SET extra_float_digits = 0";

    private RowsText() {}

    public static List<String> names(ResultSet rows) throws SQLException {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            names.add(rows.getMetaData().getColumnLabel(i));
        }
        return names;
    }

    /** Whether each column of a result from PostgreSQL has numbers. */
    public static List<Boolean> numbers(ResultSet rows) throws SQLException {
        List<Boolean> numbers = new ArrayList<>();
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            numbers.add(rows.getMetaData().getColumnTypeName(i).matches("int\\d|float\\d|numeric"));
        }
        return numbers;
    }

    /** CSV with a header and exact texts. Missing values are nothing, and empty texts are {@code ""}. */
    public static void csv(ResultSet rows, Appendable out) throws SQLException, IOException {
        copy(rows, new RowsCsv(out, RowsCsv.Dialect.ANSWER, true, names(rows)));
    }

    /** The same CSV under these headers, in which no text or header is a formula. */
    public static void spreadsheetCsv(List<String> headers, ResultSet rows, Appendable out)
            throws SQLException, IOException {
        copy(rows, new RowsCsv(out, RowsCsv.Dialect.ANSWER, false, headers));
    }

    private static void copy(ResultSet rows, RowsCsv csv) throws SQLException, IOException {
        List<Boolean> numbers = numbers(rows);
        while (rows.next()) {
            csv.addSpelled(i -> rows.getString(i + 1), numbers);
        }
    }

    /** Streams a query of DuckDB, whose columns have these types, as CSV. Russian spreadsheets expect a comma in numbers. */
    public static void csvFile(
            Connection duckdb,
            String query,
            Map<String, String> types,
            RowsCsv.Dialect dialect,
            boolean isExact,
            Appendable out)
            throws SQLException, IOException {
        List<String> cells = new ArrayList<>();
        types.forEach((name, type) -> {
            String text = Queries.quoted(name) + "::VARCHAR";
            boolean hasComma = dialect == RowsCsv.Dialect.RUSSIAN_FILE && type.matches("DECIMAL.*|DOUBLE");
            cells.add(hasComma ? "replace(" + text + ", '.', ',')" : text);
        });
        List<Boolean> plain =
                types.values().stream().map(type -> !type.equals("VARCHAR")).toList();
        RowsCsv csv = new RowsCsv(out, dialect, isExact, List.copyOf(types.keySet()));
        long missing = new Queries(duckdb).number("SELECT count(*) FROM (" + query + ")");
        try (PreparedStatement select =
                        duckdb.prepareStatement("SELECT " + String.join(", ", cells) + " FROM (" + query + ")");
                DuckDBChunkedResult result =
                        select.unwrap(DuckDBPreparedStatement.class).query()) {
            DuckDBReadableVector[] vectors = new DuckDBReadableVector[cells.size()];
            while (result.nextChunk()) {
                Arrays.setAll(vectors, result.chunk()::vector);
                for (long next = 0; next < result.chunk().rowCount(); next++, missing--) {
                    long row = next;
                    csv.addSpelled(i -> vectors[i].isNull(row) ? null : vectors[i].getString(row), plain);
                }
            }
        }
        if (missing != 0) { // if the query fails after its first rows, the driver only ends the result
            throw new SQLException(missing + " rows could not be read");
        }
    }

    /** One JSON object a line. */
    public static void json(ResultSet rows, Appendable out) throws SQLException, IOException {
        ObjectMapper mapper = new ObjectMapper(); // columns stay in their order
        List<String> names = names(rows);

        while (rows.next()) {
            out.append(mapper.writeValueAsString(object(names, rows))).append('\n');
        }
    }

    /** One JSON array of objects with these names. */
    public static void jsonArray(List<String> names, ResultSet rows, Appendable out) throws SQLException, IOException {
        ObjectMapper mapper = new ObjectMapper();
        out.append('[');
        for (String before = "\n"; rows.next(); before = ",\n") {
            out.append(before).append(mapper.writeValueAsString(object(names, rows)));
        }
        out.append("\n]\n");
    }

    private static Map<String, Object> object(List<String> names, ResultSet rows) throws SQLException {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 1; i <= names.size(); i++) {
            Object value = rows.getObject(i);
            boolean isPlain = value == null || value instanceof Number || value instanceof Boolean;
            row.put(names.get(i - 1), isPlain ? value : rows.getString(i));
        }
        return row;
    }
}
