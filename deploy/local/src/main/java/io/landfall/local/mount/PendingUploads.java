package io.landfall.local.mount;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Files in rclone's cache that are not in the cloud yet. rclone uploads them even after it was killed. */
public record PendingUploads(Path cache) {

    /** Their paths, each beginning with the remote's name. */
    public Set<String> list() throws IOException {
        Path notes = cache.resolve("vfsMeta");
        Set<String> pending = new TreeSet<>();
        Files.walkFileTree(notes, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path note, BasicFileAttributes attributes) throws IOException {
                if (isPending(note)) {
                    pending.add(notes.relativize(note).toString());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path note, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(note, e);
            }
        });
        return pending;
    }

    private static boolean isPending(Path note) throws IOException {
        try {
            return Json.mapper()
                    .readTree(Files.readAllBytes(note))
                    .path("Dirty")
                    .asBoolean(true);
        } catch (NoSuchFileException | JsonProcessingException e) {
            return true; // rclone is renaming or writing it
        }
    }

    /** Waits until there are none, or the time is over. Returns how many are left. */
    public int await(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!list().isEmpty() && System.nanoTime() < deadline) {
            Thread.sleep(200);
        }
        return list().size();
    }
}
