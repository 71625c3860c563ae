package io.landfall.contract.current;

import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rows of a dataset that count now: the stored rows of the files that count, without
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
     * Reads the history and the contract in force. Several generations of a file may count together.
     *
     * @throws IOException also if single rows have ended in another way than by {@code sameKey}
     * @throws InvalidContractException if this version of Landfall does not support the contract
     */
    public static CurrentRows of(LedgerFiles hdfs, String dataset) throws IOException {
        ContractStore contracts = new ContractStore(hdfs);
        Optional<String> sha256 = contracts.inForce(dataset);
        Optional<SameKey> sameKey = sha256.isPresent()
                ? contracts.contract(dataset, sha256.get()).arrival().publish().sameKey()
                : Optional.empty();
        History history = History.read(hdfs, dataset);
        DatasetState state = history.state();
        List<Version> versions = state.versions().stream()
                .filter(version -> state.counts(version)
                        || (sameKey.isPresent()
                                && version.status() == Decision.Status.ACCEPTED
                                && state.lost(version.id()).isEmpty()))
                .sorted(Comparator.comparing(version -> new FileOrder(version.modified(), version.name())))
                .toList();
        Map<String, LedgerEntry> entries = history.entries(versions);
        List<LedgerEntry> files =
                versions.stream().map(version -> entries.get(version.id())).toList();
        CurrentRows current = new CurrentRows(files, sameKey);
        boolean isByKey = sameKey.isPresent() && current.files().equals(files);
        if (versions.stream()
                .map(version -> isByKey ? state.lost(version.id()) : state.ended(version.id()))
                .anyMatch(rows -> !rows.isEmpty())) {
            throw new IOException("single rows of " + dataset
                    + " have ended, which a list of files can't express; read its rows from PostgreSQL or a notebook");
        }
        return current;
    }
}
