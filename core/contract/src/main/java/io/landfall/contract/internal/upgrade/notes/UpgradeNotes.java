package io.landfall.contract.internal.upgrade.notes;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Until the {@link Upgrade} is finished, each service keeps an empty file on HDFS fresh, to show that it can follow histories.
 * The note of a service that is replaced by an earlier release grows old.
 */
public final class UpgradeNotes {
    public static final String FOLDER = "control/upgrade";

    /** A note counts for so long. */
    public static final Duration VALID = Duration.ofSeconds(20);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final AtomicInteger RENEWING = new AtomicInteger();

    private UpgradeNotes() {}

    /** Whether the upgrade still needs a note of this process. */
    public static boolean areNeeded() {
        return RENEWING.get() > 0;
    }

    /** Writes an empty file below the root, or replaces it. */
    @FunctionalInterface
    public interface Touch {
        void write(String path) throws IOException, InterruptedException;
    }

    /** Starts a daemon thread for the service with this name. It ends when the upgrade is finished. */
    public static void start(String service, WebHdfs hdfs) {
        start(service, () -> new WebHdfsFiles(hdfs), path -> hdfs.write(path, new byte[0]));
    }

    /** The same with another client of HDFS. */
    public static void start(String service, IoSupplier<LedgerFiles> connect, Touch touch) {
        RENEWING.incrementAndGet();
        Daemons.start("upgrade note", () -> run(service, connect, touch));
    }

    private static void run(String service, IoSupplier<LedgerFiles> connect, Touch touch) {
        try {
            while (renew(service, connect, touch)) {
                Thread.sleep(INTERVAL.toMillis());
            }
            RENEWING.decrementAndGet();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the note is still needed. */
    private static boolean renew(String service, IoSupplier<LedgerFiles> connect, Touch touch)
            throws InterruptedException {
        try {
            if (Upgrade.isFinished(connect.get())) {
                return false;
            }
            touch.write(FOLDER + "/" + service);
        } catch (IOException | IllegalArgumentException e) {
            // Hadoop throws the second while the NameNode's name is unknown. The status names a service without a note.
            System.getLogger(UpgradeNotes.class.getName())
                    .log(System.Logger.Level.DEBUG, "HDFS does not answer; trying again", e);
        }
        return true;
    }
}
