package io.landfall.job.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractStore;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.LostFile;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings histories up to date when the job starts, when contracts change, and after a failure. */
public final class CatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    private CatchUp() {}

    /** Of all datasets that have a ledger. The janitor may be erasing a deleted one. */
    public static List<Claims> all(Hdfs hdfs) throws IOException {
        List<Claims> all = new ArrayList<>();
        Set<String> deleted = new ContractStore(hdfs).deleted().keySet();
        deleted.forEach(Commits.of(hdfs)::release);
        for (String dataset : hdfs.names(Layout.LEDGER)) {
            if (!deleted.contains(dataset)) {
                all.add(one(hdfs, dataset));
            }
        }
        return all;
    }

    /** Of one dataset. Damage to it does not stop the job: its files fail with the reason. */
    public static Claims one(Hdfs hdfs, String dataset) throws IOException {
        if (FileRef.isDataset(dataset) && !dataset.equals(Layout.PROBE) && !dataset.equals(Layout.NO_DATASET)) {
            try {
                return Commits.of(hdfs).catchUp(dataset).passOn();
            } catch (FileNotFoundException | UncheckedIOException e) {
                LOG.error(
                        "the history of {} is not up to date: {}",
                        dataset,
                        LostFile.failure("sealing", e).message());
            }
        }
        return Committed.NOTHING.passOn();
    }
}
