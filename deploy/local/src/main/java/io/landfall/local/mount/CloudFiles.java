package io.landfall.local.mount;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Reads the cloud without the mount, which shows a pending upload in place of the cloud's file. Paths are relative. */
interface CloudFiles {
    Path TOP = Path.of("");

    /** A file in the cloud. */
    record Entry(Path path, long bytes, Instant modified) {
        /** Many clouds have only whole seconds. */
        boolean isOlderThan(CachedFile file) {
            return modified.isBefore(file.modified().truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /** The folder of this remote within rclone's cache. */
    Path cacheRoot() throws IOException, InterruptedException;

    /** The files of a folder by their paths; none if it does not exist. */
    Map<Path, Entry> list(Path folder) throws IOException, InterruptedException;

    /** Copies a file to a local path that does not exist. */
    void download(Entry file, Path target) throws IOException, InterruptedException;
}
