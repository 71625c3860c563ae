package io.landfall.contract.current;

import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rows of a dataset that count now: the stored rows of the files that {@linkplain Ledger#counting(String) count}, without
 * those that another row {@linkplain KeyRule replaces}. A reader that wants a period or some files selects from these
 * rows, so it applies the rule first and its own filter afterwards.
 *
 * @param files the entries that count; they are sorted by {@link FileOrder}
 * @param sameKey of the contract in force; if empty, no row replaces another
 */
public record CurrentRows(List<LedgerEntry> files, Optional<SameKey> sameKey) {
    /** Sorts the files. */
    public CurrentRows {
        files = files.stream().sorted(Comparator.comparing(FileOrder::of)).toList();
    }

    /**
     * Reads the ledger and the contract in force.
     *
     * @throws InvalidContractException if this version of Landfall does not support the contract
     */
    public static CurrentRows of(LedgerFiles hdfs, String dataset) throws IOException {
        ContractStore contracts = new ContractStore(hdfs);
        Optional<String> sha256 = contracts.current().map(set -> set.contracts().get(dataset));
        Optional<SameKey> sameKey = sha256.isPresent()
                ? contracts.contract(dataset, sha256.get()).arrival().publish().sameKey()
                : Optional.empty();
        return new CurrentRows(new Ledger(hdfs).counting(dataset), sameKey);
    }
}
