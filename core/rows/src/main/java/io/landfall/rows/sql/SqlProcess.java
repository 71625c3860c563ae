package io.landfall.rows.sql;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.rows.process.ChildJvm;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the SQL of a contract in a process of its own, because a single call of a function can take minutes and gigabytes,
 * whatever limits the engine has. The process can be killed, and nothing else ends with it.
 * Starting it costs more than a small file does, so it stays for the next request of the same dataset.
 */
public final class SqlProcess implements AutoCloseable {
    /** Folder of the typed rows. */
    static final String IN = "in";

    /** Folder of what comes of them. */
    static final String OUT = "out";

    /** A part with typed rows. */
    static String typed(int index) {
        return IN + "/" + index + ".parquet";
    }

    /** Rows to store: all of them, or those of a typed part. */
    static String result(int index) {
        return OUT + "/result-" + index + ".parquet";
    }

    /** A further table. */
    static String table(String name) {
        return OUT + "/table-" + name + ".parquet";
    }

    static final String REJECTED = OUT + "/rejected.jsonl";

    static final String PREVIEW = "preview.json";
    static final String REQUEST = "request.json";
    static final String ANSWER = "answer.json";

    private static final int ATTEMPTS = 3;

    /** Processes that wait for the next file of their dataset. Each holds some hundred megabytes. */
    private static final int MAX_USED = 3;

    /** After longer work a process may hold much memory, and a new start costs little beside it. */
    private static final Duration MAX_WORK_BEFORE_REUSE = Duration.ofSeconds(10);

    /** Address space of the JVM and of the engine's code, beside the engine's own memory. */
    private static final long REST = 1_600L << 20;

    /** A file that is written may be so many times as long as the memory. */
    static final int FILES = 20;

    /** Not static: the child uses the names above, and starting a logger there takes longer than most SQL. */
    private final Logger log = LoggerFactory.getLogger(SqlProcess.class);

    private final long memory;
    private final Duration time;
    private @Nullable ChildJvm next;

    /** Each has seen rows and SQL of one dataset, and gets no others. The one that has waited longest is first. */
    private final Map<String, ChildJvm> used = new LinkedHashMap<>();

    /**
     * Ends a process that goes beyond these limits.
     *
     * @param memory bytes that the engine may take
     * @param time processor time that a request may take
     */
    public SqlProcess(long memory, Duration time) {
        this.memory = memory;
        this.time = time;
    }

    long memory() {
        return memory;
    }

    /**
     * Carries out a request in a folder that holds its inputs.
     *
     * @return the answer; if the process died or had to be killed each time, it says so
     */
    SqlAnswer run(Path folder, SqlRequest request) throws IOException, InterruptedException {
        return run(folder, request, work -> false);
    }

    /** The same, but kills the process and throws {@link PreemptedException} as soon as its processor time meets a condition. */
    SqlAnswer run(Path folder, SqlRequest request, Predicate<Duration> isPreempted)
            throws IOException, InterruptedException {
        Files.write(folder.resolve(REQUEST), Json.bytes(request));
        String dataset = request.file().dataset();
        int attempts = request.preview().isPresent() ? 1 : ATTEMPTS;
        for (int number = 1; ; number++) {
            Optional<ChildJvm> warm = number == 1 ? takeUsed(dataset) : Optional.empty();
            Attempt attempt = attempt(warm.isPresent() ? warm.get() : take(), folder, dataset, isPreempted);
            // A mistake may be a lack of memory that earlier requests have left behind, so a new process confirms it.
            if (attempt.answer().mistakes().isEmpty() || (attempt.isAnswered() && warm.isEmpty())) {
                return attempt.answer();
            }
            log.warn(
                    "the SQL for {} failed in attempt {} of {}: {}",
                    dataset + "/" + request.file().name(),
                    number,
                    attempts,
                    attempt.answer().mistakes());
            if (number == attempts) {
                return attempt.answer();
            }
        }
    }

    /** Has a process wait for the next request of a dataset. It ends by itself if there is none for long. */
    synchronized void prepare(String dataset) throws IOException {
        if (!hasUsed(dataset)) {
            prepareNew();
        }
    }

