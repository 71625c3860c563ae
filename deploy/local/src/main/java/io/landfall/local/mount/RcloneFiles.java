package io.landfall.local.mount;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import io.landfall.local.process.LogTail;
import io.landfall.local.process.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the cloud by single commands of rclone, with the options, the environment and the working folder of the mount. */
final class RcloneFiles implements CloudFiles {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long MIN_BYTES_PER_SECOND = 50_000;
    private static final int EXIT_NO_FOLDER = 3;
    private static final Pattern UNKNOWN_FLAG =
            Pattern.compile("unknown (?:flag: |shorthand flag: '.' in )(-[^\\s=]+)");

    private final String remote;
    private final List<String> options;
    private final ProcessSpec mount;
    private @Nullable Path cacheRoot;

    RcloneFiles(String remote, List<String> options, ProcessSpec mount) {
        this.remote = remote;
        this.options = new ArrayList<>(options);
        this.mount = mount;
    }

    /** It does not follow from the setting: rclone resolves aliases, and adds a hash of some options to the name. */
    @Override
    public Path cacheRoot() throws IOException, InterruptedException {
        if (cacheRoot == null) {
            JsonNode backend = Json.mapper().readTree(run(TIMEOUT, "backend", "features", remote));
            String name = backend.path("Name").asText();
            cacheRoot = Path.of(name, backend.path("Root").asText()).normalize();
        }
        return cacheRoot;
    }

    @Override
    public Map<Path, Entry> list(Path folder) throws IOException, InterruptedException {
        byte[] listing;
        try {
            listing = run(TIMEOUT, "lsjson", address(folder), "--files-only", "--no-mimetype");
        } catch (NotFoundException e) {
            return Map.of();
        }
        Map<Path, Entry> files = new HashMap<>();
        for (JsonNode file : Json.mapper().readTree(listing)) {
            Path path = folder.resolve(file.path("Name").asText());
            String time = file.path("ModTime").asText();
            Instant modified = time.isEmpty() ? Instant.EPOCH : Instant.parse(time);
            files.put(path, new Entry(path, file.path("Size").asLong(), modified));
        }
        return Collections.unmodifiableMap(files);
    }

    @Override
    public void download(Entry file, Path target) throws IOException, InterruptedException {
        Duration timeout = TIMEOUT.plusSeconds(file.bytes() / MIN_BYTES_PER_SECOND);
        run(timeout, "copyto", address(file.path()), target.toAbsolutePath().toString());
        if (!Files.isRegularFile(target)) { // object storage takes a missing file for an empty folder
            throw new NoSuchFileException(address(file.path()));
        }
    }

    private String address(Path path) {
        return remote + (remote.endsWith(":") || remote.endsWith("/") ? "" : "/") + path;
    }

    private byte[] run(Duration timeout, String... arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile(Files.createDirectories(mount.temporary()), "rclone", ".out");
        Path errors = Path.of(output + ".log");
        try {
            while (true) {
                int exit = await(start(List.of(arguments), output, errors), timeout);
                if (exit == 0) {
                    return Files.readAllBytes(output);
                }
                String log = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8);
                if (!dropUnknown(options, log)) {
                    String reason = LogTail.lastMessage(log.lines().toList());
                    throw exit == EXIT_NO_FOLDER ? new NotFoundException(reason) : new IOException(reason);
                }
            }
        } finally {
            Files.deleteIfExists(output);
            Files.deleteIfExists(errors);
        }
    }

    private Process start(List<String> arguments, Path output, Path errors) throws IOException {
        List<String> command = new ArrayList<>(List.of("rclone", "--use-server-modtime"));
        command.addAll(arguments);
        command.addAll(options);
        command.addAll(List.of("--retries=1", "--rc=false", "--progress=false"));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(mount.folder().toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        builder.environment().clear();
        builder.environment().putAll(mount.environment());
        return builder.start();
    }

    private static int await(Process process, Duration timeout) throws IOException, InterruptedException {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("no answer within " + timeout.toSeconds() + " s");
            }
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Removes the option that rclone's log refuses, if any. The settings may have some that only a mount takes, such as {@code --umask 002}. */
    static boolean dropUnknown(List<String> options, String log) {
        Matcher unknown = UNKNOWN_FLAG.matcher(log);
        if (!unknown.find()) {
            return false;
        }
        String flag = unknown.group(1);
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).equals(flag) || options.get(i).startsWith(flag + "=")) {
                boolean hasValue = i + 1 < options.size() && !options.get(i + 1).startsWith("-");
                options.subList(i, i + (hasValue ? 2 : 1)).clear();
                return true;
            }
        }
        return false;
    }

    private static final class NotFoundException extends IOException {
        private static final long serialVersionUID = 1L;

        NotFoundException(String reason) {
            super(reason);
        }
    }
}
