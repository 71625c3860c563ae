package io.landfall.bot.totals;

import io.landfall.bot.database.Database;
import io.landfall.bot.database.DatabaseException;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.table.RowsDatabase;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.UnitRef;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out in PostgreSQL which days the rows of a file have, if its dataset has reports of days that may lack it. */
public final class FileDays {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_AT_ONCE = 100;
    private static final String REPORTED =
            "select dataset, min(made_at) as since from report where time_column is not null group by 1";
    private static final String UNKNOWN = """
            select file_key from landed_file f
            where dataset = ? and in_stored and finished_at > ? - interval '1 day'
                  and not exists (select 1 from file_days where file_key = f.file_key)
            order by seq desc limit ?
            """;

    private final Database database;
    private final RowsDatabase rows;
    private final Datasets datasets;
    private final Runnable onChange;

    /** Asks {@code rows}, and keeps the answers in {@code database}. */
    public FileDays(Database database, RowsDatabase rows, Datasets datasets, Runnable onChange) {
        this.database = database;
        this.rows = rows;
        this.datasets = datasets;
        this.onChange = onChange;
    }

    /** Returns when to do it again. */
    public Duration findNew() {
        for (Map.Entry<String, Instant> reported : database.inTransaction(transaction -> transaction.query(
                REPORTED,
                row -> Map.entry(
                        row.getString(1), Transaction.instant(row, "since").orElseThrow())))) {
            datasets.contract(reported.getKey()).ifPresent(contract -> find(contract, reported.getValue()));
        }
        return INTERVAL;
    }

    private void find(DatasetContract contract, Instant since) {
        TotalsQuery query = new TotalsQuery(contract, Optional.empty());
        Optional<String> column = contract.overview().time();
        if (!rows.isThere() || !query.isPublished() || column.isEmpty()) {
            return;
        }
        List<String> keys = database.inTransaction(transaction ->
                transaction.query(UNKNOWN, row -> row.getString(1), contract.dataset(), since, MAX_AT_ONCE));
        if (keys.isEmpty()) {
            return;
        }
        try (Connection connection = rows.connect(TIMEOUT)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            for (String key : keys) {
                query.ofFile(new Transaction(connection), new UnitRef(contract.dataset(), key).file())
                        .ifPresent(totals -> {
                            database.change(transaction -> transaction.update(
                                    "insert into file_days values (?, ?, ?, ?)",
                                    key,
                                    column,
                                    totals.first(),
                                    totals.last()));
                            onChange.run();
                        });
            }
        } catch (SQLException e) {
            throw new DatabaseException("the days of files can't be read: " + e.getMessage(), e);
        }
    }
}
