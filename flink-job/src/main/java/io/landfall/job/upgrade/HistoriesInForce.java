package io.landfall.job.upgrade;

import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks HDFS for {@link HistoryLayout#IN_FORCE} until it is there. */
public final class HistoriesInForce implements BooleanSupplier {
    private static final Logger LOG = LoggerFactory.getLogger(HistoriesInForce.class);

    private final String root;
    private @Nullable Hdfs hdfs;
    private boolean found;

    public HistoriesInForce(String root) {
        this.root = root;
    }

    @Override
    public boolean getAsBoolean() {
        try {
            if (hdfs == null) {
                hdfs = Hdfs.connect(root);
            }
            found = found || hdfs.exists(HistoryLayout.IN_FORCE);
        } catch (IOException e) {
            LOG.warn("can't find out whether the upgrade is finished; the next scan asks again: {}", e.toString());
        }
        return found;
    }
}
