package io.landfall.bot.state.totals;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.remark.TotalRemarks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the totals that were asked for lately up to date in the background, so that no page waits for a query over all rows. */
public final class KeptTotals {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Totals that no one asked for during this time are dropped. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(10);

    /** After a query, its dataset is left alone so many times as long as the query took. */
    private static final int REST = 10;

    private final Database database;
    private final RowsDatabase rows;
    private final DatasetRemarks states;
    private final Runnable onChange;
    private final Clock clock;
    private final Signal wanted = new Signal();
    private final Map<List<String>, Kept> kept = new ConcurrentHashMap<>();

    /** Calls {@code onChange} whenever it has other totals. */
    public KeptTotals(Database database, RowsDatabase rows, DatasetRemarks states, Runnable onChange, Clock clock) {
        this.database = database;
        this.rows = rows;
        this.states = states;
        this.onChange = onChange;
        this.clock = clock;
    }

    /**
     * What is known now.
     *
     * @param totals empty until they were computed once
     * @param remarks on these totals
     * @param isBehind whether a file that counts may not have been published when they were computed
     * @param failure why the last query failed
     */
    public record Known(
            Optional<SenderTotals> totals,
            Optional<SenderRemarks> remarks,
            boolean isBehind,
            Optional<String> failure) {}

    private static final class Kept {
        private final DatasetContract contract;
        private final Optional<String> column;
        private volatile Instant askedAt;
        private volatile Known known = new Known(Optional.empty(), Optional.empty(), true, Optional.empty());
        private volatile String state = "";
        private String files = "";
        private String lookups = "";
        private Instant restsUntil = Instant.MIN;

        private Kept(DatasetContract contract, Optional<String> column, Instant askedAt) {
            this.contract = contract;
            this.column = column;
            this.askedAt = askedAt;
        }
    }

    /** The totals of a dataset with the sums of a column. Never waits. */
    public Known of(DatasetContract contract, Optional<String> column) {
        Kept one = kept.computeIfAbsent(
                List.of(contract.sha256(), column.orElse("")), key -> new Kept(contract, column, clock.instant()));
        one.askedAt = clock.instant();
        boolean isOlder = !one.state.equals(states.stamp(contract.dataset()));
        Known known = one.known;
        if (known.totals().isEmpty() && known.failure().isEmpty()) {
            wanted.raise();
        }
        return new Known(known.totals(), known.remarks(), known.isBehind() || isOlder, known.failure());
    }

    /** Whether a contract has all rows published; otherwise its totals only count rows. */
    public static boolean isPublished(DatasetContract contract) {
        return new TotalsQuery(contract).isPublished();
    }

    /** Is raised when new totals are asked for. */
    public Signal signal() {
        return wanted;
    }

    /** Computes those again whose files have changed; returns when to do it next. */
    public synchronized Duration refresh() {
        kept.values().removeIf(one -> one.askedAt.plus(MAX_IDLE).isBefore(clock.instant()));
        for (Kept one : kept.values()) {
            Instant begin = clock.instant();
            if (begin.isBefore(one.restsUntil)) {
                continue;
            }
            Known before = one.known;
            compute(one);
            one.restsUntil = begin.plus(Duration.between(begin, clock.instant()).multipliedBy(REST));
            if (!before.equals(one.known)) {
                onChange.run();
            }
        }
        return INTERVAL;
    }

    private void compute(Kept one) {
        TotalsQuery query = new TotalsQuery(one.contract);
        try {
            String state = states.read(one.contract.dataset(), DatasetRemarks::stampOf);
            String lookups = states.lookupStamp(one.contract);
            boolean isSameState = state.equals(one.state)
                    && lookups.equals(one.lookups)
                    && one.known.failure().isEmpty();
            if (rows.isThere() && query.isPublished()) {
                try (Connection connection = rows.connect(TIMEOUT)) {
                    connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                    addUp(one, query, new Queries(connection), isSameState);
                }
            } else {
                count(one, query, isSameState);
            }
            one.state = state;
            one.lookups = lookups;
        } catch (SQLException | DatabaseException | IOException | UncheckedIOException e) {
            String reason =
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
            one.known = new Known(one.known.totals(), one.known.remarks(), one.known.isBehind(), Optional.of(reason));
        }
    }

    private void addUp(Kept one, TotalsQuery query, Queries published, boolean isSameState)
            throws SQLException, IOException {
        String dataset = one.contract.dataset();
        String files = PublishedFiles.read(published, dataset, Optional.empty()).version();
        if (isSameState && files.equals(one.files)) {
            return;
        }
        List<Version> displaced = states.read(
                dataset,
                state -> state.versions().stream()
                        .filter(version -> version.status() == Decision.Status.ACCEPTED && !state.counts(version))
                        .toList());
        Optional<SenderTotals> totals = files.equals(one.files)
                ? one.known.totals()
                : Optional.of(query.published(published, one.column, displaced));
        Map<String, Boolean> listed = PublishedFiles.listed(published, dataset);
        TotalRemarks remarks = states.of(
                one.contract,
                Optional.empty(),
                version -> !listed.getOrDefault(version.stored().file().key(), false));
        boolean isBehind = remarks.files().counting().stream()
                .anyMatch(version -> version.stored().rows() > 0
                        && !listed.containsKey(version.stored().file().key()));
        one.known = new Known(totals, Optional.of(new SenderRemarks(remarks, one.column)), isBehind, Optional.empty());
        one.files = files;
    }

    private void count(Kept one, TotalsQuery query, boolean isSameState) throws IOException {
        String files = database.inTransaction(query::countedVersion);
        if (isSameState && files.equals(one.files)) {
            return;
        }
        List<Map.Entry<Version, Long>> counting = states.read(
                one.contract.dataset(),
                state -> state.versions().stream()
                        .filter(version -> state.rows(version) > 0)
                        .map(version -> Map.entry(version, state.rows(version)))
                        .toList());
        SenderRemarks remarks =
                new SenderRemarks(states.of(one.contract, Optional.empty(), any -> false), Optional.empty());
        one.known = new Known(
                Optional.of(database.inTransaction(bot -> query.counted(bot, counting))),
                Optional.of(remarks),
                false,
                Optional.empty());
        one.files = files;
    }
}
