package io.landfall.job.window;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.TopicSource;
import io.landfall.contract.store.ContractStore;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.Serializable;

/**
 * Names a contract that was applied, so that each operator can read it.
 *
 * @param hdfs Landfall's root there
 * @param sha256 of the contract's document
 */
record AppliedContract(String hdfs, String dataset, String sha256) implements Serializable {
    DatasetContract read() throws IOException {
        return new ContractStore(Hdfs.connect(hdfs)).contract(dataset, sha256);
    }

    /** The topic that a contract's rows come from. */
    static TopicSource topic(DatasetContract contract) {
        if (contract.arrival().source().orElse(null) instanceof TopicSource topic) {
            return topic;
        }
        throw new IllegalArgumentException("the contract of " + contract.dataset() + " names no topic");
    }

    /** The stretches of time that a contract wants figures of. */
    static StreamWindow window(DatasetContract contract) {
        return topic(contract)
                .window()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the contract of " + contract.dataset() + " has no landfall.window"));
    }
}
