package io.landfall.contract.internal.rest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Two files in the folder of a process. The process writes {@code idle} when it has no work, and goes on as before. Only a supervisor
 * ends it, after writing {@code resting}; so nothing rests that no one could wake. The process removes both when it has work.
 */
public record RestMarks(Path folder) {
    /** The system property that names the folder. Without it a process never rests. */
    public static final String FOLDER = "landfall.rest";

    /** So long without work counts as quiet. The property is for tests. */
    public static final Duration QUIET = Duration.ofSeconds(Long.getLong("landfall.quiet.seconds", 900));

    private static final String IDLE = "idle";
    private static final String RESTING = "resting";

    public static Optional<RestMarks> ofThisProcess() {
        return Optional.ofNullable(System.getProperty(FOLDER)).map(Path::of).map(RestMarks::new);
    }

    /** Asks to be replaced by a process that starts at rest, and wakes by itself. */
    public void markIdle() throws IOException {
        markIdleUntil("");
    }

    /** Asks to be ended, and started again when a path exists below the root on HDFS. */
    public void markIdleUntil(String path) throws IOException {
        write(IDLE, path);
    }

    public boolean isIdle() {
        return Files.exists(folder.resolve(IDLE));
    }

    /** Grants what an idle process asks for. Returns false if it is not idle. */
    public boolean markResting() throws IOException {
        Optional<String> request = read(IDLE);
        if (request.isPresent()) {
            write(RESTING, request.get());
        }
        return request.isPresent();
    }

    public boolean isResting() {
        return Files.exists(folder.resolve(RESTING));
    }

    /** The path on HDFS that a resting process waits for, if it does. */
    public Optional<String> awaitedPath() throws IOException {
        return read(RESTING).filter(path -> !path.isEmpty());
    }

    public void clearIdle() throws IOException {
        Files.deleteIfExists(folder.resolve(IDLE));
    }

    public void clear() throws IOException {
        clearIdle();
        Files.deleteIfExists(folder.resolve(RESTING));
    }

    private void write(String name, String text) throws IOException {
        Path part = Files.writeString(folder.resolve(name + ".part"), text);
        Files.move(part, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(Files.readString(folder.resolve(name)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
