package io.landfall.bot.state.dataset;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of each dataset, for all threads of the bot. Events and the results of commands wake it. It also polls, at the cost of one
 * request a dataset, since some changes have no event.
 */
public final class Histories implements EventReaction {
    private static final Logger LOG = LoggerFactory.getLogger(Histories.class);
    private static final Duration POLL = Duration.ofSeconds(10);

    private final LedgerFiles hdfs;
    private final Datasets datasets;
    private final Signal signal = new Signal();
    private final Map<String, FollowedHistory> followed = new ConcurrentHashMap<>();
    private final Set<String> woken = ConcurrentHashMap.newKeySet();
    private final List<BiConsumer<String, History.News>> listeners = new CopyOnWriteArrayList<>();
    private boolean isListed;
    private long nextPoll = System.nanoTime();

    /** Reads nothing yet. */
    public Histories(LedgerFiles hdfs, Datasets datasets) {
        this.hdfs = hdfs;
        this.datasets = datasets;
    }

    /**
     * Reads the state as it was followed so far, without waiting for HDFS; empty until it was followed once.
     *
     * @param reader runs under a lock: it does no I/O, and keeps neither the state nor its collections
     */
    public <T> Optional<T> read(String dataset, Function<DatasetState, T> reader) {
        return Optional.ofNullable(followed.get(dataset)).flatMap(history -> history.read(reader));
    }

    /** Whether the job has finished a generation. The lists of files may show that much later. */
    public boolean hasSeen(FileRef file) {
        return read(file.dataset(), state -> state.hasSeen(file)).orElse(false);
    }

    /** As {@link #read}, after asking HDFS for news. */
    public <T> T readNewest(String dataset, Function<DatasetState, T> reader) throws IOException {
        refresh(dataset);
        return read(dataset, reader).orElseThrow();
    }

    /** Calls the listener with a dataset and its news, once the state has them. It must not block or throw. */
    public void onNews(BiConsumer<String, History.News> listener) {
        listeners.add(listener);
    }

    /** Reads the news of a dataset now. */
    public void refresh(String dataset) throws IOException {
        followed.computeIfAbsent(dataset, any -> new FollowedHistory(hdfs, dataset))
                .refresh(news -> listeners.forEach(listener -> listener.accept(dataset, news)));
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        finished(event.data()).ifPresent(file -> transaction.afterCommit(() -> wake(file.dataset())));
        if (event.type() == EventType.COMMAND_RESULT || event.type() == EventType.DATASETS) {
            transaction.afterCommit(() -> known().forEach(this::wake));
        }
    }

    private static Optional<FileRef> finished(EventData data) {
        return switch (data) {
            case EventData.FileSealed event -> Optional.of(event.file());
            case EventData.FileFailed event -> Optional.of(event.file());
            case EventData.FileCorrected event -> Optional.of(event.file());
            case EventData.FileWithdrawn event -> Optional.of(event.file());
            default -> Optional.empty();
        };
    }

    private void wake(String dataset) {
        woken.add(dataset);
        signal.raise();
    }

    private List<String> known() {
        return Stream.concat(datasets.all().stream().map(EventData.Dataset::dataset), followed.keySet().stream())
                .toList();
    }

    /** Raised when there may be news. */
    public Signal signal() {
        return signal;
    }

    /** Refreshes the datasets that are due; returns when to do it again. One that can't be read does not hold up the others. */
    public synchronized Duration follow() {
        if (System.nanoTime() - nextPoll >= 0) {
            nextPoll = System.nanoTime() + POLL.toNanos();
            woken.addAll(known());
            findAll();
        }
        for (String dataset : List.copyOf(woken)) {
            woken.remove(dataset);
            if (datasets.isDeleted(dataset)) {
                followed.remove(dataset);
                continue;
            }
            try {
                refresh(dataset);
                datasets.readOlder(
                        hdfs,
                        dataset,
                        () -> read(dataset, DatasetState::counting).orElse(List.of()));
            } catch (IOException | UncheckedIOException e) {
                LOG.warn(
                        "the history of {} can't be read; trying again in {} s: {}",
                        dataset,
                        POLL.toSeconds(),
                        e.toString());
            }
        }
        return Duration.ofNanos(Math.max(0, nextPoll - System.nanoTime())).plusMillis(1);
    }

    /** Datasets without a contract have files too. */
    private void findAll() {
        try {
            if (!isListed) {
                hdfs.names(Layout.LEDGER).stream()
                        .filter(name -> FileRef.isDataset(name) && !name.equals(Layout.PROBE))
                        .forEach(woken::add);
                isListed = true;
            }
        } catch (IOException e) {
            LOG.warn("the ledger can't be listed; trying again in {} s: {}", POLL.toSeconds(), e.toString());
        }
    }
}
