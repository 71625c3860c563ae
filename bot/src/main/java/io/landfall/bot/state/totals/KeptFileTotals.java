package io.landfall.bot.state.totals;

import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.totals.jdbc.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Adds up single files in the background, over one connection, however many senders wait for their receipts. */
public final class KeptFileTotals {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MAX_IDLE = Duration.ofMinutes(10);

    /** A file that is not published so long after its seal is reported without totals. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private final RowsDatabase rows;
    private final Clock clock;
    private final Signal wanted = new Signal();
    private final Map<String, Kept> kept = new ConcurrentHashMap<>();

    public KeptFileTotals(RowsDatabase rows, Clock clock) {
        this.rows = rows;
        this.clock = clock;
    }

    private static final class Kept {
        private final TotalsQuery query;
        private final FileRef file;
        private volatile Instant askedAt;
        private volatile boolean isWanted;
        private volatile boolean wasTried;
        private String version = "";
        private volatile Optional<FileTotals> totals = Optional.empty();

        private Kept(TotalsQuery query, FileRef file, Instant askedAt) {
            this.query = query;
            this.file = file;
            this.askedAt = askedAt;
        }
    }

    /** The totals of a file; empty if it is worth asking again. Never waits. */
    public Optional<FileTotals> of(DatasetContract contract, FileRef file, Instant sealed) {
        TotalsQuery query = new TotalsQuery(contract);
        if (!rows.isThere() || !query.isPublished()) {
            return Optional.of(FileTotals.NONE);
        }
        Instant now = clock.instant();
        Kept one = kept.computeIfAbsent(file.key() + " " + contract.sha256(), key -> new Kept(query, file, now));
        boolean wasTried = one.wasTried;
        one.askedAt = now;
        one.isWanted = true;
        if (!wasTried) {
            wanted.raise();
        }
        return one.totals.or(() -> Optional.of(FileTotals.NONE)
                .filter(any -> wasTried && sealed.plus(MAX_WAIT).isBefore(now)));
    }

    /** Is raised when a new file is asked for. */
    public Signal signal() {
        return wanted;
    }

    /** Looks for the files that were asked for; returns when to do it next. */
    public synchronized Duration refresh() {
        kept.values().removeIf(one -> one.askedAt.plus(MAX_IDLE).isBefore(clock.instant()));
        List<Kept> open = kept.values().stream().filter(one -> one.isWanted).toList();
        if (open.isEmpty()) {
            Instant lately = clock.instant().minus(IDLE);
            return kept.values().stream().anyMatch(one -> one.totals.isEmpty() && one.askedAt.isAfter(lately))
                    ? INTERVAL
                    : IDLE;
        }
        try (Connection connection = rows.connect(TIMEOUT)) {
            for (Kept one : open) {
                one.isWanted = false;
                Queries queries = new Queries(connection);
                PublishedFiles published = PublishedFiles.read(queries, one.file.dataset(), Optional.of(one.file));
                if (one.totals.isEmpty() || !published.version().equals(one.version)) {
                    one.totals = one.query.ofFile(queries, published);
                    one.version = published.version();
                }
                connection.commit(); // releases the locks, for which the publisher may wait
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the totals of files can't be read from " + rows, e);
        } finally {
            open.forEach(one -> one.wasTried = true);
        }
        return INTERVAL;
    }
}
