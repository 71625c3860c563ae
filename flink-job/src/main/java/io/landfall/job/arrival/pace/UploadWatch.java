package io.landfall.job.arrival.pace;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.layout.InboxNames;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.rows.hdfs.FileNameCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the pause between two scans of a local disk when an upload is renamed into the inbox. Other files wait for the next scan, and so
 * do uploads that follow at once: files that a scan finds together share a unit.
 */
public final class UploadWatch implements ScanPace {
    private static final Logger LOG = LoggerFactory.getLogger(UploadWatch.class);
    private static final int MAX_FOLDERS = 1_000;

    /** Each costs a listing on HDFS. */
    private static final int CHECKS_PER_PAUSE = 3;

    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Path root;
    private final ScanPace scans;
    private final BooleanSupplier isAnnounced;
    private final Map<String, WatchKey> folders = new HashMap<>();
    private volatile @Nullable WatchService watcher;
    private volatile boolean hasEnded;
    private long nextWake = System.nanoTime();

    public UploadWatch(Path root, ScanPace scans, BooleanSupplier isAnnounced) {
        this.root = root;
        this.scans = scans;
        this.isAnnounced = isAnnounced;
    }

    @Override
    public Extent begin() {
        return scans.begin();
    }

    @Override
    public boolean list(Inbox inbox, String folder, Inbox.Visitor visitor) throws IOException {
        if (!hasEnded && folders.size() < MAX_FOLDERS && !folders.containsKey(folder)) {
            watch(folder);
        }
        return scans.list(inbox, folder, visitor);
    }

    private void watch(String folder) {
        try {
            WatchService open = open();
            if (open != null) {
                Path path = folder.isEmpty() ? root : FileNameCodec.path(root, folder);
                folders.put(folder, path.register(open, StandardWatchEventKinds.ENTRY_CREATE));
            }
        } catch (IOException | ClosedWatchServiceException e) {
            LOG.debug("uploads to a folder wait for the next scan", e);
        }
    }

    private @Nullable WatchService open() throws IOException {
        if (watcher == null && !DiskPace.WATCHABLE.contains(CloudFolder.fileSystemOf(root))) {
            hasEnded = true;
        }
        synchronized (this) {
            if (watcher == null && !hasEnded) {
                watcher = root.getFileSystem().newWatchService();
            }
            return watcher;
        }
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        folders.values().removeIf(key -> !key.isValid());
        WatchService open = watcher;
        try {
            if (open != null && System.nanoTime() - nextWake >= 0 && awaitUpload(open, end)) {
                nextWake = System.nanoTime() + BURST_NANOS;
                scans.reset();
                return;
            }
        } catch (ClosedWatchServiceException e) {
            LOG.debug("the watch has ended", e);
        }
        TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }

    private boolean awaitUpload(WatchService open, long end) throws InterruptedException {
        int checks = 0;
        while (checks < CHECKS_PER_PAUSE && end - System.nanoTime() > 0) {
            WatchKey key = open.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (key != null && hasNewName(key)) {
                checks++;
                if (isAnnounced.getAsBoolean()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasNewName(WatchKey key) {
        boolean found =
                key.pollEvents().stream().anyMatch(event -> !InboxNames.isIgnored(String.valueOf(event.context())));
        key.reset();
        return found;
    }

    @Override
    public void keepListing(String folder) {
        scans.keepListing(folder);
    }

    @Override
    public void reset() {
        scans.reset();
    }

    @Override
    public synchronized void close() {
        hasEnded = true;
        WatchService open = watcher;
        watcher = null;
        try (scans) {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("can't stop watching " + root, e);
        }
    }
}
