package io.landfall.local.mount;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A file in rclone's cache.
 *
 * @param name its path within the cache, which begins with the remote's name
 * @param content where its bytes are
 */
record CachedFile(Path name, Path content, Instant modified, State state) {

    /** What rclone's note says about the bytes. */
    enum State {
        /** They are a copy of what the cloud has or had. */
        UPLOADED,
        /** They are complete, and wait for their upload. */
        PENDING,
        /** The note is lost or does not fit them: they may be cut off, out of date, or still being written. */
        UNVERIFIED
    }

    /** Its path in the cloud folder; empty if it was written for another remote. */
    Optional<Path> below(Path root) {
        return name.startsWith(root) ? Optional.of(root.relativize(name)) : Optional.empty();
    }

    /** Landfall's own markers, indexes and temporary files are hidden, or in a hidden folder. The inbox's archive has people's files. */
    static boolean isHidden(Path path) {
        return ("/" + path).replace("/.archive/", "/").contains("/.");
    }
}
