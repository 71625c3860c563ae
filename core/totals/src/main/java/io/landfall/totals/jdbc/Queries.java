package io.landfall.totals.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs statements with parameters, and reads small results. */
public record Queries(Connection connection) {

    /** Reads the current row of a result. */
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** A name as PostgreSQL, DuckDB and Cassandra quote it. */
    public static String quoted(String name) {
        return "\"" + name.replace("\"", "\"\"") + "\"";
    }

    public void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, values);
            statement.execute();
        }
    }

    /** Runs a statement for each list of values. */
    public void updateEach(String sql, List<List<?>> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (List<?> values : rows) {
                bind(statement, values.toArray());
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    /** The rows of a result by their first column, which is a text. */
    public <T> Map<String, T> byFirstColumn(String sql, RowReader<T> reader, Object... values) throws SQLException {
        Map<String, T> all = new HashMap<>();
        rows(sql, row -> Map.entry(row.getString(1), reader.read(row)), values)
                .forEach(row -> all.put(row.getKey(), row.getValue()));
        return all;
    }

    /** The first column of a result. */
    public List<String> texts(String sql, Object... values) throws SQLException {
        return rows(sql, row -> row.getString(1), values);
    }

    /** The first column of a result. */
    public List<Integer> numbers(String sql, Object... values) throws SQLException {
        return rows(sql, row -> row.getInt(1), values);
    }

    /** The first value of a result that always has a row. */
    public long number(String sql, Object... values) throws SQLException {
        return rows(sql, row -> row.getLong(1), values).get(0);
    }

    public <T> List<T> rows(String sql, RowReader<T> reader, Object... values) throws SQLException {
        List<T> all = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, values);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    all.add(reader.read(rows));
                }
            }
        }
        return all;
    }

    /** All values of a row; NULL is the empty text. */
    public static List<String> allTexts(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(Objects.requireNonNullElse(row.getString(i), ""));
        }
        return values;
    }

    private static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }
}
