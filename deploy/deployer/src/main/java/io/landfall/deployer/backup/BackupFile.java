package io.landfall.deployer.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * A file on HDFS or in a backup.
 *
 * @param path below the root
 * @param bytes its length
 * @param modified when it was written
 */
record BackupFile(String path, long bytes, Instant modified) {

    static BackupFile of(Path root, Path file) throws IOException {
        return new BackupFile(
                root.relativize(file).toString(),
                Files.size(file),
                Files.getLastModifiedTime(file).toInstant());
    }

    /** Whether a folder of this machine has the same file. */
    boolean isIn(Path root) throws IOException {
        Path file = root.resolve(path);
        return Files.isRegularFile(file) && equals(of(root, file));
    }
}
