package io.landfall.job.arrival.pace;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions of files that {@link Announcements} name as complete. They are not in Flink's state: after a restart, the files settle. */
public final class AnnouncedFiles implements Supplier<Set<String>> {
    private static final Logger LOG = LoggerFactory.getLogger(AnnouncedFiles.class);

    /** Ten zips with the most files that an upload may have. */
    private static final int MAX_VERSIONS = 100_000;

    private final String root;
    private final Set<String> versions = new HashSet<>();
    private @Nullable Hdfs hdfs;

    public AnnouncedFiles(String root) {
        this.root = root;
    }

    /** Takes the new announcements from HDFS, and returns them with the recent ones. */
    @Override
    public Set<String> get() {
        takeNew();
        return versions;
    }

    /** Returns whether there were any. */
    boolean takeNew() {
        boolean isAny = false;
        try {
            if (hdfs == null) {
                hdfs = Hdfs.connect(root);
            }
            for (String name : hdfs.names(Announcements.COMPLETE)) {
                if (!name.contains(".")) { // otherwise it is still being written
                    String path = Announcements.COMPLETE + "/" + name;
                    hdfs.read(path).ifPresent(this::add);
                    hdfs.delete(path);
                    isAny = true;
                }
            }
        } catch (IOException e) {
            LOG.warn("can't read which uploads are complete, so they settle: {}", e.toString());
        }
        return isAny;
    }

    private void add(byte[] lines) {
        if (versions.size() >= MAX_VERSIONS) {
            versions.clear();
        }
        new String(lines, StandardCharsets.UTF_8).lines().forEach(versions::add);
    }
}
