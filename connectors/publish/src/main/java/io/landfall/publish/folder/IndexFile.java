package io.landfall.publish.folder;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.json.Json;
import io.landfall.contract.schedule.SteadyTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a {@link FolderIndex}. Cloud folders take long for each file, so it is written seldom. A short second file names what has been
 * touched since: after a crash, the state may be that of the index again while these files are not.
 */
final class IndexFile {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFile.class);
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final Path folder;
    private final Path file;
    private final Path touchedFile;
    private final Set<String> touched = new TreeSet<>();
    private Instant writtenAt = Instant.MIN;

    IndexFile(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
        this.file = folder.resolve(".published.json");
        this.touchedFile = folder.resolve(".touched.json");
    }

    boolean exists() {
        return Files.exists(file);
    }

    /** People may have changed it: one that is damaged, or names other places, counts as missing. */
    Optional<FolderIndex> read() throws IOException {
        if (!exists()) {
            return Optional.empty();
        }
        try {
            if (Files.exists(touchedFile)) {
                Stream.of(Json.read(Files.readAllBytes(touchedFile), String[].class))
                        .filter(this::isInside)
                        .forEach(touched::add);
            }
            JsonNode json = Json.mapper().readTree(Files.readAllBytes(file));
            if (json instanceof ObjectNode old && old.has("files")) {
                convert(old);
            }
            return Optional.of(Json.read(Json.bytes(json), FolderIndex.class))
                    .filter(index -> Stream.concat(index.written().stream(), index.names().values().stream())
                            .allMatch(this::isInside));
        } catch (JsonProcessingException | UncheckedIOException | IllegalArgumentException e) {
            LOG.warn("{} is damaged; its files are written again", file, e);
            return Optional.empty();
        }
    }

    private boolean isInside(String name) {
        return folder.resolve(name + ".").normalize().startsWith(folder);
    }

    /** Releases up to 1.1 list the newest generation of each file, by its id. */
    private static void convert(ObjectNode index) {
        ObjectNode versions = index.putObject("versions");
        ObjectNode names = index.putObject("names");
        for (Map.Entry<String, JsonNode> each : index.path("files").properties()) {
            if (each.getValue() instanceof ObjectNode output) {
                versions.set(
                        each.getKey() + "-g" + output.path("generation").asInt(),
                        output.put("stamp", "").put("path", each.getKey()).put("ended", ""));
                if (!index.has("month")) {
                    names.put(each.getKey(), output.path("name").asText());
                }
            }
        }
    }

    /** The names whose files may differ from the stored index. */
    Set<String> touched() {
        return Set.copyOf(touched);
    }

    /** Must be called before files are written or deleted. */
    void touch(Collection<String> names) throws IOException {
        if (!touched.containsAll(names)) {
            replace(
                    touchedFile,
                    Json.bytes(Stream.concat(touched.stream(), names.stream())
                            .distinct()
                            .toList()));
            touched.addAll(names);
        }
    }

    /** Writes an index without versions. */
    void begin(FolderIndex empty) throws IOException {
        replace(file, Json.bytes(empty));
    }

    /** Writes an index that the folder is equal to, unless that was done a moment ago. */
    void save(FolderIndex index) throws IOException {
        if (SteadyTime.now().isBefore(writtenAt.plus(PAUSE))) {
            return;
        }
        byte[] json = Json.bytes(index);
        if (!Arrays.equals(json, Files.readAllBytes(file))) {
            replace(file, json);
            writtenAt = SteadyTime.now();
        }
        if (!touched.isEmpty()) {
            Files.deleteIfExists(touchedFile);
            touched.clear();
        }
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
        Files.deleteIfExists(touchedFile);
        touched.clear();
    }

    private void replace(Path place, byte[] content) throws IOException {
        Path part = Files.write(Files.createDirectories(folder).resolve(place.getFileName() + ".part"), content);
        Files.move(part, place, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
