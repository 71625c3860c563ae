package io.landfall.publish.postgres;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.totals.jdbc.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** What a contract with {@code sameKey} has beside the table of its rows: a second table with the ended rows, and an index of the key. */
final class SameKeyTable {
    /** End of the second table's name. No dataset and no further table can have it. */
    private static final String SUFFIX = "$same_key";

    /** PostgreSQL cuts names that are longer than 63 characters. */
    private static final int MAX_NAME_LENGTH = 50;

    private final Connection connection;
    private final Queries queries;
    private final RowTables tables;
    private final String dataset;
    private final String table;

    SameKeyTable(Connection connection, String dataset) throws SQLException {
        this.connection = connection;
        this.queries = new Queries(connection);
        this.tables = new RowTables(connection);
        this.dataset = dataset;
        this.table = tables.name(dataset, RowTables.fullName(dataset));
    }

    String name() {
        return (table.length() <= MAX_NAME_LENGTH
                        ? table
                        : table.substring(0, MAX_NAME_LENGTH - 9) + "$" + Integer.toHexString(table.hashCode()))
                + SUFFIX;
    }

    /** The table of the rows that count, in SQL. */
    String counting() {
        return "landfall." + Queries.quoted(table);
    }

    String ended() {
        return "landfall." + Queries.quoted(name());
    }

    private String index() {
        return Queries.quoted(name() + "$");
    }

    /** Whether a table or an index is there. */
    boolean exists(String relation) throws SQLException {
        return !queries.numbers("SELECT 1 WHERE to_regclass(?) IS NOT NULL", relation)
                .isEmpty();
    }

    /** The key in the columns that the table has now. */
    Optional<TableKey> key(PublishRules.SameKey rule) throws SQLException {
        return TableKey.of(rule.columns(), new TableColumns(tables.columns(table)));
    }

    /** Makes or adds what is missing, once the dataset has a table. */
    void complete() throws SQLException {
        if (!exists(counting())) {
            return;
        }
        if (exists(ended())) {
            tables.addMissing(name(), tables.columns(table));
        } else {
            queries.update("CREATE TABLE " + ended() + " (LIKE " + counting() + ")");
            queries.update("INSERT INTO landfall.tables VALUES (?, ?)", name(), dataset);
            new Readers(connection).allow(dataset, name());
        }
    }

    /**
     * Makes the index of the key. Programs may rely on its being unique, which it is unless the key is too long or repeats among the rows
     * that count. They repeat between a new contract and its change, so a later call tries again.
     */
    void makeIndex(PublishRules.SameKey rule) throws SQLException {
        boolean isUnique = !queries.numbers(
                        "SELECT 1 FROM pg_index WHERE indexrelid = to_regclass(?) AND indisunique",
                        "landfall." + index())
                .isEmpty();
        boolean isThere = exists("landfall." + index());
        Optional<TableKey> key =
                isUnique || (isThere && !limitsKeyLength()) || !exists(ended()) ? Optional.empty() : key(rule);
        Optional<TableKey.Index> wanted = key.isPresent()
                ? key.get().index(queries, "(TABLE " + counting() + " UNION ALL TABLE " + ended() + ") AS stored")
                : Optional.empty();
        if (wanted.isEmpty()) {
            return;
        }
        String definition = index() + " ON " + counting() + " " + wanted.get().definition();
        if (wanted.get().canBeUnique() && !repeats(key.orElseThrow())) {
            dropIndex();
            queries.update("CREATE UNIQUE INDEX " + definition);
        } else if (!isThere) {
            queries.update("CREATE INDEX " + definition);
        }
    }

    private boolean repeats(TableKey key) throws SQLException {
        return !queries.numbers("SELECT 1 FROM " + counting() + " AS row WHERE ROW(" + key.values()
                        + ") IS NOT NULL GROUP BY " + key.values() + " HAVING count(*) > 1 LIMIT 1")
                .isEmpty();
    }

    /** Whether the key has a B-tree, which takes no long values. */
    boolean limitsKeyLength() throws SQLException {
        return queries.texts(
                        "SELECT amname FROM pg_class JOIN pg_am ON pg_am.oid = relam WHERE pg_class.oid = to_regclass(?)",
                        "landfall." + index())
                .contains("btree");
    }

    /** Drops the index of the key, and its twin on the second table, which releases up to 1.1 made. */
    void dropIndex() throws SQLException {
        for (String each : queries.texts(
                "SELECT indexrelid::regclass::text FROM pg_index, to_regclass(?) AS own WHERE indexrelid = own"
                        + " OR (indrelid = to_regclass(?) AND split_part(pg_get_indexdef(indexrelid), ' USING ', 2) = split_part(pg_get_indexdef(own), ' USING ', 2))",
                "landfall." + index(),
                ended())) {
            queries.update("DROP INDEX " + each);
        }
    }

    void drop() throws SQLException {
        queries.update("DROP TABLE IF EXISTS " + ended());
        queries.update("DELETE FROM landfall.tables WHERE name = ?", name());
    }
}
