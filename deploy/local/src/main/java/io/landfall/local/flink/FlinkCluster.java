package io.landfall.local.flink;

import io.landfall.deployer.flink.JobControl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.apache.flink.configuration.BlobServerOptions;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.ClusterOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ExternalizedCheckpointRetention;
import org.apache.flink.configuration.HeartbeatManagerOptions;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.configuration.WebOptions;
import org.apache.flink.runtime.clusterframework.TaskExecutorProcessSpec;
import org.apache.flink.runtime.clusterframework.TaskExecutorProcessUtils;
import org.apache.flink.runtime.jobmanager.JobManagerProcessUtils;
import org.apache.flink.runtime.util.config.memory.ProcessMemoryUtils;

/**
 * Configuration of a standalone session cluster of one JobManager and one TaskManager on loopback. Memory is worked out
 * by Flink's own code, as its start scripts do.
 *
 * @param hdfs Landfall's root on HDFS; checkpoints and savepoints go below it
 * @param slots how many parallel instances of each stage run
 * @param ports where the two listen
 */
public record FlinkCluster(URI hdfs, int slots, Ports ports) {

    /** The main class of the JobManager. */
    public static final String JOB_MANAGER = "org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint";

    /** The main class of the TaskManager. */
    public static final String TASK_MANAGER = "org.apache.flink.runtime.taskexecutor.TaskManagerRunner";

    /** Each process has two actor systems, whose timers would wake up a hundred times a second. */
    public static final String TIMER_TICK = "-Dpekko.scheduler.tick-duration=200ms";

    /**
     * Each process writes only to connections that it has opened. Otherwise two that call each other at the same moment, as after a
     * restart of one, can choose different connections and discard all of each other's messages.
     */
    public static final String OWN_CONNECTIONS = "-Dpekko.remote.classic.use-passive-connections=off";

    /** These timers serve Pekko's own watch of remote actors. Flink does not use it: it has its heartbeats. */
    private static final String SLOW_TIMERS = " -Dpekko.remote.classic.system-message-ack-piggyback-timeout=30s"
            + " -Dpekko.remote.classic.resend-interval=60s"
            + " -Dpekko.remote.watch-failure-detector.heartbeat-interval=30s"
            + " -Dpekko.remote.watch-failure-detector.unreachable-nodes-reaper-interval=30s";

    /** A unit of many files outlives the young generation. With little room, every other one causes a full collection. */
    public static final int MIN_FREE_HEAP_PERCENT = 70;

    private static final String LOOPBACK = "127.0.0.1";
    private static final int RETAINED_CHECKPOINTS = 3;
    private static final int YOUNG_MEGABYTES_PER_SLOT = 40;
    private static final int MAX_YOUNG_MEGABYTES = 240;

    /**
     * Ports of the two processes.
     *
     * @param rest the JobManager's REST and web UI
     * @param jobManager its RPC
     * @param blob its server of job jars
     * @param taskManager the TaskManager's RPC
     * @param data its exchange of rows with other TaskManagers
     */
    public record Ports(int rest, int jobManager, int blob, int taskManager, int data) {}

    /** Writes {@code config.yaml}. */
    public void writeConfiguration(Path folder) throws IOException {
        Files.createDirectories(folder);
        StringBuilder text = new StringBuilder("# Written at each start; changes are lost.\n");
        new TreeMap<>(configuration().toMap())
                .forEach((key, value) -> text.append(key)
                        .append(": '")
                        .append(value.replace("'", "''"))
                        .append("'\n"));
        Files.writeString(folder.resolve("config.yaml"), text.toString());
    }

    /** Options of the JobManager's virtual machine. */
    public List<String> jobManagerJvm() {
        Configuration configuration = configuration();
        return words(JobManagerProcessUtils.generateJvmParametersStr(
                        JobManagerProcessUtils.processSpecFromConfig(configuration), configuration)
                .replaceFirst("-Xms\\d+", "-Xms48m -Xmn16m" + SLOW_TIMERS));
    }

    /** Options of the TaskManager's virtual machine. */
    public List<String> taskManagerJvm() {
        // Flink starts with the largest heap, which fills with garbage before any of it is collected.
        // This one grows with the live data, and while collections take more than a twentieth of the time.
        // When idle, only the old generation shrinks, so the young one has a fixed size.
        int youngMegabytes = Math.min(YOUNG_MEGABYTES_PER_SLOT * slots, MAX_YOUNG_MEGABYTES);
        return words(ProcessMemoryUtils.generateJvmParametersStr(taskManagerMemory())
                .replaceFirst(
                        "-Xms\\d+",
                        "-XX:InitialHeapSize=448m -XX:MinHeapSize=160m -Xmn" + youngMegabytes + "m -XX:GCTimeRatio=19"
                                + " -XX:MinHeapFreeRatio=" + MIN_FREE_HEAP_PERCENT
                                + " -XX:+UseAdaptiveSizePolicyWithSystemGC" + SLOW_TIMERS));
    }

