package io.landfall.publish.postgres;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.publish.targets.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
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
    private final String table;
    private final String shown;
    private final String waiting;

    /** The rows of a dataset. */
    KeyedRows(Connection connection, String dataset) throws SQLException {
        this.connection = connection;
        this.dataset = dataset;
        this.table = new RowTables(connection).name(dataset, RowTables.fullName(dataset));
        this.shown = "landfall." + Queries.quoted(table);
        this.waiting = "landfall." + Queries.quoted(waitingTable());
    }

    /** Where rows of the dataset enter, if it has one row for each key. */
    String waitingTable() {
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
        return new RowTables(connection).of(dataset).contains(waitingTable());
    }

    private String index() {
        return Queries.quoted(waitingTable() + "$");
    }

    /** Whether the key has a B-tree, which takes no long values. */
    boolean limitsKeyLength() throws SQLException {
        return new Queries(connection)
                .texts(
                        "SELECT amname FROM pg_class JOIN pg_am ON pg_am.oid = relam WHERE pg_class.oid = to_regclass(?)",
                        "landfall." + index())
                .contains("btree");
    }

    /** The key in the columns that the table has now. */
    Optional<TableKey> key(SameKey rule) throws SQLException {
        return TableKey.of(rule.columns(), new TableColumns(new RowTables(connection).columns(table)));
    }

    /** Brings the tables into the form that the contract asks for, as far as they have the columns of the key. */
    void follow(Optional<SameKey> rule) throws SQLException {
        if (hasWaiting()) {
            execute(
                    "DROP INDEX IF EXISTS landfall." + index(),
                    "INSERT INTO " + shown + " SELECT * FROM " + waiting,
                    "DROP TABLE " + waiting,
                    "DELETE FROM landfall.tables WHERE name = '" + waitingTable() + "'",
                    "DELETE FROM landfall.rejects WHERE rule = 'sameKey' AND dataset = '" + dataset + "'");
        }
        Optional<TableKey> key = rule.isPresent() ? key(rule.get()) : Optional.empty();
        if (key.isPresent()) {
            execute(
                    "CREATE TABLE " + waiting + " (LIKE " + shown + ")",
                    "CREATE INDEX ON " + waiting + " USING brin (_file) WITH (pages_per_range = 16)",
                    "INSERT INTO landfall.tables VALUES ('" + waitingTable() + "', '" + dataset + "')",
                    "INSERT INTO " + waiting + " SELECT * FROM " + shown,
                    "DELETE FROM " + shown);
            new Readers(connection).allow(dataset, waitingTable());
            Optional<TableKey.Index> index = key.get().index(new Queries(connection), waiting);
            settle(rule.get(), key.get(), keysOf(key.get(), waiting, "true"));
            if (index.isPresent()) {
                String kind = index.get().canBeUnique() ? "UNIQUE INDEX " : "INDEX ";
                execute(
                        "CREATE INDEX ON " + waiting + " " + index.get().definition(),
                        "CREATE " + kind + index() + " ON " + shown + " "
                                + index.get().definition());
            }
        }
    }

    /** Shows the right rows after those of some files have entered. */
    void entered(Optional<SameKey> rule, Collection<Integer> files) throws SQLException {
        if (rule.isPresent() && !files.isEmpty() && hasWaiting()) {
            TableKey key = key(rule.get()).orElseThrow();
            settle(rule.get(), key, keysOf(key, waiting, isOf(files)));
        }
    }

    /** Removes rows of some files, and shows others with their keys. */
    void remove(Optional<SameKey> rule, Collection<Integer> files) throws SQLException {
        if (rule.isEmpty() || files.isEmpty() || !hasWaiting()) {
            return;
        }
        TableKey key = key(rule.get()).orElseThrow();
        execute("CREATE TEMP TABLE left_keys ON COMMIT DROP AS " + keysOf(key, shown, isOf(files)));
        execute("DELETE FROM " + shown + " WHERE " + isOf(files), "DELETE FROM " + waiting + " WHERE " + isOf(files));
        settle(rule.get(), key, "SELECT * FROM left_keys");
        execute("DROP TABLE left_keys");
    }

    private static String isOf(Collection<Integer> files) {
        return "_file IN (" + files.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")";
    }

    private static String keysOf(TableKey key, String table, String condition) {
        return "SELECT " + key.selected() + " FROM " + table + " AS row WHERE " + condition;
    }

    /** Chooses again among all rows that have one of these keys. Rows without a key, from older contracts, are all shown. */
    private void settle(SameKey rule, TableKey key, String keys) throws SQLException {
        String order = new KeyRule(rule).precedence("file.modified_at", "file.name COLLATE \"C\"", "row._row");
        execute(
                "CREATE TEMP TABLE touched ON COMMIT DROP AS SELECT DISTINCT * FROM (" + keys + ") AS keys",
                "ANALYZE touched",
                "WITH moved AS (DELETE FROM " + shown + " AS row USING touched WHERE " + key.matches("touched")
                        + " RETURNING row.*) INSERT INTO " + waiting + " SELECT * FROM moved",
                "WITH best AS (SELECT DISTINCT ON (" + key.values() + ") row.ctid AS _place FROM " + waiting
                        + " AS row JOIN touched ON " + key.matches("touched")
                        + " JOIN landfall.files AS file ON file._file = row._file ORDER BY " + key.values()
                        + ", " + order + "),"
                        + " moved AS (DELETE FROM " + waiting + " AS row USING best WHERE row.ctid = best._place"
                        + " RETURNING row.*) INSERT INTO " + shown + " SELECT * FROM moved",
                "WITH moved AS (DELETE FROM " + waiting + " AS row WHERE " + key.isIncomplete()
                        + " RETURNING row.*) INSERT INTO " + shown + " SELECT * FROM moved");
        if (rule.kept() == Kept.REJECT) {
            reject(rule, key);
        }
        execute("DROP TABLE touched");
    }

    private void reject(SameKey rule, TableKey key) throws SQLException {
        execute("DELETE FROM landfall.rejects AS rejected USING " + shown + " AS row JOIN touched ON "
                + key.matches("touched")
                + " WHERE rejected.rule = 'sameKey' AND rejected.dataset = '" + dataset
                + "' AND rejected._file = row._file AND rejected._row = row._row");
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO landfall.rejects SELECT ?, row._file, row._row, NULL, ?, 'sameKey', concat_ws(', ', "
                        + key.values() + "), ?, NULL FROM "
                        + waiting
                        + " AS row JOIN touched ON " + key.matches("touched")
                        + " WHERE NOT EXISTS (SELECT FROM landfall.rejects AS rejected WHERE rejected._file = row._file"
                        + " AND rejected._row = row._row AND rejected.rule = 'sameKey')")) {
            insert.setString(1, dataset);
            insert.setString(2, String.join(", ", rule.columns()));
            insert.setString(3, KeyRule.REASON);
            insert.execute();
        }
    }
}
