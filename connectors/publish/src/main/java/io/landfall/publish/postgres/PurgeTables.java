package io.landfall.publish.postgres;

import io.landfall.contract.internal.runtime.Polling;
import io.landfall.contract.message.Message;
import io.landfall.publish.targets.UnpublishableException;
import io.landfall.totals.jdbc.Queries;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Rewrites a dataset's tables once after each erasure. DELETE and a plain VACUUM leave the bytes of rows in the files of tables and
 * indexes, and samples of them in the planner's statistics.
 *
 * @param queries outside of a transaction, as VACUUM demands
 */
record PurgeTables(Queries queries, String dataset) {
    /** Enough for the page's queries to end. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** VACUUM FULL copies the deleted rows that a transaction from before the note of the erasure might see. */
    private static final String OLDER_TRANSACTIONS = """
            SELECT pid FROM pg_stat_activity, landfall._erasures AS note WHERE dataset = ? AND (age(backend_xid) > age(note.xmin)
              OR datname = current_database() AND age(backend_xmin) > age(note.xmin))""";

    void after(String erased) throws SQLException, InterruptedException {
        List<Integer> purged = queries.numbers(
                "SELECT purged::int FROM landfall._erasures WHERE dataset = ? AND digest = md5(?)", dataset, erased);
        if (purged.contains(1)) {
            return;
        }
        if (purged.isEmpty()) {
            queries.update(
                    "INSERT INTO landfall._erasures VALUES (?, md5(?), false)"
                            + " ON CONFLICT (dataset) DO UPDATE SET digest = EXCLUDED.digest, purged = false",
                    dataset,
                    erased);
        }
        if (!Polling.until(
                TIMEOUT,
                Duration.ofMillis(100),
                () -> queries.numbers(OLDER_TRANSACTIONS, dataset).isEmpty())) {
            throw new UnpublishableException(Message.of("deletion.open-transaction"));
        }
        List<String> tables = new ArrayList<>(List.of("rejects", "parameters"));
        tables.addAll(new RowTables(queries.connection()).of(dataset));
        for (String table : tables) {
            rewrite("landfall." + Queries.quoted(table));
        }
        queries.update("VACUUM FULL pg_statistic");
        queries.update("UPDATE landfall._erasures SET purged = true WHERE dataset = ?", dataset);
    }

    private void rewrite(String table) throws SQLException {
        queries.update("VACUUM FULL " + table);
        // ANALYZE keeps the old statistics of a table that is empty now.
        if (queries.number("SELECT has_table_privilege('pg_statistic', 'DELETE')::int") == 1) {
            queries.update("DELETE FROM pg_statistic WHERE starelid = to_regclass(?)", table);
        }
        queries.update("ANALYZE " + table);
    }
}
