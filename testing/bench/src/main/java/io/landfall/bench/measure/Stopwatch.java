package io.landfall.bench.measure;

import io.landfall.contract.internal.runtime.Polling;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Measures wall seconds. */
public final class Stopwatch {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private Stopwatch() {}

    /** What is measured. */
    public interface Work {
        void run() throws SQLException, IOException;
    }

    public static double seconds(Work work) throws SQLException, IOException {
        long begin = System.nanoTime();
        work.run();
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Until a query of the published rows gives at least a number. */
    public static double untilPublished(Connection postgres, String query, long wanted)
            throws SQLException, InterruptedException, IOException {
        long begin = System.nanoTime();
        if (!Polling.until(TIMEOUT, POLL, () -> new Queries(postgres).number(query) >= wanted)) {
            throw new IOException("after " + TIMEOUT.toSeconds() + " s the rows are not in PostgreSQL");
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    /**
     * A command as a user waits for it, including the start of its process.
     *
     * @throws IOException with its output if it fails
     */
    public static double ofCommand(List<String> command) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = process.waitFor();
            if (code != 0) {
                throw new IOException("%s ended with %d: %s".formatted(String.join(" ", command), code, output));
            }
            return (System.nanoTime() - begin) / 1e9;
        } finally {
            process.destroy();
        }
    }
}
