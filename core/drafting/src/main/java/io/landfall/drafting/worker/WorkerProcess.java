package io.landfall.drafting.worker;

import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.rows.process.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One child process, which carries out one request at a time. */
final class WorkerProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerProcess.class);

    /** The system property that names Hadoop's client and its configuration, which the parent does not have on its class path. */
    private static final String CLASS_PATH = "landfall.worker.classpath";

    /** The parent has to hold the answer in its own small heap. */
    private static final int MAX_ANSWER_MEGABYTES = 16;

    /** The exit code of {@code ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private final ChildJvm child;
    private final int megabytes;
    private boolean owesReply;

    WorkerProcess(String root, int megabytes) throws IOException {
        this.megabytes = megabytes;
        this.child = ChildJvm.start(
                "worker",
                WorkerMain.class,
                List.of(),
                List.of(
                        "-Xms32m",
                        "-Xmx" + megabytes + "m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:-UsePerfData", // a killed process would leave its file behind
                        "-XX:MetaspaceSize=128m",
                        // The optimising compiler takes only the loops over large files.
                        "-XX:Tier4InvocationThreshold=30000",
                        "-XX:Tier4MinInvocationThreshold=60",
                        "-XX:Tier4CompileThreshold=60000",
                        "-XX:Tier4BackEdgeThreshold=100000",
                        "-Djava.awt.headless=true",
                        "-D" + WorkerMain.ROOT + "=" + root),
                Stream.ofNullable(System.getProperty(CLASS_PATH)).toArray(String[]::new));
    }

    /** Whether it can take a further request. */
    boolean isReady() {
        return !owesReply && child.process().isAlive();
    }

    <A> A ask(WorkerRequest<A> request) throws IOException, NoAnswerException, InterruptedException {
        Path answer = child.home().resolve(WorkerMain.ANSWER);
        Path problem = child.home().resolve(WorkerMain.PROBLEM);
        owesReply = true;
        Files.write(child.home().resolve(WorkerMain.REQUEST), Json.bytes(request));
        child.send(request.getClass().getName());
        Duration limit = request.timeLimit();
        switch (child.await(() -> Files.exists(answer) || Files.exists(problem), limit)) {
            case EXITED -> throw logged(request, causeOfEnd(), String.join("\n", child.log()));
            case OVER_LIMIT ->
                throw logged(request, Message.of("worker.timeout").with("seconds", limit.toSeconds()), "");
            case STALLED -> throw logged(request, Message.of("worker.stalled"), "");
            case DONE -> {}
        }
        if (Files.exists(answer)) {
            return take(answer, request.answerType());
        }
        WorkerMain.Problem found = take(problem, WorkerMain.Problem.class);
        throw found.trace().isEmpty()
                ? new NoAnswerException(found.message())
                : logged(request, found.message(), found.trace());
    }

    private <T> T take(Path reply, Class<T> type) throws IOException, NoAnswerException {
        if (Files.size(reply) > (long) MAX_ANSWER_MEGABYTES << 20) {
            throw new NoAnswerException(Message.of("worker.too-large").with("megabytes", MAX_ANSWER_MEGABYTES));
        }
        T value = Json.read(Files.readAllBytes(reply), type);
        Files.delete(reply);
        owesReply = false;
        return value;
    }

    private Message causeOfEnd() {
        int code = child.process().exitValue();
        return code == OUT_OF_MEMORY
                ? Message.of("worker.memory").with("megabytes", megabytes)
                : Message.of("worker.ended").with("exitCode", code);
    }

    private static NoAnswerException logged(WorkerRequest<?> request, Message message, String details) {
        LOG.warn("{}: {} {}", request.getClass().getSimpleName(), message.english(), details);
        return new NoAnswerException(message);
    }

    @Override
    public void close() {
        try {
            child.close();
        } catch (IOException e) {
            LOG.warn("the folder {} of an ended worker can't be deleted", child.home(), e);
        }
    }
}
