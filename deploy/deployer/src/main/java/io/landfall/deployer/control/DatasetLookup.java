package io.landfall.deployer.control;

import io.landfall.contract.dataset.NearestName;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.store.ContractStore;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.util.Set;

/** Checks the name of a dataset against the contracts in force. */
public final class DatasetLookup {
    private DatasetLookup() {}

    /**
     * Gives the name back.
     *
     * @throws Refusal if no contract in force declares it
     */
    public static String of(WebHdfs hdfs, String meant) throws IOException {
        Set<String> names = new ContractStore(new WebHdfsFiles(hdfs)).inForce().keySet();
        if (!names.contains(meant)) {
            throw Refusal.wrongInput("there is no dataset '" + Terminal.plain(meant) + "'"
                    + NearestName.hint(meant, names)
                    + (names.isEmpty() ? "" : "\nthere are " + String.join(", ", names)));
        }
        return meant;
    }
}