    /**
     * Arguments of the TaskManager.
     *
     * @param resourceId names this start of it, so that the JobManager does not take it for a dead one
     */
    public List<String> taskManagerArguments(String resourceId) {
        List<String> arguments =
                new ArrayList<>(words(TaskExecutorProcessUtils.generateDynamicConfigsStr(taskManagerMemory())));
        arguments.add("-D");
        arguments.add(TaskManagerOptions.TASK_MANAGER_RESOURCE_ID.key() + "=" + resourceId);
        return arguments;
    }

    private TaskExecutorProcessSpec taskManagerMemory() {
        return TaskExecutorProcessUtils.processSpecFromConfig(configuration());
    }

    private Configuration configuration() {
        Configuration configuration = new Configuration();
        addresses(configuration);
        memory(configuration);
        job(configuration);
        return configuration;
    }

    private void addresses(Configuration configuration) {
        configuration.set(RestOptions.ADDRESS, LOOPBACK);
        configuration.set(RestOptions.BIND_ADDRESS, LOOPBACK);
        configuration.set(RestOptions.PORT, ports.rest());
        configuration.set(RestOptions.BIND_PORT, Integer.toString(ports.rest()));
        // Only its own page may read what the JobManager answers; landfall-guard refuses what other pages send.
        configuration.set(WebOptions.ACCESS_CONTROL_ALLOW_ORIGIN, "http://" + LOOPBACK + ":" + ports.rest());
        configuration.set(JobManagerOptions.ADDRESS, LOOPBACK);
        configuration.set(JobManagerOptions.BIND_HOST, LOOPBACK);
        configuration.set(JobManagerOptions.PORT, ports.jobManager());
        configuration.set(BlobServerOptions.PORT, Integer.toString(ports.blob()));
        configuration.set(TaskManagerOptions.HOST, LOOPBACK);
        configuration.set(TaskManagerOptions.BIND_HOST, LOOPBACK);
        configuration.set(TaskManagerOptions.RPC_PORT, Integer.toString(ports.taskManager()));
        configuration.setString("taskmanager.data.port", Integer.toString(ports.data()));
        // The TaskManager starts beside the JobManager and asks often until it is there.
        configuration.set(ClusterOptions.ERROR_REGISTRATION_DELAY, Duration.ofMillis(300));
        configuration.set(ClusterOptions.REFUSED_REGISTRATION_DELAY, Duration.ofMillis(300));
        configuration.set(ClusterOptions.MAX_REGISTRATION_TIMEOUT, Duration.ofSeconds(1));
        // A killed process is noticed at the first call that it does not take; a slow one has half a minute.
        configuration.set(HeartbeatManagerOptions.HEARTBEAT_INTERVAL, Duration.ofSeconds(10));
        configuration.set(HeartbeatManagerOptions.HEARTBEAT_RPC_FAILURE_THRESHOLD, 1);
        configuration.set(HeartbeatManagerOptions.HEARTBEAT_TIMEOUT, Duration.ofSeconds(35));
    }

    private void memory(Configuration configuration) {
        configuration.set(JobManagerOptions.TOTAL_PROCESS_MEMORY, MemorySize.ofMebiBytes(1024));
        configuration.set(TaskManagerOptions.TOTAL_PROCESS_MEMORY, MemorySize.ofMebiBytes(1536));
        configuration.set(TaskManagerOptions.NUM_TASK_SLOTS, slots);
        // Network buffers are resident from the start, and no rows pass through them.
        configuration.set(TaskManagerOptions.NETWORK_MEMORY_MIN, MemorySize.ofMebiBytes(16));
        configuration.set(TaskManagerOptions.NETWORK_MEMORY_MAX, MemorySize.ofMebiBytes(16L * slots));
        // State is small and on the heap; nothing uses managed memory.
        configuration.set(TaskManagerOptions.MANAGED_MEMORY_SIZE, MemorySize.ZERO);
    }

    private void job(Configuration configuration) {
        configuration.set(WebOptions.SUBMIT_ENABLE, true);
        // Answers about a job and its checkpoints are as old as this, and a redeploy waits for them.
        configuration.set(RestOptions.CACHE_EXECUTION_GRAPH_TIMEOUT, Duration.ofMillis(100));
        configuration.set(WebOptions.REFRESH_INTERVAL, Duration.ofMillis(500));
        configuration.set(CheckpointingOptions.CHECKPOINTS_DIRECTORY, hdfs + "/" + JobControl.CHECKPOINTS);
        configuration.set(CheckpointingOptions.SAVEPOINT_DIRECTORY, hdfs + "/" + JobControl.SAVEPOINTS);
        configuration.set(CheckpointingOptions.MAX_RETAINED_CHECKPOINTS, RETAINED_CHECKPOINTS);
        configuration.set(
                CheckpointingOptions.EXTERNALIZED_CHECKPOINT_RETENTION,
                ExternalizedCheckpointRetention.RETAIN_ON_CANCELLATION);
    }

    private static List<String> words(String options) {
        return Arrays.stream(options.strip().split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
