package io.landfall.job.sealing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.UnitRef;
import io.landfall.format.source.Original;
import io.landfall.job.config.JobSettings;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.sql.ApplySql;
import io.landfall.rows.sql.PreemptedException;
import io.landfall.rows.sql.SharedSqlProcess;
import io.landfall.rows.sql.SqlSlots;
import io.landfall.rows.sql.TypedFile;
import io.landfall.rows.storage.FileResult;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the SQL of contracts go over files off the task's own thread: those of a dataset one after the other, so that others
 * don't wait for one whose SQL takes long.
 */
final class SqlInBackground implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SqlInBackground.class);
    private static final Duration LONGEST_END = Duration.ofSeconds(10);

    private final Hdfs hdfs;
    private final SharedSqlProcess process;
    private final ApplySql sql;
    private final Map<String, ExecutorService> threads = new HashMap<>();
    private final SqlSlots slots = new SqlSlots();
    private final Map<UnitRef, Future<Map<String, FileResult>>> going = new HashMap<>();

    SqlInBackground(Hdfs hdfs, JobSettings settings) {
        this.hdfs = hdfs;
        this.process = SharedSqlProcess.open(settings.sqlMemory(), settings.sqlTime());
        this.sql = new ApplySql(hdfs, hdfs, process.process());
    }

    /**
     * What came of the files of a unit; empty as long as it is not known.
     *
     * @param typed what its splits stored, by file id
     */
    Optional<Map<String, FileResult>> results(
            Manifest manifest, DatasetContract contract, Map<String, FileResult> typed) throws IOException {
        UnitRef unit = manifest.unit();
        Future<Map<String, FileResult>> result = going.computeIfAbsent(
                unit, any -> thread(contract.dataset()).submit(() -> apply(manifest, contract, typed)));
        if (!result.isDone()) {
            return Optional.empty();
        }
        going.remove(unit);
        try {
            return Optional.of(result.get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException lost) {
                throw lost;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw new IllegalStateException("it was done", e);
        }
    }

    /** Whether the SQL of a unit runs, or waits for its turn. */
    boolean isBusyWith(UnitRef unit) {
        Future<?> result = going.get(unit);
        return result != null && !result.isDone();
    }

    /** A thread that ends when the dataset has had no files for a while. */
    private ExecutorService thread(String dataset) {
        return threads.computeIfAbsent(dataset, any -> {
            ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>());
            thread.allowCoreThreadTimeOut(true);
            return thread;
        });
    }

    private Map<String, FileResult> apply(Manifest manifest, DatasetContract contract, Map<String, FileResult> typed)
            throws IOException, InterruptedException {
        List<LandedFile> files = manifest.files().stream()
                .filter(file -> typed.containsKey(file.file().fileId()))
                .toList();
        Map<String, FileResult> results = new HashMap<>();
        for (LandedFile file : files) {
            String id = file.file().fileId();
            Original original = hdfs.original(file.raw().orElseThrow(), file.bytes());
            TypedFile rows = new TypedFile(manifest, file, contract, original, Objects.requireNonNull(typed.get(id)));
            results.put(id, applyInSlot(rows, manifest.splits().size() + results.size()));
        }
        prepare(contract.dataset());
        return results;
    }

    /** Each file queues anew, so that other datasets don't wait for a whole unit. */
    private FileResult applyInSlot(TypedFile file, int number) throws IOException, InterruptedException {
        for (boolean isRepeated = false; ; isRepeated = true) {
            try (SqlSlots.Slot slot = slots.request(isRepeated)) {
                slot.await();
                return sql.apply(file, number, reject -> {}, slot::isPreempted);
            } catch (PreemptedException e) {
                LOG.info(
                        "the SQL of {} takes long, and will start again: {}",
                        file.contract().dataset(),
                        e.getMessage());
            }
        }
    }

    /** Starts a process for the next file, if none waits. */
    void prepare(String dataset) {
        try {
            sql.prepare(dataset);
        } catch (IOException e) {
            LOG.warn("no process is ready for the SQL of the next file", e);
        }
    }

    /** Ends the process that is under way. Its file is taken up again from the job's state. */
    @Override
    public void close() {
        threads.values().forEach(ExecutorService::shutdownNow);
        try {
            for (ExecutorService thread : threads.values()) {
                if (!thread.awaitTermination(LONGEST_END.toMillis(), TimeUnit.MILLISECONDS)) {
                    LOG.warn("the SQL of a file goes on after its task's end");
                }
            }
            process.close();
        } catch (IOException | InterruptedException e) {
            LOG.warn("a process for SQL may be left", e);
        }
    }
}
