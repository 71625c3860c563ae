package io.landfall.local.process;

import io.landfall.contract.internal.runtime.Polling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A process that was started, known by its id and the mark of its start, so that another process that got the same id
 * later is never taken for it.
 *
 * @param name its name in the system
 * @param pid process id
 * @param startMark when it started, in the operating system's own count
 * @param log where its output goes
 * @param logStart where in the log its own output begins, in bytes
 */
public record RunningProcess(String name, long pid, long startMark, Path log, long logStart) {
    /** Fields of {@code /proc/<pid>/stat} behind the command's name: state is the first, the start the twentieth. */
    private static final int STATE = 0;

    private static final int THREADS = 17;
    private static final int START_TIME = 19;

    /** The mark of the process that has this id now; empty if none is alive. */
    public static OptionalLong startMark(long pid) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        if (!Files.isDirectory(Path.of("/proc/self"))) {
            return ProcessHandle.of(pid)
                    .filter(ProcessHandle::isAlive)
                    .flatMap(handle -> handle.info().startInstant())
                    .map(start -> OptionalLong.of(start.toEpochMilli()))
                    .orElse(OptionalLong.empty());
        }
        try {
            List<String> fields = fields(stat);
            boolean dead = fields.get(STATE).equals("Z") || fields.get(STATE).equals("X");
            return dead ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(fields.get(START_TIME)));
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    private static List<String> fields(Path stat) throws IOException {
        String line = Files.readString(stat, StandardCharsets.ISO_8859_1);
        return List.of(line.substring(line.lastIndexOf(')') + 2).split(" "));
    }

    private static boolean hasState(Path task, String states) {
        try {
            return states.contains(fields(task.resolve("stat")).get(STATE));
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    /** Whether a signal such as SIGSTOP keeps it from running. */
    public boolean isFrozen() {
        return hasState(Path.of("/proc", Long.toString(pid)), "T");
    }

    /** Whether one of its threads, or of its descendants, computes or waits for a processor or a disk. True if that is unknown. */
    public boolean isBusy() {
        return !Files.isDirectory(Path.of("/proc/self"))
                || hasBusyThread()
                || descendants().stream().anyMatch(RunningProcess::hasBusyThread);
    }

    private boolean hasBusyThread() {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.anyMatch(thread -> hasState(thread, "RD"));
        } catch (IOException | UncheckedIOException e) {
            return false; // it has ended
        }
    }

    /** Whether this very process still runs. */
    public boolean isAlive() {
        OptionalLong now = startMark(pid);
        return now.isPresent() && now.getAsLong() == startMark;
    }

    /** Asks it to end ({@code force}: ends it at once), and waits. Returns whether it is gone. */
    public boolean end(boolean force, Duration patience) throws InterruptedException {
        Optional<ProcessHandle> handle = ProcessHandle.of(pid);
        if (!isAlive() || handle.isEmpty()) {
            return true;
        }
        if (force) {
            handle.get().destroyForcibly();
        } else {
            handle.get().destroy();
        }
        return awaitEnd(patience);
    }

    /** Waits until it has ended by itself. Returns whether it is gone. */
    boolean awaitEnd(Duration patience) throws InterruptedException {
        return waitWhile(this::isAlive, patience);
    }

    /**
     * Linux shows a process as ended with its first thread, but frees its ports and file locks with the last. A thread that waits for a
     * hanging mount can outlast the timeout.
     */
    void awaitLastThread(Duration timeout) throws InterruptedException {
        waitWhile(this::hasFurtherThreads, timeout);
    }

    private boolean hasFurtherThreads() {
        try {
            List<String> fields = fields(Path.of("/proc", Long.toString(pid), "stat"));
            return Long.parseLong(fields.get(START_TIME)) == startMark && Integer.parseInt(fields.get(THREADS)) > 1;
        } catch (IOException e) {
            return false; // it has ended
        }
    }

    private static boolean waitWhile(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        return Polling.until(timeout, Duration.ofMillis(20), () -> !condition.getAsBoolean());
    }

    /** The processes that it has started, and theirs. They can't be found any more once it has ended. */
    List<RunningProcess> descendants() {
        return ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .flatMap(child -> startMark(child.pid()).stream()
                        .mapToObj(mark -> new RunningProcess(name, child.pid(), mark, log, logStart)))
                .toList();
    }

    /** What it wrote to its log so far, at most the last 256 KB. */
    public List<String> output() throws IOException {
        return LogTail.since(log, logStart);
    }

    public Optional<Instant> started() {
        return ProcessHandle.of(pid).flatMap(handle -> handle.info().startInstant());
    }

    /** Bytes of memory that it holds now, where the operating system says. */
    public OptionalLong residentBytes() {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
