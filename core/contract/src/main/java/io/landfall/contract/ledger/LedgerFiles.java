package io.landfall.contract.ledger;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The files of a ledger, by whatever way they are reached. */
public interface LedgerFiles {
    /** Names of what lies in a folder below the HDFS root; none if it is not there. */
    List<String> names(String folder) throws IOException;

    /** The content of a file below the HDFS root, if it is there. */
    Optional<byte[]> read(String path) throws IOException;

    /** Whether a file is below the HDFS root. */
    default boolean exists(String path) throws IOException {
        return read(path).isPresent();
    }
}
