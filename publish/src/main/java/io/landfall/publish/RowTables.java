package io.landfall.publish;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The tables with the rows of datasets. Columns are added as parts have them, and never change their type. */
final class RowTables {
    /** PostgreSQL keeps a row on one page, but for long texts. */
    private static final int MOST_COLUMNS = 900;

    /** Tables of our own, in the same schema. */
    private static final Set<String> OWN = Set.of("files", "rejects", "parameters", "published", "tables", "datasets");

    private final Connection connection;

    RowTables(Connection connection) {
        this.connection = connection;
    }

    /** The table of a dataset: its name, with {@code _} in the place of {@code -}. */
    static String name(String dataset) {
        String name = dataset.replace('-', '_');
        return OWN.contains(name) ? name + "_rows" : name;
    }

    /** The tables that hold rows of a dataset. */
    List<String> of(String dataset) throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement select =
                connection.prepareStatement("SELECT name FROM landfall.tables WHERE dataset = ? ORDER BY name")) {
            select.setString(1, dataset);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    names.add(rows.getString(1));
                }
            }
        }
        return names;
    }

    /**
     * Makes a table and those of its columns that are missing.
     *
     * @param columns the types of a part's columns by name, in DuckDB's words
     * @return where each of these columns is stored
     */
    Map<String, String> prepare(String dataset, String table, Map<String, String> columns) throws SQLException {
        if (columns.size() > MOST_COLUMNS) {
            throw new UnpublishableException(
                    "has " + columns.size() + " columns; a table can have " + MOST_COLUMNS + " of them");
        }
        Map<String, String> known = columns(table);
        try (Statement statement = connection.createStatement()) {
            if (known.isEmpty()) {
                List<String> definitions = new ArrayList<>();
                for (Map.Entry<String, String> column : columns.entrySet()) {
                    known.put(column.getKey(), PostgresType.declaration(column.getValue()));
                    definitions.add(quoted(column.getKey()) + " " + PostgresType.declaration(column.getValue()));
                }
                definitions.addAll(List.of("_file integer", "_row bigint"));
                statement.execute(
                        "CREATE TABLE landfall." + quoted(table) + " (" + String.join(", ", definitions) + ")");
                statement.execute("CREATE INDEX ON landfall." + quoted(table)
                        + " USING brin (_file) WITH (pages_per_range = 16)");
                statement.execute("INSERT INTO landfall.tables VALUES ('" + table + "', '" + dataset + "')");
                new Readers(connection).allow(dataset, table);
            }
            Map<String, String> places = new LinkedHashMap<>();
            for (Map.Entry<String, String> column : columns.entrySet()) {
                String type = PostgresType.declaration(column.getValue());
                String name = column.getKey();
                // Binary values in a column of another type would be misread without an error.
                while (known.containsKey(name) && !Objects.equals(known.get(name), type)) {
                    name += "_" + type.replaceAll("[^a-z0-9]+", "_").replaceAll("_$", "");
                }
                if (!known.containsKey(name)) {
                    statement.execute(
                            "ALTER TABLE landfall." + quoted(table) + " ADD COLUMN " + quoted(name) + " " + type);
                    known.put(name, type);
                }
                places.put(column.getKey(), name);
            }
            return places;
        }
    }

    /** Drops all tables of a dataset. */
    void drop(String dataset) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String table : of(dataset)) {
                statement.execute("DROP TABLE landfall." + quoted(table));
            }
            statement.execute("DELETE FROM landfall.tables WHERE dataset = '" + dataset + "'");
        }
    }

    /** Types of the columns of a table by name; none if there is no such table. */
    Map<String, String> columns(String table) throws SQLException {
        Map<String, String> columns = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement(
                "SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attnum > 0 AND NOT attisdropped"
                        + " AND attrelid = to_regclass('landfall.' || quote_ident(?))")) {
            select.setString(1, table);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    columns.put(rows.getString(1), rows.getString(2));
                }
            }
        }
        return columns;
    }

    static String quoted(String name) {
        return "\"" + name.replace("\"", "\"\"") + "\"";
    }
}
