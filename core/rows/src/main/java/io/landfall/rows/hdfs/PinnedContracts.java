package io.landfall.rows.hdfs;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.util.Map;

/** The contracts under which files were found, by their hash. Those that were asked for last are kept in memory. */
public final class PinnedContracts {
    private static final int KEPT = 100;

    private final ContractStore store;
    private final Map<String, DatasetContract> known = new LastUsed<>(KEPT);

    public PinnedContracts(Hdfs hdfs) {
        this.store = new ContractStore(hdfs);
    }

    /**
     * A contract that is or was in force.
     *
     * @throws io.landfall.contract.dataset.InvalidContractException if this version of Landfall does not support it
     */
    public synchronized DatasetContract of(String dataset, String sha256) throws IOException {
        DatasetContract contract = known.get(sha256);
        if (contract == null) {
            contract = store.contract(dataset, sha256);
            known.put(sha256, contract);
        }
        return contract;
    }
}
