package io.landfall.local.mount;

import io.landfall.contract.text.FileErrors;
import io.landfall.local.mount.CachedFile.State;
import io.landfall.local.mount.KeptCopies.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Leaves in rclone's cache only what it may upload. By itself, rclone uploads a pending file even if it is cut off or the cloud has
 * another under its name, and deletes one whose note it can't read. Of two complete contents the later gets the name; the other
 * becomes a {@linkplain KeptCopies kept copy}. Run it only while rclone does not run.
 */
final class RecoverCache {
    private static final int MAX_ATTEMPTS = 3;

    private final PendingUploads uploads;
    private final CloudFiles cloud;
    private final KeptCopies kept;
    private final Path download;

    RecoverCache(PendingUploads uploads, CloudFiles cloud, KeptCopies kept) {
        this.uploads = uploads;
        this.cloud = cloud;
        this.kept = kept;
        this.download = uploads.cache().resolve("recovery.download");
    }

    /**
     * Can be repeated after any failure.
     *
     * @throws IOException if there are files to compare and the cloud does not answer; rclone must not start then
     */
    void run() throws IOException, InterruptedException {
        List<CachedFile> left = new ArrayList<>();
        for (CachedFile file : uploads.cached()) {
            if (file.state() == State.UPLOADED) {
                uploads.remove(file); // rclone would serve it, even if a power failure has cut it off
            } else {
                left.add(file);
            }
        }
        if (left.isEmpty()) {
            return;
        }
        Path root = reachCloud();
        Listings listings = new Listings(cloud);
        for (CachedFile file : left) {
            Optional<Path> path = file.below(root);
            if (path.isEmpty()) {
                keep(file, file.name());
            } else if (!CachedFile.isHidden(path.get())) {
                recover(file, path.get(), listings);
            } else if (file.state() == State.UNVERIFIED) {
                uploads.remove(file);
            }
        }
        Files.deleteIfExists(download);
    }

    private Path reachCloud() throws IOException, InterruptedException {
        try {
            cloud.list(CloudFiles.TOP);
            return cloud.cacheRoot();
        } catch (IOException e) {
            throw new IOException(
                    "files wait for their upload, so the mount waits until the cloud answers: "
                            + FileErrors.describe(e),
                    e);
        }
    }

    private void recover(CachedFile file, Path path, Listings listings) throws IOException, InterruptedException {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            Files.deleteIfExists(download);
            Optional<CloudFiles.Entry> other;
            try {
                other = listings.find(path);
                if (other.isPresent()) {
                    cloud.download(other.get(), download);
                }
            } catch (IOException e) {
                reachCloud(); // throws if this is an outage
                continue;
            }
            if (other.isPresent()) {
                keepBoth(file, other.get());
            } else if (file.state() == State.UNVERIFIED) {
                keep(file, path);
            }
            return;
        }
        keep(file, path); // one file that can't be read must not prevent the mount for ever
    }

    private void keepBoth(CachedFile file, CloudFiles.Entry other) throws IOException {
        long firstDifference = Files.mismatch(file.content(), download);
        // A file that was opened to be overwritten is empty, and its note fits.
        boolean isComplete = file.state() == State.PENDING && Files.size(file.content()) > 0;
        boolean mayBeInterruptedUpload = firstDifference == Files.size(download);
        if (firstDifference < 0) {
            uploads.remove(file);
        } else if (!isComplete || !(mayBeInterruptedUpload || other.isOlderThan(file))) {
            keep(file, other.path());
        } else if (Files.size(download) > 0) {
            kept.keep(download, Reason.REPLACED, other.modified(), other.path());
        }
    }

    private void keep(CachedFile file, Path path) throws IOException {
        Reason reason = file.state() == State.PENDING ? Reason.NOT_UPLOADED : Reason.MAYBE_DAMAGED;
        kept.keep(file.content(), reason, file.modified(), path);
        uploads.remove(file);
    }
}
