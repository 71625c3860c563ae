package io.landfall.contract.internal.upgrade;

import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;

/**
 * Knows whether the upgrade from release 1.1 is finished: all services run 1.2 or later, and the histories say which rows count.
 * Until then a job of 1.1 may write the ledger, so writers ask here and write nothing that 1.1 would misread. Readers don't ask:
 * {@code History} follows the ledger for them.
 */
public final class Upgrade {
    private Upgrade() {}

    /** The file below the HDFS root that finishes the upgrade. The deployer writes it; on a new root, the job does. */
    public static String marker() {
        return "control/history-in-force";
    }

    public static boolean isFinished(LedgerFiles files) throws IOException {
        return files.exists(marker());
    }
}
