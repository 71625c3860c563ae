package io.landfall.cli.combine;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import java.util.Optional;

/**
 * A file of the folder, as long as the run has it.
 *
 * @param entry empty if no contract took it
 * @param contract the YAML that it was read by; empty without an entry
 */
record InputFile(SourceFile source, Optional<LedgerEntry> entry, String contract) {
    String name() {
        return source.name();
    }
}
