package io.landfall.publish.targets;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;

/** Single rows of some files, as tables in DuckDB. It is valid until another one of its name is made. */
public final class ChosenRows {
    private final String name;
    private boolean hasOnly;
    private boolean hasExcept;

    /**
     * Fills the tables.
     *
     * @param rows by the keys of the files: stored rows, or {@link RowSet#ALL} without some stored rows
     */
    public ChosenRows(LocalParts parts, String name, Map<String, RowSet> rows) throws IOException, SQLException {
        this(parts.duckdb(), name, rows);
    }

    /** The same in any DuckDB. */
    public ChosenRows(Connection connection, String name, Map<String, RowSet> rows) throws SQLException {
        this.name = name;
        Queries duckdb = new Queries(connection);
        duckdb.update("CREATE OR REPLACE TABLE " + name
                + " (_file_id VARCHAR, _generation INTEGER, kind VARCHAR, low BIGINT, high BIGINT)");
        try (DuckDBAppender runs = connection.unwrap(DuckDBConnection.class).createAppender(name)) {
            for (Map.Entry<String, RowSet> file : rows.entrySet()) {
                if (file.getValue().contains(Long.MAX_VALUE - 1)) {
                    append(runs, file.getKey(), "all", RowSet.of(0));
                    hasExcept |= append(runs, file.getKey(), "except", RowSet.ALL.minus(file.getValue()));
                } else {
                    hasOnly |= append(runs, file.getKey(), "only", file.getValue());
                }
            }
        }
    }

    /** Returns whether there are any. */
    private static boolean append(DuckDBAppender runs, String key, String kind, RowSet rows) throws SQLException {
        String fileId = PublishedVersion.fileId(key);
        int generation = PublishedVersion.generation(key);
        for (RowSet.Run run : rows.runs()) {
            runs.beginRow()
                    .append(fileId)
                    .append(generation)
                    .append(kind)
                    .append(run.first())
                    .append(run.last())
                    .endRow();
        }
        return !rows.isEmpty();
    }

    /** The chosen rows of a table, in any order, as they stand behind {@code FROM}. */
    public String of(String rows) {
        return "(SELECT * FROM " + rows + " SEMI JOIN (FROM " + name
                + " WHERE kind = 'all') USING (_file_id, _generation)"
                + (hasExcept ? " ANTI JOIN " + listed("except") : "")
                + (hasOnly ? " UNION ALL SELECT * FROM " + rows + " SEMI JOIN " + listed("only") : "") + ")";
    }

    private String listed(String kind) {
        return "(SELECT _file_id, _generation, unnest(generate_series(low, high)) AS _row FROM " + name
                + " WHERE kind = '" + kind + "') USING (_file_id, _generation, _row)";
    }
}
