package io.landfall.job.arrival.pace;

import io.landfall.job.arrival.folder.Inbox;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Decides which folders a scan lists. It keeps no listing: the files of a folder that is left out are neither judged nor forgotten.
 * Paths are those of {@link Inbox}.
 */
public interface ScanPace extends AutoCloseable {
    /** Each scan lists everything. */
    ScanPace ALWAYS = new ScanPace() {};

    /** How much a scan lists. */
    enum Extent {
        NOTHING,
        PART,
        ALL
    }

    /** Begins a scan. */
    default Extent begin() {
        return Extent.ALL;
    }

    /** Lists a folder if this scan includes it, and returns whether it does. */
    default boolean list(Inbox inbox, String folder, Inbox.Visitor visitor) throws IOException {
        inbox.list(folder, visitor);
        return true;
    }

    /** A folder that was just listed has files that the next scans must judge. */
    default void keepListing(String folder) {}

    /** Treats all folders as changed, after new contracts or a failure of the mount. */
    default void reset() {}

    /** Waits for the next scan, at most so long. */
    default void pause(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    /** Any thread may call this. */
    @Override
    default void close() {}
}
