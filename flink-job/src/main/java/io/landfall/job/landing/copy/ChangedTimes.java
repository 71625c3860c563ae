package io.landfall.job.landing.copy;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Recognises a file that was not sent again, although the mount shows another time for it. The history knows the bytes of stored files.
 * This is for the others, with which a second arrival would repeat a question or an undone correction.
 */
public final class ChangedTimes {
    /** What Landfall itself writes into a cloud gets the server's time once it is uploaded, which may be after its arrival. */
    private static final Duration UPLOAD_TIME = Duration.ofSeconds(30);

    private final InboxReader inbox;
    private final CloudFolder cloud;

    public ChangedTimes(String inbox, Hdfs hdfs) {
        this.inbox = new InboxReader(inbox, hdfs);
        this.cloud = new CloudFolder(Path.of(inbox));
    }

    /** Whether a file has the bytes of an entry without rows, and a time from before that entry's arrival. */
    public boolean isSameFile(SettledFile file, LedgerEntry entry) throws IOException {
        boolean hasNoRows =
                entry.status() == LedgerEntry.Status.FAILED || entry.status() == LedgerEntry.Status.CORRECTION;
        if (!hasNoRows
                || entry.bytes() != file.bytes()
                || entry.sha256().isEmpty()
                || file.checksum().isPresent()) {
            return false;
        }
        Instant arrived = entry.timings().getOrDefault(LedgerEntry.ARRIVED, Instant.EPOCH);
        if (file.modified().isAfter(cloud.isCloud() ? arrived.plus(UPLOAD_TIME) : arrived)) {
            return false;
        }
        Inputs.Input input = new Inputs.Input(file.dataset(), file.name(), file.bytes(), file.modified());
        try {
            return inbox.patiently(() -> inbox.sha256(input)).equals(entry.sha256());
        } catch (InboxReader.InaccessibleException e) {
            return false; // landing reports it
        }
    }
}
