package io.landfall.local.process;

import io.landfall.contract.internal.runtime.Daemons;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A program of the machine that is found on the search path. */
public record Program(Path file) {

    /** The first of these that is installed. */
    public static Optional<Program> find(String... names) {
        List<String> folders = List.of(System.getenv().getOrDefault("PATH", "").split(":", -1));
        return Stream.of(names)
                .flatMap(name -> folders.stream()
                        .map(folder -> Path.of(folder).resolve(name).toAbsolutePath()))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .map(Program::new);
    }

    /**
     * Runs a command to its end, in exactly this environment, and returns its output.
     *
     * @throws IOException with its last line if it fails, or if its time is over
     */
    public static List<String> run(List<String> command, Map<String, String> environment, Duration timeout)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
            Daemons.start("output", output);
            List<String> lines = new String(
                            output.get(timeout.toMillis(), TimeUnit.MILLISECONDS), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (process.waitFor() != 0) {
                throw new IOException(LogTail.lastMessage(lines));
            }
            return lines;
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("no answer within " + timeout.toSeconds() + " s", e);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs it for at most a minute, and returns its output. */
    public List<String> run(String... arguments) throws IOException, InterruptedException {
        return run(
                Stream.concat(Stream.of(file.toString()), Stream.of(arguments)).toList(),
                System.getenv(),
                Duration.ofMinutes(1));
    }
}