    private void prepareNew() throws IOException {
        if (next != null && !next.process().isAlive()) {
            next.close();
            next = null;
        }
        if (next == null) {
            next = start();
        }
    }

    private synchronized ChildJvm take() throws IOException {
        prepareNew();
        ChildJvm ready = Objects.requireNonNull(next);
        next = null;
        return ready;
    }

    private boolean hasUsed(String dataset) {
        ChildJvm child = used.get(dataset);
        return child != null && child.process().isAlive();
    }

    private synchronized Optional<ChildJvm> takeUsed(String dataset) {
        return hasUsed(dataset) ? Optional.ofNullable(used.remove(dataset)) : Optional.empty();
    }

    private synchronized void keep(String dataset, ChildJvm child) throws IOException {
        end(dataset);
        if (used.size() == MAX_USED) {
            end(used.keySet().iterator().next());
        }
        used.put(dataset, child);
    }

    private void end(String dataset) throws IOException {
        ChildJvm child = used.remove(dataset);
        if (child != null) {
            child.close();
        }
    }

    /** The ids of the processes that wait for a file of their dataset. */
    synchronized Map<String, Long> waiting() {
        return used.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().process().pid()));
    }

    /** What a process has answered, or else how it ended. */
    private record Attempt(SqlAnswer answer, boolean isAnswered) {}

    private Attempt attempt(ChildJvm child, Path folder, String dataset, Predicate<Duration> isPreempted)
            throws IOException, InterruptedException {
        boolean isKept = false;
        try {
            Files.deleteIfExists(folder.resolve(ANSWER));
            FolderTree.remove(Files.createDirectories(folder.resolve(OUT)));
            Duration before = child.work();
            Optional<Message> failure = awaitAnswer(
                    child, folder, () -> isPreempted.test(child.work().minus(before)));
            if (failure.isPresent()) {
                return new Attempt(SqlAnswer.of(Mistake.general(failure.get())), false);
            }
            SqlAnswer answer = Json.read(Files.readAllBytes(folder.resolve(ANSWER)), SqlAnswer.class);
            isKept = answer.mistakes().isEmpty() && child.work().minus(before).compareTo(MAX_WORK_BEFORE_REUSE) < 0;
            if (isKept) {
                keep(dataset, child);
            }
            return new Attempt(answer, true);
        } finally {
            if (!isKept) {
                child.close();
            }
        }
    }

    /** Returns why there is no answer. */
    private Optional<Message> awaitAnswer(ChildJvm child, Path folder, BooleanSupplier isPreempted)
            throws IOException, InterruptedException {
        Process process = child.process();
        try {
            child.send(folder.toString());
        } catch (IOException e) {
            process.waitFor(); // it was gone before it heard of the request
        }
        Path answer = folder.resolve(ANSWER);
        ChildJvm.Outcome outcome = child.await(() -> Files.exists(answer) || isPreempted.getAsBoolean(), time);
        if (Files.exists(answer)) {
            return Optional.empty();
        }
        Message failure = switch (outcome) {
            case DONE -> throw new PreemptedException();
            case EXITED ->
                Message.of("sql.crashed").with("exitCode", process.exitValue()).with("log", child.log());
            case OVER_LIMIT -> Message.of("sql.timeout").with("seconds", time.toSeconds());
            case STALLED -> Message.of("worker.stalled");
        };
        return Optional.of(failure);
    }

    private ChildJvm start() throws IOException {
        return ChildJvm.start(
                "sql",
                SqlWork.class,
                // The second limit is on the length of each file, in blocks of 512 bytes.
                List.of("-v " + ((memory + REST) >> 10), "-f " + ((FILES * memory) >> 9)),
                List.of(
                        "-Xmx192m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:CompressedClassSpaceSize=64m",
                        "-XX:ReservedCodeCacheSize=32m"));
    }

    /** Ends the processes that wait. */
    @Override
    public synchronized void close() throws IOException {
        for (String dataset : List.copyOf(used.keySet())) {
            end(dataset);
        }
        if (next != null) {
            next.close();
            next = null;
        }
    }
}
