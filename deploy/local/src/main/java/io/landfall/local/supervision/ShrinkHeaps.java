package io.landfall.local.supervision;

import io.landfall.contract.internal.rest.RestMarks;
import io.landfall.local.flink.FlinkCluster;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.Program;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.system.LandfallSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes idle processes return the heap that their last work took. Their collectors shrink a heap only in a full collection, which an idle
 * process never has. This uses the code of {@code jcmd}, so it also works for Kafka, HDFS and Flink.
 */
final class ShrinkHeaps {
    static final Duration INTERVAL = RestMarks.QUIET.dividedBy(3);

    /** An idle process takes less than one part in so many of a core. */
    private static final int IDLE_SHARE = 20;

    private static final long MIN_GROWTH_BYTES = 24L << 20;

    /** Some processes only ever have a few megabytes, and the report service is replaced instead. */
    private static final List<String> NAMES = List.of(
            "kafka", "namenode", "datanode", "jobmanager", "taskmanager", "deployer", "publish", "collect", "bot");

    /** A heap shrinks in four steps. Then the collector gets its usual limits back, for the next work. */
    private static final String COMMANDS = """
            VM.set_flag MinHeapFreeRatio 10
            VM.set_flag MaxHeapFreeRatio 15
            GC.run
            GC.run
            GC.run
            GC.run
            VM.set_flag MaxHeapFreeRatio %d
            VM.set_flag MinHeapFreeRatio %d
            """;

    private final Map<String, Seen> seen = new HashMap<>();

    /** A process at the last check, and what it held when its heap was last shrunk. */
    record Seen(long pid, Duration cpu, long shrunkBytes) {
        boolean shouldShrink(Duration cpuNow, long bytesNow) {
            return cpuNow.minus(cpu).compareTo(INTERVAL.dividedBy(IDLE_SHARE)) < 0
                    && bytesNow > shrunkBytes + MIN_GROWTH_BYTES;
        }
    }

    void check(LandfallSystem system) throws IOException, InterruptedException {
        if (ModuleLayer.boot().findModule("jdk.attach").isEmpty()) {
            return; // a reduced Java
        }
        for (String name : NAMES) {
            Optional<RunningProcess> process = system.table().find(name);
            if (process.isPresent() && system.table().isReady(name)) {
                check(system, process.get());
            }
        }
    }

    private void check(LandfallSystem system, RunningProcess process) throws IOException, InterruptedException {
        Duration cpu = ProcessHandle.of(process.pid())
                .flatMap(handle -> handle.info().totalCpuDuration())
                .orElse(Duration.ZERO);
        long bytes = process.residentBytes().orElse(0);
        Seen before = seen.get(process.name());
        if (before == null || before.pid() != process.pid()) {
            seen.put(process.name(), new Seen(process.pid(), cpu, 0));
        } else if (before.shouldShrink(cpu, bytes)) {
            seen.put(process.name(), new Seen(process.pid(), cpu, bytes)); // first, so that a failure is not repeated
            shrink(system.process(process.name()), process.pid());
        } else {
            seen.put(process.name(), new Seen(process.pid(), cpu, Math.min(bytes, before.shrunkBytes())));
        }
    }

    private static void shrink(ProcessSpec spec, long pid) throws IOException, InterruptedException {
        Path commands = Files.writeString(
                spec.temporary().resolve("shrink"),
                spec.jvm().contains("-XX:+UseParallelGC")
                        ? COMMANDS.formatted(100, FlinkCluster.MIN_FREE_HEAP_PERCENT)
                        : COMMANDS.formatted(70, 40));
        Program.run(
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-m",
                        "jdk.jcmd/sun.tools.jcmd.JCmd",
                        Long.toString(pid),
                        "-f",
                        commands.toString()),
                Map.of("LC_ALL", "C.UTF-8"),
                Duration.ofMinutes(1));
    }
}
