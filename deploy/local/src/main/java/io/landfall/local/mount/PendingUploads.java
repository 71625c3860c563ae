package io.landfall.local.mount;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.internal.runtime.Polling;
import io.landfall.contract.json.Json;
import io.landfall.local.mount.CachedFile.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Files in rclone's cache that are not in the cloud yet. rclone uploads them even after it was killed. */
public record PendingUploads(Path cache) {

    /** Their paths, each beginning with the remote's name. */
    public Set<String> list() throws IOException {
        Set<String> pending = new TreeSet<>();
        for (Path name : filesBelow(notes()).keySet()) {
            if (note(name).path("Dirty").asBoolean(true)) {
                pending.add(name.toString());
            }
        }
        return pending;
    }

    /** All contents in the cache, with or without a note. */
    List<CachedFile> cached() throws IOException {
        Path contents = cache.resolve("vfs");
        List<CachedFile> files = new ArrayList<>();
        for (Map.Entry<Path, BasicFileAttributes> file : filesBelow(contents).entrySet()) {
            Path name = file.getKey();
            BasicFileAttributes attributes = file.getValue();
            files.add(new CachedFile(
                    name,
                    contents.resolve(name),
                    attributes.lastModifiedTime().toInstant(),
                    state(note(name), attributes.size())));
        }
        return files;
    }

    /** rclone notes the final size and the ranges that it has ({@code Rs}) when the writer closes the file. */
    private static State state(JsonNode note, long bytes) {
        if (!note.path("Dirty").asBoolean(true)) {
            return State.UPLOADED;
        }
        JsonNode range = note.path("Rs").path(0);
        boolean hasAll = range.path("Pos").asLong() == 0 && range.path("Size").asLong() >= bytes;
        return hasAll && note.path("Size").asLong(-1) == bytes ? State.PENDING : State.UNVERIFIED;
    }

    /** Call it only while rclone does not run. */
    void remove(CachedFile file) throws IOException {
        Files.deleteIfExists(file.content());
        Files.deleteIfExists(notes().resolve(file.name()));
    }

    private Path notes() {
        return cache.resolve("vfsMeta");
    }

    private JsonNode note(Path name) throws IOException {
        try {
            return Json.mapper().readTree(Files.readString(notes().resolve(name), StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException | JsonProcessingException e) {
            return Json.mapper().missingNode(); // rclone is renaming or writing it, or was when it ended
        }
    }

    private static Map<Path, BasicFileAttributes> filesBelow(Path folder) throws IOException {
        Map<Path, BasicFileAttributes> files = new TreeMap<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.put(folder.relativize(file), attributes);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
        return files;
    }

    /** Waits until there are none, or the time is over. Returns how many are left. */
    public int await(Duration timeout) throws IOException, InterruptedException {
        Polling.until(timeout, Duration.ofMillis(200), () -> list().isEmpty());
        return list().size();
    }
}
