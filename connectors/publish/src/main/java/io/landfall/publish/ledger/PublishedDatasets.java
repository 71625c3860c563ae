package io.landfall.publish.ledger;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.publish.targets.Target;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the contracts that are in force want rows to be published. */
final class PublishedDatasets {
    private static final Logger LOG = LoggerFactory.getLogger(PublishedDatasets.class);

    private final ContractStore contracts;
    private final Map<String, Target.Dataset> datasets = new HashMap<>();
    private Map<String, Deletion> deleted = Map.of();
    private int known;

    PublishedDatasets(LedgerFiles files) {
        this.contracts = new ContractStore(files);
    }

    /** Takes up newer contracts; returns whether there are any. */
    boolean refresh() throws IOException {
        Optional<ContractSet> next = contracts.newerThan(known);
        if (next.isEmpty()) {
            return false;
        }
        datasets.clear();
        for (Map.Entry<String, String> each : next.get().contracts().entrySet()) {
            try {
                DatasetContract contract = contracts.contract(each.getKey(), each.getValue());
                Map<String, String> titles =
                        contract.columns().stream().collect(Collectors.toMap(Column::name, Column::title));
                PublishRules rules = contract.arrival().publish();
                TotalRules totals = TotalRules.of(contract);
                datasets.put(
                        each.getKey(),
                        new Target.Dataset(
                                each.getKey(),
                                rules,
                                titles,
                                contract.senders(),
                                totals.zone(),
                                totals.zoneOf(rules.month().orElse("")),
                                totals.zonesOfInstants(),
                                contract.get(ContractKeys.OUTBOX_LIMIT)));
            } catch (InvalidContractException e) {
                LOG.warn("the contract of {} is not supported; its rows are published as usual", each.getKey(), e);
            }
        }
        deleted = next.get().deleted();
        known = next.get().number();
        return true;
    }

    Map<String, Deletion> deleted() {
        return deleted;
    }

    /** A dataset with its rules; those without a contract in force have the usual ones. */
    Target.Dataset of(String dataset) {
        return datasets.getOrDefault(
                dataset,
                new Target.Dataset(
                        dataset,
                        PublishRules.DEFAULT,
                        Map.of(),
                        Senders.NONE,
                        ZoneOffset.UTC,
                        ZoneOffset.UTC,
                        Map.of(),
                        Optional.empty()));
    }
}
