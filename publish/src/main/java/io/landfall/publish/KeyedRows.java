package io.landfall.publish;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A table with one row for each key, whatever files have such rows. The other rows wait in a second table, until the file
 * whose row is shown is corrected or withdrawn. So the table follows from the files alone, in whatever order they came.
 */
final class KeyedRows {
    /** End of the second table's name. No dataset and no further table can have it. */
    private static final String WAITING = "$same_key";

    /** PostgreSQL cuts names that are longer than 63 characters. */
    private static final int LONGEST = 50;

    private final Connection connection;
    private final String dataset;
    private final String shown;
    private final String waiting;

    /** The rows of a dataset. */
    KeyedRows(Connection connection, String dataset) {
        this.connection = connection;
        this.dataset = dataset;
        this.shown = "landfall." + RowTables.quoted(RowTables.name(dataset));
        this.waiting = "landfall." + RowTables.quoted(waiting(dataset));
    }

    /** Where rows of a dataset enter, if it has one row for each key. */
    static String waiting(String dataset) {
        String table = RowTables.name(dataset);
        return (table.length() <= LONGEST
                        ? table
                        : table.substring(0, LONGEST - 9) + "$" + Integer.toHexString(table.hashCode()))
                + WAITING;
    }

    private void execute(String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
    }

    /** Whether the second table is there. */
    boolean hasWaiting() throws SQLException {
        return new RowTables(connection).of(dataset).contains(waiting(dataset));
    }

    /** Brings the tables into the form that the contract asks for, as far as they have the columns of the key. */
    void follow(Optional<SameKey> rule) throws SQLException {
        if (hasWaiting()) {
            execute(
                    "DROP INDEX landfall." + RowTables.quoted(waiting(dataset) + "$"),
                    "INSERT INTO " + shown + " SELECT * FROM " + waiting,
                    "DROP TABLE " + waiting,
                    "DELETE FROM landfall.tables WHERE name = '" + waiting(dataset) + "'",
                    "DELETE FROM landfall.rejects WHERE rule = 'sameKey' AND dataset = '" + dataset + "'");
        }
        if (rule.isPresent()
                && new RowTables(connection)
                        .columns(RowTables.name(dataset))
                        .keySet()
                        .containsAll(rule.get().columns())) {
            String key = names(rule.get().columns());
            execute(
                    "CREATE TABLE " + waiting + " (LIKE " + shown + ")",
                    "CREATE INDEX ON " + waiting + " (" + key + ")",
                    "CREATE INDEX ON " + waiting + " USING brin (_file) WITH (pages_per_range = 16)",
                    "INSERT INTO landfall.tables VALUES ('" + waiting(dataset) + "', '" + dataset + "')",
                    "INSERT INTO " + waiting + " SELECT * FROM " + shown,
                    "DELETE FROM " + shown);
            new Readers(connection).allow(dataset, waiting(dataset));
            settle(rule.get(), "SELECT " + key + " FROM " + waiting);
            execute("CREATE UNIQUE INDEX " + RowTables.quoted(waiting(dataset) + "$") + " ON " + shown + " (" + key
                    + ")");
        }
    }

    /** Shows the right rows after those of some files have entered. */
    void entered(Optional<SameKey> rule, Collection<Integer> files) throws SQLException {
        if (rule.isPresent() && !files.isEmpty() && hasWaiting()) {
            settle(rule.get(), "SELECT " + names(rule.get().columns()) + " FROM " + waiting + " WHERE " + isOf(files));
        }
    }

    /** Removes rows of some files, and shows others with their keys. */
    void remove(Optional<SameKey> rule, Collection<Integer> files) throws SQLException {
        if (rule.isEmpty() || files.isEmpty() || !hasWaiting()) {
            return;
        }
        execute("CREATE TEMP TABLE left_keys ON COMMIT DROP AS SELECT "
                + names(rule.get().columns()) + " FROM " + shown + " WHERE " + isOf(files));
        execute("DELETE FROM " + shown + " WHERE " + isOf(files), "DELETE FROM " + waiting + " WHERE " + isOf(files));
        settle(rule.get(), "SELECT * FROM left_keys");
        execute("DROP TABLE left_keys");
    }

    private static String isOf(Collection<Integer> files) {
        return "_file IN (" + files.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")";
    }

    private static String names(List<String> columns) {
        return columns.stream().map(RowTables::quoted).collect(Collectors.joining(", "));
    }

    /** Chooses again among all rows that have one of these keys. Rows without a key, from older contracts, are all shown. */
    private void settle(SameKey rule, String keys) throws SQLException {
        String order = new KeyRule(rule).precedence("file.modified_at", "file.name COLLATE \"C\"", "row._row");
        String key = each(rule, "row.%s", ", ");
        execute(
                "CREATE TEMP TABLE touched ON COMMIT DROP AS SELECT DISTINCT * FROM (" + keys + ") AS keys",
                "ANALYZE touched",
                "WITH moved AS (DELETE FROM " + shown + " AS row USING touched WHERE " + isTouched(rule)
                        + " RETURNING row.*) INSERT INTO " + waiting + " SELECT * FROM moved",
                "WITH best AS (SELECT DISTINCT ON (" + key + ") row.ctid AS _place FROM " + waiting
                        + " AS row JOIN touched ON " + isTouched(rule)
                        + " JOIN landfall.files AS file ON file._file = row._file ORDER BY " + key
                        + ", " + order + "),"
                        + " moved AS (DELETE FROM " + waiting + " AS row USING best WHERE row.ctid = best._place"
                        + " RETURNING row.*) INSERT INTO " + shown + " SELECT * FROM moved",
                "WITH moved AS (DELETE FROM " + waiting + " AS row WHERE " + each(rule, "row.%s IS NULL", " OR ")
                        + " RETURNING row.*) INSERT INTO " + shown + " SELECT * FROM moved");
        if (rule.kept() == Kept.REJECT) {
            reject(rule);
        }
        execute("DROP TABLE touched");
    }

    private static String each(SameKey rule, String term, String between) {
        return rule.columns().stream()
                .map(column -> term.replace("%s", RowTables.quoted(column)))
                .collect(Collectors.joining(between));
    }

    private static String isTouched(SameKey rule) {
        return each(rule, "row.%s = touched.%s", " AND ");
    }

    private void reject(SameKey rule) throws SQLException {
        execute("DELETE FROM landfall.rejects AS rejected USING " + shown + " AS row JOIN touched ON " + isTouched(rule)
                + " WHERE rejected.rule = 'sameKey' AND rejected.dataset = '" + dataset
                + "' AND rejected._file = row._file AND rejected._row = row._row");
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO landfall.rejects SELECT ?, row._file, row._row, NULL, ?, 'sameKey', concat_ws(', ', "
                        + each(rule, "row.%s", ", ") + "), ?, NULL FROM "
                        + waiting
                        + " AS row JOIN touched ON " + isTouched(rule)
                        + " WHERE NOT EXISTS (SELECT FROM landfall.rejects AS rejected WHERE rejected._file = row._file"
                        + " AND rejected._row = row._row AND rejected.rule = 'sameKey')")) {
            insert.setString(1, dataset);
            insert.setString(2, String.join(", ", rule.columns()));
            insert.setString(3, KeyRule.REASON);
            insert.execute();
        }
    }
}
