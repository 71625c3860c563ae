package io.landfall.drafting.worker;

import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.rows.hdfs.Hdfs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The main class of a {@link WorkerProcess}. Each line of its input names the class of the request that is in its folder. */
public final class WorkerMain {
    /** The system property with the root on HDFS. */
    static final String ROOT = "landfall.worker.root";

    static final String REQUEST = "request.json";
    static final String ANSWER = "answer.json";
    static final String PROBLEM = "problem.json";

    private final Path home = Path.of(System.getProperty("java.io.tmpdir"));
    private @Nullable Hdfs hdfs;

    /**
     * Why there is no answer.
     *
     * @param trace for the parent's log; empty for a refusal
     */
    record Problem(Message message, String trace) {}

    private WorkerMain() {}

    /** Ends when its input does, also in the middle of a request. */
    @SuppressWarnings("SystemOut") // its log
    public static void main(String[] arguments) throws IOException {
        WorkerMain worker = new WorkerMain();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            input.lines().forEach(type -> {
                Thread work = new Thread(() -> worker.reply(type), "request");
                work.setUncaughtExceptionHandler((thread, problem) -> {
                    System.err.println(problem);
                    Runtime.getRuntime().halt(1);
                });
                work.start();
            });
            FolderTree.remove(worker.home); // the parent is gone
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void reply(String type) {
        try {
            WorkerRequest<?> request = Json.read(
                    Files.readAllBytes(home.resolve(REQUEST)),
                    Class.forName(type).asSubclass(WorkerRequest.class));
            publish(
                    ANSWER,
                    request instanceof WorkerRequest.Local<?> local ? local.carryOut() : request.carryOut(hdfs()));
        } catch (NoAnswerException e) {
            publish(PROBLEM, new Problem(e.coded(), ""));
        } catch (InvalidEditException e) {
            publish(PROBLEM, new Problem(e.coded(), ""));
        } catch (IOException | ClassNotFoundException | RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            publish(PROBLEM, new Problem(NoAnswerException.of(e).coded(), trace.toString()));
        }
    }

    private synchronized Hdfs hdfs() throws IOException {
        if (hdfs == null) {
            hdfs = Hdfs.connect(System.getProperty(ROOT));
        }
        return hdfs;
    }

    private void publish(String name, Object value) {
        try {
            Files.move(Files.write(home.resolve(name + ".part"), Json.bytes(value)), home.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
