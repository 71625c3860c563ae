package io.landfall.job.arrival.pace;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.job.arrival.folder.FileKey;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.rows.hdfs.FileNameCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves out scans of a quiet inbox on a local Linux disk, until the kernel reports a change. A rare scan remains for waiting times and
 * for changes that it does not report. An inbox that can't be watched is always scanned.
 */
public final class DiskPace implements ScanPace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskPace.class);
    public static final Set<String> WATCHABLE = Set.of("ext4", "xfs", "btrfs", "zfs", "overlay", "tmpfs");
    private static final Duration QUIET = Duration.ofSeconds(30);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);
    private static final Duration RETRY = Duration.ofHours(1);

    /** Scans of so many entries take much of a processor, so such an inbox is watched as soon as its files are judged. */
    private static final int MANY_ENTRIES = 2_000;

    private final Path root;
    private final Duration settle;
    private final Duration activeTime;
    private final InstantSource timer;
    private volatile @Nullable WatchService watcher;
    private Instant nextWatch;
    private Instant nextScan = Instant.MIN;
    private Instant settledAt = Instant.MIN;
    private Instant retryAt = Instant.MIN;
    private long entries;
    private long sum;
    private long sumBefore;

    DiskPace(Path root, Duration settle, InstantSource timer) {
        this.root = root;
        this.settle = settle;
        this.activeTime = settle.plus(QUIET);
        this.timer = timer;
        this.nextWatch = timer.instant().plus(activeTime);
    }

    @Override
    public Extent begin() {
        if (sum != sumBefore || hasEvents()) {
            reset();
        }
        Instant now = timer.instant();
        if (watcher != null && now.isBefore(nextScan)) {
            return Extent.NOTHING;
        }
        if (watcher == null && now.isAfter(entries < MANY_ENTRIES ? nextWatch : retryAt)) {
            watch();
        }
        nextScan = now.isBefore(settledAt) ? settledAt : now.plus(MAX_PAUSE);
        entries = 0;
        sumBefore = sum;
        sum = 0;
        return Extent.ALL;
    }

    private synchronized boolean hasEvents() {
        WatchService open = watcher;
        return open != null && open.poll() != null;
    }

    private void watch() {
        if (!WATCHABLE.contains(CloudFolder.fileSystemOf(root))) {
            postpone();
            return;
        }
        try {
            watcher = root.getFileSystem().newWatchService();
        } catch (IOException e) {
            giveUp(e.toString());
        }
    }

    @Override
    public boolean list(Inbox inbox, String folder, Inbox.Visitor visitor) throws IOException {
        WatchService open = watcher;
        if (open != null) {
            register(folder.isEmpty() ? root : FileNameCodec.path(root, folder), open); // first, to miss no change
        }
        ListingDigest.Sums listed = ListingDigest.list(inbox, folder, visitor);
        entries += listed.entries();
        sum += FileKey.mix(listed.hashCode());
        return true;
    }

    private void register(Path folder, WatchService open) {
        try {
            folder.register(
                    open,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_MODIFY,
                    StandardWatchEventKinds.ENTRY_DELETE);
            if (!Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(root, "unix:dev"))) {
                giveUp(folder + " is another mount");
            }
        } catch (IOException | ClosedWatchServiceException e) {
            giveUp(e.toString());
        }
    }

    private void giveUp(String reason) {
        LOG.info("the inbox can't be watched, so it is scanned also while it is quiet: {}", reason);
        close();
        postpone();
    }

    private void postpone() {
        retryAt = timer.instant().plus(RETRY);
        nextWatch = retryAt;
    }

    @Override
    public void keepListing(String folder) {
        reset();
    }

    @Override
    public void reset() {
        close();
        settledAt = timer.instant().plus(settle);
        nextWatch = timer.instant().plus(activeTime);
    }

    @Override
    public synchronized void close() {
        WatchService open = watcher;
        watcher = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                throw new UncheckedIOException("can't stop watching " + root, e);
            }
        }
    }
}
