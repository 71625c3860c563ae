package io.landfall.job;

import io.landfall.job.arrival.InboxSource;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.parsing.RawSource;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.runtime.jobmaster.JobResult;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.util.TestStreamEnvironment;

/** The whole graph on a mini cluster. It has no restart: a task that fails once ends the job, and the test. */
final class FlinkDriver implements JobDriver {
    private final Path commands;
    private final JobClient job;
    private final CompletableFuture<JobResult> end;

    /** Submits the job. Its commands are the files of {@code commands/} beside the inbox. */
    FlinkDriver(MiniCluster cluster, JobSettings settings) throws Exception {
        this(cluster, settings, Duration.ofSeconds(1));
    }

    FlinkDriver(MiniCluster cluster, JobSettings settings, Duration checkpointInterval) throws Exception {
        commands = Files.createDirectories(Path.of(settings.inbox()).resolveSibling("commands"));
        JobContracts contracts = new JobContracts(() -> Hdfs.connect(settings.hdfs()));
        Configuration configuration = LandfallJob.configuration(settings, checkpointInterval);
        configuration.set(RestartStrategyOptions.RESTART_STRATEGY, "none");
        StreamExecutionEnvironment env = new TestStreamEnvironment(cluster, configuration, 2, List.of(), List.of());
        Pipeline.define(
                env,
                settings,
                contracts,
                new Pipeline.Ends(
                        new InboxSource(settings, contracts),
                        handOver -> new RawSource(settings, handOver),
                        CommandFiles.watching(commands),
                        new CollectedEvents()));
        job = env.executeAsync("landfall-test");
        end = cluster.requestJobResult(job.getJobID());
    }

    JobID id() {
        return job.getJobID();
    }

    JobStatus status() {
        return job.getJobStatus().join();
    }

    @Override
    public void send(String id, String verb, Map<String, String> arguments) throws IOException {
        CommandFiles.send(commands, id, verb, arguments);
    }

    @Override
    public void runUntil(String what, Callable<Boolean> condition) throws Exception {
        RunningJob.await(what, () -> {
            assertNotEnded();
            return condition.call();
        });
    }

    private void assertNotEnded() {
        if (end.isDone()) {
            throw new AssertionError(
                    "the job has ended", end.join().getSerializedThrowable().orElse(null));
        }
    }

    @Override
    public void stop() {
        assertNotEnded();
        job.cancel().join();
        end.join();
    }
}
