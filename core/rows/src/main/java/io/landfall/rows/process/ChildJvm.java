package io.landfall.rows.process;

import io.landfall.contract.internal.disk.FolderTree;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A JVM with the classes of this one, but without its environment, which may hold secrets. If a Linux machine runs out of memory, it is
 * the first to be killed. Its main class must end when its standard input does, so that it never outlives its parent.
 *
 * @param home folder of its own, for its log and temporary files
 */
public record ChildJvm(Process process, Path home) implements AutoCloseable {
    private static final String LOG = "log";
    private static final String SHELL = "/bin/sh";
    private static final long POLL_MILLIS = 10;
    private static final Duration MAX_STANDSTILL = Duration.ofMinutes(5);

    /** A busy machine may take so many times as long for the same work. */
    private static final int MAX_SLOWDOWN = 20;

    /** How a wait ended. */
    public enum Outcome {
        DONE,
        EXITED,
        OVER_LIMIT,
        STALLED
    }

    /**
     * Starts one.
     *
     * @param name part of the name of its folder
     * @param ulimits arguments of one call of the shell's command each; they hold only on Linux
     * @param moreClasses further entries of the class path
     */
    public static ChildJvm start(
            String name, Class<?> main, List<String> ulimits, List<String> options, String... moreClasses)
            throws IOException {
        Path home = Files.createTempDirectory("landfall-" + name + "-process-");
        List<String> command = new ArrayList<>(limiting(ulimits));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dfile.encoding=UTF-8",
                "-Duser.language=en",
                "-Djava.io.tmpdir=" + home));
        command.addAll(options);
        String classes = Stream.concat(Stream.of(classPath(home)), Stream.of(moreClasses))
                .collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", classes, main.getName()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve(LOG).toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "MALLOC_ARENA_MAX", "2", "TEMP", home.toString()));
        return new ChildJvm(builder.start(), home);
    }

    /** What stands before a command to limit it. Servers run Linux; macOS refuses a limit on address space, and Windows has no such shell. */
    private static List<String> limiting(List<String> ulimits) {
        if (!System.getProperty("os.name").equals("Linux") || !Files.isExecutable(Path.of(SHELL))) {
            return List.of();
        }
        String limits =
                ulimits.stream().map(limit -> "ulimit " + limit + " && ").collect(Collectors.joining());
        return List.of(SHELL, "-c", "echo 1000 >/proc/self/oom_score_adj; " + limits + "exec \"$0\" \"$@\"");
    }

    /** Writes a line to its standard input. */
    public void send(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /**
     * Waits for a condition while the process works. The limit is on its processor time from now on, so waiting for a busy machine
     * does not count. Work in several threads also gets at least that much elapsed time.
     */
    public Outcome await(BooleanSupplier isDone, Duration limit) throws InterruptedException {
        return await(isDone, limit, MAX_STANDSTILL);
    }

    Outcome await(BooleanSupplier isDone, Duration limit, Duration standstill) throws InterruptedException {
        long earliestEnd = System.nanoTime() + limit.toNanos();
        Duration before = work();
        while (!isDone.getAsBoolean()) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                return Outcome.EXITED;
            }
            long overdue = System.nanoTime() - earliestEnd;
            if (overdue > 0) {
                Duration work = process.info().totalCpuDuration().orElse(before).minus(before);
                if (work.compareTo(limit) > 0) {
                    return Outcome.OVER_LIMIT;
                }
                if (overdue > standstill.toNanos() + MAX_SLOWDOWN * work.toNanos()) {
                    return Outcome.STALLED;
                }
            }
        }
        return Outcome.DONE;
    }

    /** Its processor time so far; zero once it has ended. */
    public Duration work() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** The first lines of its output. */
    public List<String> log() throws IOException {
        return new String(Files.readAllBytes(home.resolve(LOG)), StandardCharsets.UTF_8)
                .lines()
                .limit(3)
                .toList();
    }

    /** The task's classes come from a jar that is not on the cluster's class path. */
    private static String classPath(Path home) throws IOException {
        String cluster = System.getProperty("java.class.path");
        try {
            String own = Path.of(ChildJvm.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
            return List.of(cluster.split(File.pathSeparator)).contains(own)
                    ? cluster
                    : entry(Path.of(own), home) + File.pathSeparator + cluster;
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the place of Landfall's own classes", e);
        }
    }

    /** A class path can't have a colon in a path, and Flink names a TaskManager's folder after its address and port. */
    static Path entry(Path jar, Path home) throws IOException {
        return jar.toString().contains(File.pathSeparator)
                ? Files.createSymbolicLink(home.resolve("classes.jar"), jar)
                : jar;
    }

    /** Kills it, and deletes its folder. */
    @Override
    public void close() throws IOException {
        process.toHandle().destroyForcibly();
        process.onExit().join();
        FolderTree.remove(home);
    }
}
