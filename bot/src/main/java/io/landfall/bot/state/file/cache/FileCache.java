package io.landfall.bot.state.file.cache;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.state.file.FileLists;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the tables of files equal to the state of each dataset. It alone writes what became of a file. After a start it compares
 * all paths by a hash, so the tables may be empty, older or newer than HDFS.
 */
public final class FileCache implements EventReaction {
    private static final Logger LOG = LoggerFactory.getLogger(FileCache.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** After so many paths the other datasets have their turn. */
    private static final int MAX_AT_ONCE = 200;

    /** A damaged entry must not hold up other files, and an outage must not flood the log. */
    private static final int MAX_FAILURES = 3;

    private final Database database;
    private final Histories histories;
    private final LedgerFiles hdfs;
    private final Listener listener;
    private final Clock clock;
    private final KnownGaps gaps;
    private final FileStates files = new FileStates();
    private final Signal signal = new Signal();
    private final Map<String, DuePaths> due = new ConcurrentHashMap<>();
    private final Map<String, Entries> entries = new HashMap<>();
    private Instant nextPoll = Instant.MIN;

    /** Is called for each generation that has changed, in the transaction that changes it. */
    @FunctionalInterface
    public interface Listener {
        /** {@code before} is empty if the tables did not have it. */
        void changed(Transaction transaction, Optional<FileState> before, FileState now);
    }

    public FileCache(Database database, Histories histories, LedgerFiles hdfs, Listener listener, Clock clock) {
        this.database = database;
        this.histories = histories;
        this.hdfs = hdfs;
        this.listener = listener;
        this.clock = clock;
        this.gaps = new KnownGaps(hdfs);
    }

    public void note(String dataset, History.News news) {
        if (news.anew()) {
            due(dataset).needsAll(true);
        }
        news.changes()
                .forEach(change -> histories
                        .read(dataset, state -> DuePaths.of(change, state))
                        .ifPresent(change.cause().by().isEmpty() ? due(dataset)::add : due(dataset)::addFirst));
        signal.raise();
    }

    /** A generation that ends after a newer one may leave the state as it is. */
    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof EventData.FileFailed failed) {
            due(failed.file().dataset()).add(List.of(failed.file().fileId()));
            transaction.afterCommit(signal::raise);
        }
    }

    private DuePaths due(String dataset) {
        return due.computeIfAbsent(dataset, any -> new DuePaths());
    }

    /** Raised when there is work. */
    public Signal signal() {
        return signal;
    }

    /** Does a part of the work; returns when to go on. */
    public synchronized Duration update() {
        if (!clock.instant().isBefore(nextPoll)) {
            nextPoll = clock.instant().plus(INTERVAL);
            due.values().forEach(DuePaths::retry);
            gaps.refresh().forEach(dataset -> due(dataset).needsAll(true));
        }
        boolean hasMore = false;
        for (String dataset : List.copyOf(due.keySet())) {
            hasMore |= histories.read(dataset, DatasetState::number).isPresent() && update(dataset, due(dataset));
        }
        return hasMore ? Duration.ZERO : INTERVAL;
    }

    private boolean update(String dataset, DuePaths paths) {
        if (paths.needsAll(false)) {
            try {
                paths.addLast(outdated(dataset));
            } catch (DatabaseException e) {
                paths.needsAll(true);
                throw e;
            }
        }
        int failures = 0;
        for (int done = 0; done < MAX_AT_ONCE; done++) {
            Optional<String> path = paths.take();
            if (path.isEmpty()) {
                entries.remove(dataset);
                return false;
            }
            try {
                updatePath(dataset, path.get());
            } catch (IOException | RuntimeException e) {
                paths.fail(path.get());
                LOG.warn("file {} of {} can't be brought up to date; trying again later", path.get(), dataset, e);
                if (++failures >= MAX_FAILURES) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The paths that differ from the state. Those of one unit follow each other. */
    private List<String> outdated(String dataset) {
        Map<String, String> cached = new HashMap<>();
        database.change(transaction -> {
            FileLists.recount(transaction, dataset);
            transaction
                    .query(
                            "select file_id, coalesce(max(basis), '') from landed_file where dataset = ? group by file_id",
                            row -> Map.entry(row.getString(1), row.getString(2)),
                            dataset)
                    .forEach(path -> cached.put(path.getKey(), path.getValue()));
        });
        List<String> outdated = new ArrayList<>();
        List<Place> places =
                histories.read(dataset, state -> List.copyOf(state.places())).orElseThrow();
        for (Place place : places) {
            String path = place.file().fileId();
            if (!state(dataset, path).map(PathState::hash).equals(Optional.ofNullable(cached.remove(path)))) {
                outdated.add(path);
            }
        }
        outdated.addAll(cached.keySet());
        LOG.debug("{} files of {} differ from its state", outdated.size(), dataset);
        return outdated;
    }

    private Optional<PathState> state(String dataset, String path) {
        return histories
                .read(dataset, state -> PathState.of(state, path, gaps::of))
                .orElseThrow();
    }

    private void updatePath(String dataset, String path) throws IOException {
        Optional<PathState> state = state(dataset, path);
        if (state.filter(PathState::awaitsCorrections).isPresent()) {
            return;
        }
        List<FileState> cached = database.inTransaction(transaction -> files.generations(transaction, path));
        Optional<PathReading> reading = state.map(known ->
                new PathReading(known, entries.computeIfAbsent(dataset, any -> new Entries(hdfs, dataset))));
        List<Recorded> news = reading.isPresent() ? reading.get().news(cached) : List.of();
        boolean isComplete = reading.map(PathReading::isComplete).orElse(true);
        int newest = state.map(known -> known.place().file().generation()).orElse(0);
        database.change(transaction -> {
            cached.stream()
                    .filter(known ->
                            known.file().generation() > newest && known.status().isPresent())
                    .forEach(known -> FileLists.remove(transaction, known.file()));
            news.forEach(recorded -> keep(transaction, recorded));
            FileLists.update(transaction, path);
            transaction.update(
                    "update landed_file set basis = case when file_key = ? then ? end where file_id = ? and (basis is not null or file_key = ?)",
                    path + "-g" + newest,
                    state.map(PathState::hash).orElse(""),
                    path,
                    path + "-g" + newest);
        });
        if (!isComplete) {
            due(dataset).fail(path);
        }
    }

    private void keep(Transaction transaction, Recorded recorded) {
        FileRef file = recorded.own().file();
        Optional<FileState> before = files.find(transaction, file.key());
        FileState now = recorded.over(before.orElse(FileState.of(file)));
        files.keep(transaction, now);
        if (!now.is(FileStatus.EXPIRED)
                && before.filter(old -> old.verdict().isPresent() && old.countingRows() != now.countingRows())
                        .isPresent()) {
            transaction.update(
                    "update file_count set revised_at = ? where dataset = ?", clock.instant(), file.dataset());
        }
        listener.changed(transaction, before, now);
    }
}
