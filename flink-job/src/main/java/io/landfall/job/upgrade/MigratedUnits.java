package io.landfall.job.upgrade;

import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;

/** Marks the units that release 0.1 had stored. They are adopted when they are sealed, so that the migration changes no row. */
public final class MigratedUnits {
    private MigratedUnits() {}

    /** Marks a unit before it lands. */
    public static void mark(Hdfs hdfs, UnitRef unit) throws IOException {
        if (!hdfs.exists(Layout.ledger(unit))) {
            hdfs.writeNew(marker(unit), new byte[0]);
        }
    }

    public static String marker(UnitRef unit) {
        return HistoryLayout.FOLDER + "/" + unit.dataset() + "/migrated/" + unit.id();
    }
}
