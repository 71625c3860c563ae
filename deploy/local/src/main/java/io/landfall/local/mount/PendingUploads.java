package io.landfall.local.mount;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.json.Json;
import io.landfall.local.process.Program;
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

    /**
     * Writes the notes anew that rclone was rewriting when it was killed: it deletes a file whose note it can't read. Call it only while
     * rclone does not run.
     */
    void repair() throws IOException, InterruptedException {
        for (String name : list()) {
            Path note = cache.resolve("vfsMeta").resolve(name);
            Path file = cache.resolve("vfs").resolve(name);
            if (Files.size(note) == 0 && Files.isRegularFile(file) && !isSparse(file)) {
                long size = Files.size(file);
                ObjectNode repaired = Json.mapper()
                        .createObjectNode()
                        .put("ModTime", Files.getLastModifiedTime(file).toString())
                        .put("Size", size)
                        .put("Dirty", true);
                repaired.putArray("Rs").addObject().put("Pos", 0).put("Size", size);
                Files.writeString(note, repaired.toString());
            }
        }
    }

    /** The cache may also have a part of a download, as a sparse file. That must not replace the file in the cloud. */
    private static boolean isSparse(Path file) throws IOException, InterruptedException {
        String[] blocks = Program.find("stat")
                .orElseThrow(() -> new IOException("there is no stat; install coreutils"))
                .run("-c", "%b %B", file.toString())
                .get(0)
                .split(" ", -1);
        return Long.parseLong(blocks[0]) * Long.parseLong(blocks[1]) < Files.size(file);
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
