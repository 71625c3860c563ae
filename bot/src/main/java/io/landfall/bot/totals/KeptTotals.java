package io.landfall.bot.totals;

import io.landfall.bot.database.Database;
import io.landfall.bot.database.DatabaseException;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.table.RowsDatabase;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.dataset.DatasetContract;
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
import java.util.function.Function;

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
    private final Runnable onChange;
    private final Clock clock;
    private final Signal wanted = new Signal();
    private final Map<List<String>, Kept> kept = new ConcurrentHashMap<>();

    /** Calls {@code onChange} whenever it has other totals. */
    public KeptTotals(Database database, RowsDatabase rows, Runnable onChange, Clock clock) {
        this.database = database;
        this.rows = rows;
        this.onChange = onChange;
        this.clock = clock;
    }

    /**
     * What is known now.
     *
     * @param totals empty until they were computed once
     * @param failure why the last query failed
     */
    public record Known(Optional<SenderTotals> totals, Optional<String> failure) {}

    private static final class Kept {
        private final TotalsQuery query;
        private volatile Instant askedAt;
        private volatile Known known = new Known(Optional.empty(), Optional.empty());
        private Optional<TotalsQuery.Version> version = Optional.empty();
        private Instant restsUntil = Instant.MIN;

        private Kept(TotalsQuery query, Instant askedAt) {
            this.query = query;
            this.askedAt = askedAt;
        }
    }

    /** The totals of a dataset with the sums of a column. Never waits. */
    public Known of(DatasetContract contract, Optional<String> column) {
        Kept one = kept.computeIfAbsent(
                List.of(contract.sha256(), column.orElse("")),
                key -> new Kept(new TotalsQuery(contract, column), clock.instant()));
        one.askedAt = clock.instant();
        Known known = one.known;
        if (known.totals().isEmpty() && known.failure().isEmpty()) {
            wanted.raise();
        }
        return known;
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
            Known now = compute(one);
            one.restsUntil = begin.plus(Duration.between(begin, clock.instant()).multipliedBy(REST));
            if (!now.equals(one.known)) {
                one.known = now;
                onChange.run();
            }
        }
        return INTERVAL;
    }

    private Known compute(Kept one) {
        try {
            if (!rows.isThere() || !one.query.isPublished()) {
                return database.inTransaction(bot ->
                        ifChanged(one, one.query.countedVersion(bot), version -> one.query.counted(bot, version)));
            }
            try (Connection connection = rows.connect(TIMEOUT)) {
                Transaction published = new Transaction(connection);
                return ifChanged(
                        one, one.query.publishedVersion(published), version -> one.query.published(published, version));
            }
        } catch (SQLException | DatabaseException e) {
            return new Known(
                    one.known.totals(),
                    Optional.of(String.valueOf(
                            Objects.requireNonNullElse(e.getCause(), e).getMessage())));
        }
    }

    private static Known ifChanged(
            Kept one, TotalsQuery.Version version, Function<TotalsQuery.Version, SenderTotals> query) {
        Optional<SenderTotals> totals =
                one.version.equals(Optional.of(version)) ? one.known.totals() : Optional.of(query.apply(version));
        one.version = Optional.of(version);
        return new Known(totals, Optional.empty());
    }
}
