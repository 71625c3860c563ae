package io.landfall.job.landing;

import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.LastUsed;
import io.landfall.rows.manifest.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;

/**
 * The manifests that this process used last. Each split of a unit and its seal need the same one, which may list thousands of
 * files. One that was removed or rewritten on HDFS is never answered from memory.
 */
public final class RecentManifests {
    private static final int MAX_MANIFESTS = 8;
    private static final Map<Version, Manifest> KEPT = Collections.synchronizedMap(new LastUsed<>(MAX_MANIFESTS));

    private RecentManifests() {}

    /**
     * The manifest at a path below the root.
     *
     * @throws java.io.FileNotFoundException if there is none
     * @throws java.io.UncheckedIOException if it is damaged
     */
    public static Manifest read(Hdfs hdfs, String path) throws IOException {
        Instant modified = hdfs.modified(path).orElseThrow(() -> hdfs.notFound(path));
        Version version = new Version(hdfs.root(), path, modified);
        Manifest manifest = KEPT.get(version);
        if (manifest == null) {
            manifest = Manifest.read(hdfs.readExisting(path));
            KEPT.put(version, manifest);
        }
        return manifest;
    }

    /** Keeps a manifest that this process has just written. */
    public static void written(Hdfs hdfs, String path, Manifest manifest) throws IOException {
        hdfs.modified(path).ifPresent(modified -> KEPT.put(new Version(hdfs.root(), path, modified), manifest));
    }

    private record Version(String root, String path, Instant modified) {}
}
