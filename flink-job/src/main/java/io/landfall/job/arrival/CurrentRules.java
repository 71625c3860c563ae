package io.landfall.job.arrival;

import io.landfall.contract.layout.Layout;
import io.landfall.job.config.JobContracts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rules for the datasets' folders, by the contracts that are in force. While HDFS is away, the last ones count. */
final class CurrentRules implements Supplier<List<FolderRules>> {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentRules.class);
    private static final int NONE_YET = -1;

    private final JobContracts contracts;
    private volatile int number = NONE_YET;
    private Set<String> full = Set.of();
    private List<FolderRules> rules = List.of();

    CurrentRules(JobContracts contracts) {
        this.contracts = contracts;
    }

    /** Number of the set of contracts that the rules are from. */
    int number() {
        return number;
    }

    @Override
    public List<FolderRules> get() {
        try {
            // A command may have changed a contract and moved its files just now.
            JobContracts.InForce now = contracts.latest();
            if (now.number() != number || !now.full().equals(full)) {
                rules = now.byDataset().values().stream()
                        .map(contract -> FolderRules.of(contract, space(now.full(), contract.dataset())))
                        .toList();
                full = now.full();
                number = now.number();
            }
        } catch (IOException e) {
            if (number == NONE_YET) {
                throw new UncheckedIOException("the contracts can't be read from HDFS", e);
            }
            LOG.warn("can't look for new contracts, the last ones count: {}", e.toString());
        }
        return rules;
    }

    private static FolderRules.Space space(Set<String> markers, String dataset) {
        if (markers.contains(Layout.FULL_DISK)) {
            return FolderRules.Space.DISK_FULL;
        }
        return markers.contains(dataset) ? FolderRules.Space.DATASET_FULL : FolderRules.Space.ENOUGH;
    }
}
