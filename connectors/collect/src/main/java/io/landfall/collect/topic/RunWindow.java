package io.landfall.collect.topic;

import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.login.Login;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.source.TopicSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the process running that makes figures of a topic's rows as they come, until it is interrupted. Each dataset has its own,
 * so that one with too many groups for its memory harms no other.
 */
public final class RunWindow implements Runnable {
    /** Names the file with the options of that process, as {@code java} reads them. */
    private static final String OPTIONS = "landfall.windowJob";

    private static final String MAIN = "io.landfall.job.window.WindowJob";
    private static final List<String> INHERITED =
            List.of("PATH", "HOME", "LC_ALL", "HADOOP_USER_NAME", Setting.HDFS.variable(), Setting.KAFKA.variable());
    private static final Logger LOG = LoggerFactory.getLogger(RunWindow.class);
    private static final long FIRST_WAIT_MILLIS = 1_000;
    private static final long LONGEST_WAIT_MILLIS = 30_000;
    private static final long LONG_RUN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final DatasetContract contract;
    private final Brokers brokers;
    private final Obstacle obstacle;

    public RunWindow(DatasetContract contract, Brokers brokers, Obstacle obstacle) {
        this.contract = contract;
        this.brokers = brokers;
        this.obstacle = obstacle;
    }

    @Override
    public void run() {
        long wait = FIRST_WAIT_MILLIS;
        try {
            while (true) {
                long begin = System.nanoTime();
                Message end = runOnce();
                wait = System.nanoTime() - begin > LONG_RUN_NANOS ? FIRST_WAIT_MILLIS : wait;
                LOG.warn("{}: {}; next try in {} ms", contract.dataset(), end, wait);
                note(end);
                Thread.sleep(wait);
                wait = Math.min(2 * wait, LONGEST_WAIT_MILLIS);
            }
        } catch (InterruptedException e) {
            LOG.info("{}: no more figures are made under version {}", contract.dataset(), contract.version());
        }
    }

    /** Runs the process; returns why it ended. */
    private Message runOnce() throws InterruptedException {
        Process process;
        try {
            process = start();
        } catch (IOException e) {
            return Message.of("collect.window-failed").with("error", e.getMessage());
        }
        try {
            while (!process.waitFor(LONG_RUN_NANOS, TimeUnit.NANOSECONDS)) {
                passed();
            }
            return Message.of("collect.window-ended").with("exitCode", process.exitValue());
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private Process start() throws IOException {
        String options = System.getProperty(OPTIONS);
        if (options == null) {
            throw new IOException("the collector was started without " + OPTIONS);
        }
        Broker broker = brokers.of((TopicSource) contract.arrival().source().orElseThrow());
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + options,
                        MAIN,
                        contract.dataset(),
                        contract.sha256(),
                        broker.address(),
                        "--login-on-stdin")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().retainAll(INHERITED); // there may be secrets in others
        Process process = builder.start();
        // Other programs can see arguments and variables. The stream stays open: the process ends with it.
        process.getOutputStream()
                .write(Json.bytes(broker.login().map(Login::forKafka).orElse(Map.of())));
        process.getOutputStream().flush();
        return process;
    }

    private void passed() throws InterruptedException {
        try {
            obstacle.passed();
        } catch (IOException e) {
            LOG.debug("HDFS does not answer", e);
        }
    }

    private void note(Message problem) throws InterruptedException {
        try {
            obstacle.met(problem);
        } catch (IOException e) {
            LOG.debug("HDFS does not answer", e); // then others report that
        }
    }
}
