package io.landfall.publish.postgres;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.publish.targets.Target;
import io.landfall.totals.jdbc.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** Takes single rows out of a dataset's table. Under {@code sameKey} they move into the second table, and come back from there. */
final class EndedRows {
    private static final int ROWS_PER_STATEMENT = 100_000;

    private final Queries queries;
    private final Target.Dataset dataset;
    private final SameKeyTable tables;

    EndedRows(Connection connection, Target.Dataset dataset, SameKeyTable tables) {
        this.queries = new Queries(connection);
        this.dataset = dataset;
        this.tables = tables;
    }

    /** The rows of a file that are in the second table. */
    RowSet of(int file) throws SQLException {
        if (dataset.rules().sameKey().isEmpty() || !tables.exists(tables.ended())) {
            return RowSet.NONE;
        }
        index(tables.ended());
        RowSet.Builder rows = new RowSet.Builder();
        String runs =
                "SELECT min(_row), max(_row) FROM (SELECT _row, _row - dense_rank() OVER (ORDER BY _row) AS run FROM "
                        + tables.ended() + " WHERE _file = ?) AS numbered GROUP BY run ORDER BY 1";
        queries.rows(runs, run -> LongStream.rangeClosed(run.getLong(1), run.getLong(2)), file)
                .forEach(run -> run.forEachOrdered(rows::add));
        return rows.build();
    }

    /** Ends rows, by the numbers of their files. */
    void end(Map<Integer, RowSet> rows) throws SQLException {
        if (dataset.rules().sameKey().isEmpty()) {
            delete(tables.counting(), rows, "");
            return;
        }
        tables.complete();
        String listed = rejecting("moved")
                .map(insert -> ", listed AS (" + insert + ") ")
                .orElse("");
        delete(tables.counting(), rows, listed + "INSERT INTO " + tables.ended() + " TABLE moved");
    }

    /** Lists the rows that new files have in the second table as rejected, if the contract says so. */
    void listRejected(Set<Integer> files) throws SQLException {
        Optional<String> insert = files.isEmpty() ? Optional.empty() : rejecting(tables.ended());
        if (insert.isPresent()) {
            index(tables.ended());
            queries.update(insert.get() + " WHERE _file = ANY (?)", (Object)
                    files.stream().mapToInt(Integer::intValue).toArray());
        }
    }

    /** The statement that lists the rows of a table as rejected. */
    private Optional<String> rejecting(String table) throws SQLException {
        Optional<PublishRules.SameKey> rule = dataset.rules().sameKey();
        Optional<TableKey> key = rejects() ? tables.key(rule.orElseThrow()) : Optional.empty();
        return key.map(found -> "INSERT INTO landfall.rejects SELECT '" + dataset.name() + "', _file, _row, NULL, '"
                + String.join(", ", rule.orElseThrow().columns()) + "', '" + KeyRule.RULE + "', concat_ws(', ', "
                + found.values() + "), '" + KeyRule.REASON + "', NULL FROM " + table + " AS row");
    }

    /** Moves rows back from the second table. */
    void revive(Map<Integer, RowSet> rows) throws SQLException {
        String unlist = ", unlisted AS (DELETE FROM landfall.rejects WHERE rule = '" + KeyRule.RULE
                + "' AND (_file, _row) IN (SELECT _file, _row FROM moved)) ";
        delete(tables.ended(), rows, (rejects() ? unlist : "") + "INSERT INTO " + tables.counting() + " TABLE moved");
    }

    private boolean rejects() {
        return dataset.rules()
                .sameKey()
                .filter(rule -> rule.kept() == PublishRules.Kept.REJECT)
                .isPresent();
    }

    /**
     * Deletes rows.
     *
     * @param rows stored rows, or {@link RowSet#ALL}
     * @param then the rest of a statement that reads them as {@code moved}, or nothing
     */
    private void delete(String table, Map<Integer, RowSet> rows, String then) throws SQLException {
        if (rows.values().stream().allMatch(RowSet::isEmpty) || !tables.exists(table)) {
            return;
        }
        index(table);
        UnaryOperator<String> statement = condition -> then.isEmpty()
                ? "DELETE FROM " + table + " WHERE " + condition
                : "WITH moved AS (DELETE FROM " + table + " WHERE " + condition + " RETURNING *) " + then;
        // With OFFSET, each row is looked up in the index whatever the statistics say.
        String single = statement.apply(
                "ctid = ANY (ARRAY(SELECT found.place FROM unnest(?::integer[], ?::bigint[]) AS wanted (file, number),"
                        + " LATERAL (SELECT ctid AS place FROM " + table
                        + " AS stored WHERE _file = wanted.file AND _row = wanted.number OFFSET 0) AS found))");
        int[] files = new int[ROWS_PER_STATEMENT];
        long[] numbers = new long[ROWS_PER_STATEMENT];
        int size = 0;
        for (Map.Entry<Integer, RowSet> file : rows.entrySet()) {
            if (file.getValue().equals(RowSet.ALL)) {
                queries.update(statement.apply("_file = ?"), file.getKey());
                continue;
            }
            for (RowSet.Run run : file.getValue().runs()) {
                for (long row = run.first(); row <= run.last(); row++) {
                    files[size] = file.getKey();
                    numbers[size++] = row;
                    if (size == ROWS_PER_STATEMENT) {
                        queries.update(single, files, numbers);
                        size = 0;
                    }
                }
            }
        }
        queries.update(single, Arrays.copyOf(files, size), Arrays.copyOf(numbers, size));
    }

    /** Made when it is first needed, so that a dataset without ended rows does not pay for it. */
    private void index(String table) throws SQLException {
        if (queries.numbers(
                        "SELECT 1 FROM pg_index WHERE indrelid = to_regclass(?) AND pg_get_indexdef(indexrelid) LIKE '% btree (_file, _row)'",
                        table)
                .isEmpty()) {
            queries.update("CREATE INDEX ON " + table + " (_file, _row)");
        }
    }
}
