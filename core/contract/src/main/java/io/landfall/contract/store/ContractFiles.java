package io.landfall.contract.store;

import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;

/** Files on HDFS to which contracts are added. */
public interface ContractFiles extends LedgerFiles {
    /**
     * Writes a file below the HDFS root if there is none of its name.
     *
     * @return whether it was written
     */
    boolean writeNew(String path, byte[] content) throws IOException;
}
