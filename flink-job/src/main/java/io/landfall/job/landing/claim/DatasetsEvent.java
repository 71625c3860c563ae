package io.landfall.job.landing.claim;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.event.EventData.DatasetsChanged;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes the event that names all datasets, for the parts of Landfall that don't read HDFS. */
final class DatasetsEvent {
    private final ContractStore store;
    private final PinnedContracts contracts;

    DatasetsEvent(Hdfs hdfs) {
        this.store = new ContractStore(hdfs);
        this.contracts = new PinnedContracts(hdfs);
    }

    /** The event of a set of contracts; the same for each call. */
    StageEvent event(int number) throws IOException {
        ContractSet set = store.set(number);
        List<Dataset> datasets = new ArrayList<>();
        for (Map.Entry<String, String> each : set.contracts().entrySet()) {
            try {
                DatasetContract contract = contracts.of(each.getKey(), each.getValue());
                datasets.add(new Dataset(contract.dataset(), contract.title()));
            } catch (InvalidContractException | FileNotFoundException e) {
                datasets.add(new Dataset(each.getKey(), each.getKey())); // its files wait, which the log explains
            }
        }
        return StageEvent.of(
                "datasets-" + number,
                "datasets",
                StageEvent.FLINK_JOB,
                set.at(),
                new DatasetsChanged(number, datasets));
    }
}
