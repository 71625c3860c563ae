package io.landfall.job.sealing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.UnitRef;
import io.landfall.job.storage.SplitDone;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Compares the keys of files with several splits off the task's own thread, so that checkpoints and small files don't wait. */
final class KeysInBackground implements AutoCloseable {
    /** A thread that stores a split needs memory beside that of the job's tasks. */
    private static final long HEAP_PER_THREAD = 350L << 20;

    /** All tasks of a process share them, as they share its heap. */
    private static final ExecutorService READERS = threads((int) Math.min(
            Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory() / HEAP_PER_THREAD));

    private final Hdfs hdfs;
    private final ExecutorService thread = threads(1);
    private final Map<UnitRef, Future<List<SplitDone>>> going = new HashMap<>();

    KeysInBackground(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Threads that end when they have no work. */
    private static ExecutorService threads(int wanted) {
        int count = Math.max(1, wanted);
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(count, count, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** The splits of a unit without repeated keys; empty as long as they are not known. */
    Optional<List<SplitDone>> checked(Manifest manifest, DatasetContract contract, List<SplitDone> known)
            throws IOException {
        if (contract.fileRules().keys().isEmpty()
                || known.stream().anyMatch(split -> split.files().isEmpty())) {
            return Optional.of(known);
        }
        // A file with several splits shares none of them.
        Collection<List<SplitDone>> files = known.stream()
                .sorted(Comparator.comparingInt(SplitDone::split))
                .collect(Collectors.groupingBy(split -> split.files().get(0).file()))
                .values();
        if (files.size() == known.size()) {
            return Optional.of(known);
        }
        Future<List<SplitDone>> result =
                going.computeIfAbsent(manifest.unit(), any -> thread.submit(() -> check(manifest, contract, files)));
        return result.isDone() ? Optional.of(resultOf(result)) : Optional.empty();
    }

    private List<SplitDone> check(Manifest manifest, DatasetContract contract, Collection<List<SplitDone>> files)
            throws IOException, InterruptedException {
        List<SplitDone> checked = new ArrayList<>();
        for (List<SplitDone> splits : files) {
            checked.addAll(
                    splits.size() == 1
                            ? splits
                            : new RejectRepeatedKeys(hdfs, manifest, contract, READERS, splits).run());
        }
        return checked;
    }

    /** Throws what the work has thrown, since the kind of an exception decides whether a file fails. */
    static <T> T resultOf(Future<T> work) throws IOException {
        try {
            return work.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while keys were compared");
        }
    }

    /** Drops the work for a unit that is closed. */
    void forget(UnitRef unit) {
        Optional.ofNullable(going.remove(unit)).ifPresent(work -> work.cancel(true));
    }

    /** Work that is under way is taken up again from the job's state. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
