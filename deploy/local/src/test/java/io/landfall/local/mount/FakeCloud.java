package io.landfall.local.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A cloud in memory, and a cache on disk in the form of rclone 1.60. */
final class FakeCloud implements CloudFiles {
    private static final Instant NOON = Instant.parse("2026-05-31T12:00:00Z");

    final PendingUploads uploads;
    boolean isAway;
    boolean refusesDownloads;
    int requests;
    int failingRequest;
    Path root = Path.of("cloud/landfall");

    private final Map<Path, Entry> entries = new HashMap<>();
    private final Map<Path, String> texts = new HashMap<>();

    FakeCloud(Path cache) {
        this.uploads = new PendingUploads(cache);
    }

    static String note(int bytes, boolean isDirty) {
        return "{\"Size\": %d, \"Rs\": [{\"Pos\": 0, \"Size\": %d}], \"Dirty\": %b}".formatted(bytes, bytes, isDirty);
    }

    void pending(String name, String text) throws IOException {
        cache(name, text, note(text.length(), true));
    }

    /** Leaves a file that was written half a second after noon. */
    void cache(String name, String text, String note) throws IOException {
        Files.setLastModifiedTime(write("vfs", name, text), FileTime.from(NOON.plusMillis(500)));
        write("vfsMeta", name, note);
    }

    private Path write(String tree, String name, String text) throws IOException {
        Path file = uploads.cache().resolve(tree).resolve(root).resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    void put(String name, String text, int secondsAfterNoon) {
        Path path = Path.of(name);
        entries.put(path, new Entry(path, text.length(), NOON.plusSeconds(secondsAfterNoon)));
        texts.put(path, text);
    }

    @Override
    public Path cacheRoot() {
        return root;
    }

    @Override
    public Map<Path, Entry> list(Path folder) throws IOException {
        request(isAway);
        return entries.values().stream()
                .filter(entry -> folder.equals(entry.path().getParent()))
                .collect(Collectors.toMap(Entry::path, entry -> entry));
    }

    @Override
    public void download(Entry file, Path target) throws IOException {
        request(isAway || refusesDownloads);
        Files.writeString(target, Objects.requireNonNull(texts.get(file.path())));
    }

    private void request(boolean fails) throws IOException {
        requests++;
        if (fails || requests == failingRequest) {
            throw new IOException("refused");
        }
    }
}
