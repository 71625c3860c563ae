package io.landfall.local.process;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.rest.RestMarks;
import io.landfall.deployer.flink.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * The processes that were started on this machine, remembered in one small file each ({@code <name>.pid}), so that any
 * later command finds them again. Started processes belong to no terminal and outlive the command that started them.
 *
 * <p>The files also say what should run: only {@link #stop} removes them. {@code <name>.starting} exists until a process is ready.
 */
public final class ProcessTable {

    private static final int TAIL_LINES = 15;
    private static final Duration TO_END = Duration.ofSeconds(10);
    private static final Duration TO_REST = Duration.ofSeconds(30);

    private final Path folder;
    private final Path logs;
    private final String java;
    private final ClassArchives archives;

    /**
     * Opens the table.
     *
     * @param folder where the process files lie
     * @param logs where the output of the processes goes, one file each
     * @param java the command that starts a virtual machine
     */
    public ProcessTable(Path folder, Path logs, String java, ClassArchives archives) {
        this.archives = archives;
        this.folder = folder;
        this.logs = logs;
        this.java = java;
    }

    /** Where the output of a process goes. */
    public Path log(String name) {
        return logs.resolve(name + ".log");
    }

    /** The process with this name, if it was started and still runs. */
    public Optional<RunningProcess> find(String name) throws IOException {
        return recorded(name).filter(RunningProcess::isAlive);
    }

    /** Whether a process was started and neither runs nor was ended by {@link #stop}: it crashed or was killed. */
    public boolean died(String name) throws IOException {
        return recorded(name).filter(process -> !process.isAlive()).isPresent();
    }

    /** Those of these processes that do not run. */
    public List<ProcessSpec> notRunning(List<ProcessSpec> processes) throws IOException {
        List<ProcessSpec> missing = new ArrayList<>();
        for (ProcessSpec spec : processes) {
            if (find(spec.name()).isEmpty()) {
                missing.add(spec);
            }
        }
        return missing;
    }

    /** Notes that a process should run, so that the supervisor starts it. */
    public void expect(String name) throws IOException {
        Files.createDirectories(folder);
        Files.write(starting(name), new byte[0]);
    }

    /** Whether a process should run: it was started or asked for, and not stopped since. */
    public boolean isExpected(String name) {
        return Files.exists(starting(name)) || Files.exists(file(name));
    }

    /** Whether a process runs, and has been ready since it started. */
    public boolean isReady(String name) throws IOException {
        return find(name).isPresent() && !Files.exists(starting(name));
    }

    /** Prepares and starts a process, unless it runs or is not expected. Returns it if this call started it. */
    public Optional<RunningProcess> startIfMissing(ProcessSpec spec)
            throws IOException, InterruptedException, StartException {
        ProcessLock lock = lock(spec.name());
        try (lock) {
            if (!isExpected(spec.name()) || find(spec.name()).isPresent()) {
                return Optional.empty();
            }
            for (String other : spec.restarts()) {
                Optional<RunningProcess> running = find(other);
                if (running.isPresent()) {
                    killForRestart(running.get());
                }
            }
            try {
                spec.preparation().prepare();
            } catch (IOException e) {
                throw new StartException(
                        "%s can't be prepared: %s%n  log: %s".formatted(spec.name(), e.getMessage(), log(spec.name())),
                        e);
            }
            RunningProcess started = start(spec);
            marks(spec.name()).clear();
            return Optional.of(started);
        }
    }

    public RestMarks marks(String name) {
        return new RestMarks(folder.resolve(name));
    }

    /** Whether a process has no work, and therefore does not run, or runs without its heavy parts. */
    public boolean rests(String name) throws IOException {
        RestMarks marks = marks(name);
        // Both marks exist while it is being ended.
        return marks.isResting() && (marks.isIdle() || !died(name));
    }

    /** Ends or replaces a process that is idle, which counts as no failure. Returns whether it did. */
    public boolean putToRest(ProcessSpec spec) throws IOException, InterruptedException, StartException {
        RestMarks marks = marks(spec.name());
        ProcessLock lock = lock(spec.name());
        try (lock) {
            Optional<RunningProcess> process = find(spec.name());
            if (process.isEmpty() || !isReady(spec.name()) || !marks.markResting()) {
                return false;
            }
            try {
                stop(process.get(), TO_REST);
                if (marks.awaitedPath().isPresent()) {
                    forget(spec.name());
                } else {
                    start(spec);
                }
            } finally {
                marks.clearIdle();
            }
            return true;
        }
    }

    /** Starts a process that was ended to rest, unless a command has stopped it since. Returns whether it did. */
    public boolean wake(ProcessSpec spec) throws IOException, InterruptedException, StartException {
        ProcessLock lock = lock(spec.name());
        try (lock) {
            if (isExpected(spec.name()) || !marks(spec.name()).isResting()) {
                return false;
            }
            expect(spec.name());
        }
        return startIfMissing(spec).isPresent();
    }

    /** Ends a process and its descendants at once. It counts as {@link #died}. */
    public void killForRestart(RunningProcess process) throws IOException, InterruptedException {
        stop(process, Duration.ZERO);
    }

    /** Whether a process is missing, after any command that starts or stops it has finished. */
    public boolean isMissing(String name) throws IOException, InterruptedException {
        ProcessLock lock = lock(name);
        try (lock) {
            return isExpected(name) && find(name).isEmpty();
        }
    }

    /** Starts a process and remembers it. Its output is appended to its log. */
    public RunningProcess start(ProcessSpec spec) throws IOException, StartException {
        // Early, so that the lines of its start are not moved away before they are read.
        LogRotation.rotate(log(spec.name()), LogRotation.MAX_BYTES / 2);
        expect(spec.name());
        removeTemporaryFiles(spec);
        Path log = log(spec.name());
        long logStart = Files.exists(log) ? Files.size(log) : 0;
        Process process = launch(spec, spec.command(java));
        OptionalLong mark = RunningProcess.startMark(process.pid());
        if (mark.isEmpty()) {
            throw new StartException(spec.name() + " ended at once; see " + log);
        }
        RunningProcess running = new RunningProcess(spec.name(), process.pid(), mark.getAsLong(), log, logStart);
        try {
            remember(running);
        } catch (IOException e) {
            process.destroyForcibly(); // no command could find it
            throw e;
        }
        return running;
    }

    /** Enters the calling process under a name. */
    public void enterThisProcess(String name) throws IOException {
        long pid = ProcessHandle.current().pid();
        remember(new RunningProcess(name, pid, RunningProcess.startMark(pid).orElseThrow(), log(name), 0));
        Files.deleteIfExists(starting(name));
    }

    /** Forgets a process without ending it. */
    public void forget(String name) throws IOException {
        Files.deleteIfExists(file(name));
        Files.deleteIfExists(starting(name));
    }

    /** Forced to the disk, since an empty file after a power failure would prevent the next start. */
    private void remember(RunningProcess process) throws IOException {
        Path temporary = folder.resolve(process.name() + ".pid.tmp");
        Files.deleteIfExists(temporary);
        Files.writeString(
                temporary,
                process.pid() + " " + process.startMark() + " " + process.logStart() + "\n",
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.DSYNC);
        Files.move(temporary, file(process.name()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Removes the temporary files of a process that does not run; one that was killed leaves its native libraries there. */
    public void removeTemporaryFiles(ProcessSpec spec) {
        try {
            FolderTree.remove(spec.temporary());
        } catch (IOException | UncheckedIOException e) {
            // A child of the killed process may still be writing. No static logger: it would delay every command.
            LoggerFactory.getLogger(ProcessTable.class)
                    .warn("temporary files of {} stay until its next start: {}", spec.name(), e.toString());
        }
    }

    /** Runs a tool from a process's jars to its end, such as a formatter of its storage; its output goes to the log. */
    public void run(ProcessSpec spec, String mainClass, List<String> arguments, Duration patience)
            throws IOException, InterruptedException {
        Process tool = launch(spec, spec.command(java, mainClass, arguments));
        try {
            if (!tool.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(mainClass + " took longer than " + patience.toSeconds() + " s");
            }
        } finally {
            tool.destroyForcibly();
        }
        if (tool.exitValue() != 0) {
            throw new IOException(mainClass + " ended with exit code " + tool.exitValue());
        }
    }

    /** Runs a tool from a process's jars, and returns its output. It fails with its last line. */
    public List<String> outputOf(ProcessSpec spec, String mainClass, List<String> arguments, Duration timeout)
            throws IOException, InterruptedException {
        return Program.run(spec.command(java, mainClass, arguments), spec.environment(), timeout);
    }

    /** Waits until a process is ready; fails as soon as it ends, or when its time is over. */
    public void awaitReady(ProcessSpec spec, RunningProcess process) throws StartException, InterruptedException {
        long deadline = System.nanoTime() + spec.patience().toNanos();
        String missing = "";
        while (process.isAlive()) {
            try {
                checkReady(spec, process);
                return;
            } catch (IOException e) {
                missing = e.getMessage() == null ? e.toString() : e.getMessage();
            }
            if (System.nanoTime() > deadline) {
                throw new StartException("%s is not ready after %d s: %s%n%s"
                        .formatted(spec.name(), spec.patience().toSeconds(), missing, tail(process)));
            }
            Thread.sleep(250);
        }
        throw new StartException("%s ended by itself: %s%n  log: %s"
                .formatted(spec.name(), LogTail.lastMessage(output(process)), process.log()));
    }

    /**
     * Asks once whether a process is ready, and notes it.
     *
     * @throws IOException with what is missing
     */
    public void checkReady(ProcessSpec spec, RunningProcess process) throws IOException, InterruptedException {
        spec.readiness().check(process);
        if (process.isAlive()) {
            Files.deleteIfExists(starting(spec.name()));
        }
    }

    private static String tail(RunningProcess process) {
        List<String> lines = output(process);
        List<String> last = lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        return "the end of " + process.log() + ":\n  " + String.join("\n  ", last);
    }

    private static List<String> output(RunningProcess process) {
        try {
            return process.output();
        } catch (IOException e) {
            return List.of("(the log can't be read: " + e.getMessage() + ")");
        }
    }

    /**
     * Ends a process: by a signal, and by force when its time is over. Returns false if force was needed. Afterwards nothing
     * that it started runs either, so that its ports are free and its folders can be removed.
     */
    public boolean stop(String name, Duration patience) throws IOException, InterruptedException {
        if (!isExpected(name) && !marks(name).isResting()) {
            return true;
        }
        ProcessLock lock = lock(name);
        try (lock) {
            Optional<RunningProcess> process = find(name);
            boolean graceful = process.isEmpty() || stop(process.get(), patience);
            forget(name);
            marks(name).clear();
            return graceful;
        }
    }

    /** Stops a process whose data are not needed any more, without giving it time. Returns whether it ran. */
    public boolean discard(String name) throws IOException, InterruptedException {
        boolean ran = find(name).isPresent();
        stop(name, Duration.ZERO);
        return ran;
    }

    private static boolean stop(RunningProcess process, Duration patience) throws IOException, InterruptedException {
        List<RunningProcess> descendants = process.descendants();
        boolean graceful = process.end(false, patience);
        kill(process);
        // They end by themselves when it is gone, but not at once: PostgreSQL first writes a checkpoint.
        long deadline = System.nanoTime() + TO_END.toNanos();
        for (RunningProcess descendant : descendants) {
            descendant.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()));
            kill(descendant);
        }
        return graceful;
    }

    private static void kill(RunningProcess process) throws IOException, InterruptedException {
        if (!process.end(true, TO_END)) {
            throw new IOException(process.name() + " (pid " + process.pid() + ") can't be ended");
        }
        process.awaitLastThread(TO_END);
    }

    private Process launch(ProcessSpec spec, List<String> javaCommand) throws IOException {
        Files.createDirectories(folder);
        Files.createDirectories(logs);
        Files.createDirectories(spec.temporary());
        List<String> command = new ArrayList<>(spec.priority().prefix());
        command.add(javaCommand.get(0));
        if (spec.program().isEmpty()) {
            command.addAll(archives.options(java, spec.libs()));
        }
        command.addAll(javaCommand.subList(1, javaCommand.size()));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(spec.folder().toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(log(spec.name()).toFile()));
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.putAll(spec.environment());
        return builder.start();
    }

    private Optional<RunningProcess> recorded(String name) throws IOException {
        Path file = file(name);
        String[] fields;
        try {
            fields = Files.readString(file).strip().split(" ", -1);
        } catch (FileSystemException e) {
            if (e instanceof NoSuchFileException || !Files.exists(file)) {
                return Optional.empty();
            }
            throw e;
        }
        if (fields.length != 3 || !Arrays.stream(fields).allMatch(field -> field.matches("\\d{1,18}"))) {
            throw new IOException(file + " is not a process file; remove it when no such process runs");
        }
        return Optional.of(new RunningProcess(
                name, Long.parseLong(fields[0]), Long.parseLong(fields[1]), log(name), Long.parseLong(fields[2])));
    }

    private ProcessLock lock(String name) throws IOException, InterruptedException {
        return ProcessLock.take(folder.resolve(name + ".lock"));
    }

    private Path starting(String name) {
        return folder.resolve(name + ".starting");
    }

    private Path file(String name) {
        return folder.resolve(name + ".pid");
    }
}
