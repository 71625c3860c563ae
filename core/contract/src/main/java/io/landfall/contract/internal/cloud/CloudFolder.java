package io.landfall.contract.internal.cloud;

import io.landfall.contract.schedule.SteadyTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A folder that may be a mount of a cloud, where each listing is a request. Each routine check has its own. */
public final class CloudFolder {
    /** Object storage has no empty folders, so a folder that people should see gets this file. */
    private static final String PLACEHOLDER = ".landfall-folder";

    private static final Set<String> TYPES = Set.of("fuse.rclone", "fuse.geesefs", "fuse.s3fs");
    private static final Duration TYPE_LIFETIME = Duration.ofSeconds(10);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(15);
    private static final Duration QUIET_PAUSE = Duration.ofMinutes(10);

    private final Supplier<String> type;
    private final InstantSource clock;
    private boolean isCloud;
    private Instant nextType = Instant.MIN;
    private Instant nextCheck = Instant.MIN;
    private @Nullable Object checked;

    public CloudFolder(Path folder) {
        this(() -> fileSystemOf(folder), SteadyTime::now);
    }

    CloudFolder(Supplier<String> type, InstantSource clock) {
        this.type = type;
        this.clock = clock;
    }

    /** The type of a folder's file system, such as {@code ext4}; empty while the folder can't be reached. */
    public static String fileSystemOf(Path folder) {
        try {
            return Files.getFileStore(folder).type();
        } catch (IOException e) {
            return ""; // the next access to it reports the failure
        }
    }

    /** Makes a folder that stays while it has no data, in object storage too. */
    public static void makeLasting(Path folder) throws IOException {
        Files.createDirectories(folder);
        if (TYPES.contains(fileSystemOf(folder)) && Files.notExists(folder.resolve(PLACEHOLDER))) {
            Files.writeString(folder.resolve(PLACEHOLDER), "This file keeps the folder while it is empty.\n");
        }
    }

    /** Once true, it stays so without a further request. */
    public synchronized boolean isCloud() {
        if (!isCloud && !clock.instant().isBefore(nextType)) {
            isCloud = TYPES.contains(type.get());
            nextType = clock.instant().plus(TYPE_LIFETIME);
        }
        return isCloud;
    }

    /**
     * Whether a routine check may read the folder now. On a disk it always may. In a cloud it may when its subject has changed, once
     * more when the mount's cache has expired, and then every ten minutes.
     *
     * @param subject what is checked; compared with that of the last call
     */
    public synchronized boolean isDue(Object subject) {
        boolean isNew = !subject.equals(checked);
        if (!isNew && clock.instant().isBefore(nextCheck) && isCloud()) {
            return false;
        }
        checked = subject;
        nextCheck = clock.instant().plus(isNew ? FIRST_PAUSE : QUIET_PAUSE);
        return true;
    }
}
