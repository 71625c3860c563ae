package io.landfall.job;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;

/** Puts contracts into force on a test's HDFS. */
final class AppliedContracts {
    private AppliedContracts() {}

    /** Applies all contracts of a folder. */
    static void apply(Hdfs hdfs, Path datasets) throws IOException {
        new ApplyContracts(hdfs, Clock.systemUTC()).apply(ContractReader.documents(datasets), "test");
    }
}
