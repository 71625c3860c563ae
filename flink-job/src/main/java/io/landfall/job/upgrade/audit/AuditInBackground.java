package io.landfall.job.upgrade.audit;

import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.util.Collector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link AuditStoredFiles} on one thread for as long as the job runs. It needs a parallelism of 1. It ignores its input and has no
 * state, so neither files nor checkpoints wait for it, and earlier releases can start from the job's savepoints.
 */
public final class AuditInBackground<T> extends RichFlatMapFunction<T, Void> {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(AuditInBackground.class);

    /** The first round waits too, since a job that starts has files to catch up on. */
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Duration TIME_TO_END = Duration.ofSeconds(5);

    private final JobSettings settings;
    private final JobContracts contracts;
    private transient @Nullable ScheduledExecutorService thread;

    public AuditInBackground(JobSettings settings, JobContracts contracts) {
        this.settings = settings;
        this.contracts = contracts;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a round logs its own failure
    public void open(OpenContext context) throws IOException {
        AuditStoredFiles audit = new AuditStoredFiles(
                Hdfs.connect(settings.hdfs()), contracts, settings.rangeBytes(), Clock.systemUTC());
        ScheduledExecutorService own =
                Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "audit of stored files"));
        thread = own;
        own.scheduleWithFixedDelay(
                () -> round(audit, own), INTERVAL.toSeconds(), INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    private static void round(AuditStoredFiles audit, ScheduledExecutorService thread) {
        try {
            audit.auditDue();
        } catch (IOException | RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("stored files can't be audited; trying again in {} s: {}", INTERVAL.toSeconds(), e.toString());
            }
        } catch (Error e) { // the executor would keep it to itself
            LOG.error("the audit of stored files has ended until the job starts again", e);
            throw e;
        }
    }

    @Override
    public void flatMap(T ignored, Collector<Void> out) {
        // The input only ties this function to the graph.
    }

    @Override
    public void close() throws InterruptedException {
        if (thread != null) {
            thread.shutdownNow();
            if (!thread.awaitTermination(TIME_TO_END.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("the audit of a stored file was interrupted, and has not ended yet");
            }
        }
    }
}
