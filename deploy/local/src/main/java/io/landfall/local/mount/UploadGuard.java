package io.landfall.local.mount;

import io.landfall.contract.text.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when a running rclone may overwrite a file of someone else. It repeats a failed upload for ever, never checks the
 * target, and has no way to hold an upload back. So it has to be ended, and {@link RecoverCache} decides before it starts again.
 */
public final class UploadGuard {
    /** An upload to a full cloud may wait for days, and each listing is a request. */
    private static final int FREQUENT_CHECKS = 30;

    private static final int LATER_EVERY = 5;

    private final PendingUploads uploads;
    private final CloudFiles cloud;
    private final KeptCopies kept;
    private final Map<CachedFile, Target> targets = new HashMap<>();
    private long round;

    /** What the cloud has shown under the name of a pending file. */
    private static final class Target {
        private int checks;
        private CloudFiles.@Nullable Entry last;
        private CloudFiles.@Nullable Entry harmless;
    }

    UploadGuard(PendingUploads uploads, CloudFiles cloud, KeptCopies kept) {
        this.uploads = uploads;
        this.cloud = cloud;
        this.kept = kept;
    }

    /** Why rclone must be ended now. It asks the cloud only about files that were already pending at the last call. */
    public Optional<String> check() throws IOException, InterruptedException {
        List<CachedFile> pending = pending();
        targets.keySet().retainAll(new HashSet<>(pending));
        round++;
        Listings listings = new Listings(cloud);
        for (CachedFile file : pending) {
            Target target = targets.computeIfAbsent(file, any -> new Target());
            boolean isDue = target.checks > 0 && (target.checks < FREQUENT_CHECKS || round % LATER_EVERY == 0);
            Optional<String> danger = isDue ? danger(file, target, listings) : Optional.empty();
            if (danger.isPresent() && pending().contains(file)) {
                return danger;
            }
            target.checks++;
        }
        return Optional.empty();
    }

    private List<CachedFile> pending() throws IOException {
        return uploads.cached().stream()
                .filter(file -> file.state() == CachedFile.State.PENDING)
                .filter(file -> !CachedFile.isHidden(file.name().getFileName()))
                .toList();
    }

    private Optional<String> danger(CachedFile file, Target target, Listings listings) throws InterruptedException {
        try {
            Optional<Path> path = file.below(cloud.cacheRoot()).filter(found -> !CachedFile.isHidden(found));
            Optional<CloudFiles.Entry> other = path.isEmpty() ? Optional.empty() : listings.find(path.get());
            return other.isPresent() && isForeign(other.get(), file, target)
                    ? Optional.of(file.name() + " waits for its upload, and has changed in the cloud")
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    file.name() + " waits for its upload, and the cloud can't be read: " + FileErrors.describe(e));
        }
    }

    private boolean isForeign(CloudFiles.Entry other, CachedFile file, Target target)
            throws IOException, InterruptedException {
        if (target.checks == 1 && other.isOlderThan(file)) {
            target.harmless = other; // the version that the writer meant to replace
        }
        if (other.equals(target.harmless)) {
            return false;
        }
        if (other.bytes() > Files.size(file.content())) {
            return true;
        }
        if (!other.equals(target.last)) {
            target.last = other; // some clouds show our own upload as it grows
            return false;
        }
        if (!mayOverwrite(file, other)) {
            return true;
        }
        target.harmless = other;
        return false;
    }

    /** The start of our file is our own upload. If it has whole lines, someone may have removed the last rows, so it is kept. */
    private boolean mayOverwrite(CachedFile file, CloudFiles.Entry other) throws IOException, InterruptedException {
        Path download = uploads.cache().resolve("guard.download");
        Files.deleteIfExists(download);
        try {
            cloud.download(other, download);
            long firstDifference = Files.mismatch(file.content(), download);
            boolean isStart = firstDifference == Files.size(download);
            if (isStart && firstDifference > 0 && touchesLineBreak(file.content(), firstDifference)) {
                kept.keep(download, KeptCopies.Reason.REPLACED, other.modified(), other.path());
            }
            return isStart || firstDifference < 0;
        } finally {
            Files.deleteIfExists(download);
        }
    }

    /** Two bytes on each side, since a line break has two in UTF-16. */
    private static boolean touchesLineBreak(Path file, long position) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, position - 2));
            String around = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
            return around.contains("\n") || around.contains("\r");
        }
    }
}
