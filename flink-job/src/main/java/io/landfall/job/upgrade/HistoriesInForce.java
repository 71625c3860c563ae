package io.landfall.job.upgrade;

import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.LegacyLayout;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks until the {@link Upgrade} is finished, for callers that can't wait for HDFS. */
public final class HistoriesInForce implements BooleanSupplier {
    private static final Logger LOG = LoggerFactory.getLogger(HistoriesInForce.class);

    private final String root;
    private @Nullable Hdfs hdfs;
    private boolean found;

    public HistoriesInForce(String root) {
        this.root = root;
    }

    /** Puts histories in force on a root that no earlier release has used. */
    public static void beginIfNew(Hdfs hdfs) throws IOException {
        if (!Upgrade.isFinished(hdfs)
                && hdfs.names(Layout.LEDGER).isEmpty()
                && !hdfs.exists(Layout.RAW + "/" + Layout.PROBE)
                && !hdfs.exists(LegacyLayout.ARCHIVE)) {
            hdfs.writeNew(Upgrade.marker(), new byte[0]);
        }
    }

    @Override
    public boolean getAsBoolean() {
        try {
            if (hdfs == null) {
                hdfs = Hdfs.connect(root);
            }
            found = found || Upgrade.isFinished(hdfs);
        } catch (IOException e) {
            LOG.warn("can't find out whether the upgrade is finished; the next scan asks again: {}", e.toString());
        }
        return found;
    }
}
