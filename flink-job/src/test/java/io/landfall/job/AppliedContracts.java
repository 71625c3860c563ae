package io.landfall.job;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;

/** Puts contracts into force on a test's HDFS. */
final class AppliedContracts {
    private AppliedContracts() {}

    /** Applies all contracts of a folder; gives them as a job reads them. */
    static JobContracts of(RealHdfs hdfs, Path datasets) throws IOException {
        String root = hdfs.root();
        new ApplyContracts(Hdfs.connect(root), Clock.systemUTC()).apply(ContractReader.documents(datasets), "test");
        return new JobContracts(() -> Hdfs.connect(root));
    }
}
