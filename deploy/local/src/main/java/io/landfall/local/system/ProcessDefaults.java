package io.landfall.local.system;

import io.landfall.contract.settings.Setting;
import io.landfall.local.hdfs.HdfsStorage;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What all processes of the local run have in common. */
final class ProcessDefaults {
    /** For processes that do little: they start quickly and stay small. */
    static final List<String> SMALL = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    /** For processes that do the work. */
    static final List<String> WORKER = optimising("-XX:+UseParallelGC");

    /** For small processes that all bytes pass through: only optimised code has the processor's instructions for checksums. */
    static final List<String> COPIER = optimising("-XX:+UseSerialGC");

    /** Fewer collections at the start, fewer wake-ups and less memory when idle. Not every Java has all of them. */
    private static final List<String> LIGHT = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UnlockDiagnosticVMOptions",
            // At its own address, a class archive is read on demand and shared between processes.
            "-XX:ArchiveRelocationMode=0",
            "-XX:MetaspaceSize=128m",
            "-XX:AsyncDeflationInterval=10000",
            "-XX:GuaranteedSafepointInterval=10000",
            "-XX:TrimNativeHeapInterval=10000",
            "-XX:PerfDataSamplingInterval=10000");

    /** Five times Java's defaults. Most methods that a start calls a few hundred times cost more to compile than to interpret. */
    private static final List<String> COMPILE_LATER =
            List.of("-XX:Tier3InvocationThreshold=1000", "-XX:Tier3CompileThreshold=10000");

    /** The C library has eight pools of memory for each core, and each keeps some of what was freed. */
    static final String ARENAS = "MALLOC_ARENA_MAX";

    /** Further options for every process. The build sets them for integration tests. */
    static final List<String> EXTRA = Pattern.compile("\\s+")
            .splitAsStream(System.getProperty("landfall.process.options", ""))
            .filter(option -> !option.isEmpty())
            .toList();

    /** Enough on a busy machine; a process that ends meanwhile is noticed at once. */
    static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private static final Pattern READY = Pattern.compile(" - (\\w+: )?ready\\b");
    private static final List<String> INHERITED =
            List.of("PATH", "HOME", "USER", "TZ", "TMPDIR", "XDG_CONFIG_HOME", "RCLONE_CONFIG");

    private final LocalSettings settings;

    ProcessDefaults(LocalSettings settings) {
        this.settings = settings;
    }

    /**
     * The optimising compiler takes only what is really hot: its own work would otherwise cost more than it saves while
     * everything starts. Loops over batches are, after some dozens of batches.
     */
    private static List<String> optimising(String collector) {
        return List.of(
                collector,
                "-XX:Tier4InvocationThreshold=30000",
                "-XX:Tier4MinInvocationThreshold=60",
                "-XX:Tier4CompileThreshold=60000",
                "-XX:Tier4BackEdgeThreshold=100000");
    }

    /** Keeps the optimising compiler from code that no row passes through. */
    String onlyRowsOptimised() {
        return "-XX:CompilerDirectivesFile=" + settings.home().compilerDirectives();
    }

    /** The virtual machine that runs this code. */
    static String javaCommand() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Working folder of a process, with its generated configuration. */
    Path folder(String name) {
        return settings.var("run").resolve(name);
    }

    /** A declaration with its folder, its log pattern and the few environment variables that every process needs. */
    ProcessSpec.Declaration process(String name, String title) {
        return ProcessSpec.named(name, title)
                .folder(folder(name))
                .environment(inherited())
                .environment(Map.of(ARENAS, "2"))
                .jvm(LIGHT)
                .jvm(COMPILE_LATER)
                .jvm(EXTRA)
                .jvm(
                        "-XX:+ExitOnOutOfMemoryError",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Dfile.encoding=UTF-8",
                        "-Djava.awt.headless=true",
                        "-Djava.io.tmpdir=" + ProcessSpec.temporary(folder(name)),
                        "-Djava.net.preferIPv4Stack=true",
                        "-Dlog4j2.configurationFile=" + settings.home().logPattern(),
                        "-Dlandfall.log.level=" + settings.logLevel());
    }

    private static Map<String, String> inherited() {
        Map<String, String> variables = new TreeMap<>();
        for (String name : INHERITED) {
            String value = System.getenv(name);
            if (value != null) {
                variables.put(name, value);
            }
        }
        // File names are UTF-8 whatever the locale is.
        if (Files.isDirectory(Path.of("/proc/self"))) {
            variables.put("LC_ALL", "C.UTF-8");
        }
        return variables;
    }

    HdfsStorage hdfsStorage() {
        return new HdfsStorage(
                settings.var("hdfs"),
                Integer.getInteger(HdfsStorage.METRICS_PERIOD, settings.exposesMetrics() ? 1 : 30),
                new HdfsStorage.Ports(
                        settings.nameNodePort().port(),
                        settings.port(Setting.PORT_WEBHDFS).port(),
                        settings.port(Setting.PORT_DATANODE).port(),
                        settings.port(Setting.PORT_DATANODE_HTTP).port(),
                        settings.port(Setting.PORT_DATANODE_RPC).port()));
    }

    /** A process without a port says in its log that it is ready. */
    static void checkSaidReady(RunningProcess process) throws IOException {
        if (process.output().stream().noneMatch(line -> READY.matcher(line).find())) {
            throw new IOException("it has not said that it is ready");
        }
    }
}
