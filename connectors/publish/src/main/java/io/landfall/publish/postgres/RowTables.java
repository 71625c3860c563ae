package io.landfall.publish.postgres;

import static io.landfall.totals.jdbc.Queries.quoted;

import io.landfall.publish.postgres.TableColumns.StoredColumn;
import io.landfall.publish.targets.StoredText;
import io.landfall.totals.jdbc.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The tables with the rows of datasets. Columns are added as parts have them; only {@link WidenNumbers} changes a type. */
final class RowTables {
    /** Tables of our own, in the same schema. */
    private static final Set<String> OWN = Set.of("files", "rejects", "parameters", "published", "tables", "datasets");

    private final Connection connection;
    private final Queries queries;

    RowTables(Connection connection) {
        this.connection = connection;
        this.queries = new Queries(connection);
    }

    /** The full name of a dataset's table: its name, with {@code _} in the place of {@code -}. */
    static String fullName(String dataset) {
        String name = dataset.replace('-', '_');
        return OWN.contains(name) ? name + "_rows" : name;
    }

    /** The name that a table of a dataset has, or would get now: the first one that nothing else in the schema has. */
    String name(String dataset, String fullName) throws SQLException {
        List<String> known = queries.texts(
                "SELECT name FROM landfall.tables WHERE dataset = ? AND coalesce(full_name, name) = ?",
                dataset,
                fullName);
        if (!known.isEmpty()) {
            return known.get(0);
        }
        String name = fullName; // listed whole, since PostgreSQL truncates a long name wherever it is used
        for (int number = 2; isTaken(name); number++) {
            name = TableColumns.numbered(fullName, number);
        }
        return name;
    }

    private boolean isTaken(String name) throws SQLException {
        return !queries.texts(
                        "SELECT relname FROM pg_class WHERE relnamespace = 'landfall'::regnamespace AND relname = ?::name"
                                + " UNION ALL SELECT name FROM landfall.tables WHERE name::name = ?::name",
                        name,
                        name)
                .isEmpty();
    }

    List<String> of(String dataset) throws SQLException {
        return queries.texts("SELECT name FROM landfall.tables WHERE dataset = ? ORDER BY name", dataset);
    }

    /**
     * Where the rows of a part are stored.
     *
     * @param columns in the order of the part's columns
     */
    record Place(String table, List<StoredColumn> columns) {}

    /**
     * Makes a table and those of its columns that are missing.
     *
     * @param columns the types of a part's columns by name, in DuckDB's words
     */
    Place prepare(String dataset, String fullName, Map<String, String> columns) throws SQLException {
        String table = name(dataset, fullName);
        Map<String, String> types = new LinkedHashMap<>();
        columns.forEach((name, type) -> types.put(name, PostgresType.declaration(type)));
        List<StoredColumn> existing = columns(table);
        List<StoredColumn> placed = new TableColumns(existing).place(types);
        if (existing.isEmpty()) {
            create(dataset, table, fullName, placed);
        }
        if (!Set.copyOf(existing).containsAll(placed)) {
            addMissing(table, placed);
            queries.update(
                    "INSERT INTO landfall._columns SELECT ?, * FROM unnest(?::text[], ?::text[])"
                            + " ON CONFLICT (table_name, name) DO UPDATE SET full_name = EXCLUDED.full_name",
                    table,
                    placed.stream().map(StoredColumn::name).toArray(String[]::new),
                    placed.stream().map(StoredColumn::fullName).toArray(String[]::new));
        }
        return new Place(table, placed);
    }

    private void create(String dataset, String table, String fullName, List<StoredColumn> columns) throws SQLException {
        String definitions =
                columns.stream().map(column -> definition(column) + ", ").collect(Collectors.joining());
        queries.update("CREATE TABLE landfall." + quoted(table) + " (" + definitions + "_file integer, _row bigint)");
        queries.update("CREATE INDEX ON landfall." + quoted(table) + " USING brin (_file) WITH (pages_per_range = 16)");
        queries.update("INSERT INTO landfall.tables VALUES (?, ?, ?)", table, dataset, fullName);
        new Readers(connection).allow(dataset, table);
    }

    void addMissing(String table, List<StoredColumn> columns) throws SQLException {
        Set<String> existing = columns(table).stream().map(StoredColumn::name).collect(Collectors.toSet());
        for (StoredColumn column : columns) {
            if (!existing.contains(column.name())) {
                queries.update("ALTER TABLE landfall." + quoted(table) + " ADD COLUMN " + definition(column));
            }
        }
    }

    private static String definition(StoredColumn column) {
        return quoted(column.name()) + " " + column.type();
    }

    /** Makes the title of each column its comment. */
    void comment(String dataset, Map<String, String> titles) throws SQLException {
        String table = name(dataset, fullName(dataset));
        TableColumns columns = new TableColumns(columns(table));
        Map<String, String> comments = new LinkedHashMap<>();
        titles.forEach((name, title) ->
                columns.holding(name).forEach(column -> comments.put(column.name(), StoredText.withoutNul(title))));
        List<String> changes = queries.texts(
                "SELECT format('COMMENT ON COLUMN %s.%I IS %L', attrelid::regclass, attname, title)"
                        + " FROM unnest(?::name[], ?::text[]) AS wanted (name, title) JOIN pg_attribute ON attname = name"
                        + " WHERE attrelid = to_regclass('landfall.' || quote_ident(?))"
                        + " AND coalesce(col_description(attrelid, attnum), '') <> title",
                comments.keySet().toArray(String[]::new), comments.values().toArray(String[]::new), table);
        for (String change : changes) {
            queries.update(change);
        }
    }

    void drop(String dataset) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String table : of(dataset)) {
                statement.execute("DROP TABLE landfall." + quoted(table));
            }
            statement.execute("DELETE FROM landfall.tables WHERE dataset = '" + dataset + "'");
        }
    }

    /** The columns of a table in their order; none if there is no such table. */
    List<StoredColumn> columns(String table) throws SQLException {
        return queries.rows(
                "SELECT attname, format_type(atttypid, atttypmod), coalesce(full_name, '') FROM pg_attribute"
                        + " LEFT JOIN landfall._columns ON table_name = ? AND name = attname::text COLLATE \"default\""
                        + " WHERE attnum > 0 AND NOT attisdropped"
                        + " AND attrelid = to_regclass('landfall.' || quote_ident(?)) ORDER BY attnum",
                row -> new StoredColumn(row.getString(1), row.getString(2), row.getString(3)),
                table,
                table);
    }
}
