package io.landfall.cli.demo;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractFiles;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Adds the datasets that only the demo has. */
final class DemoDatasets {
    private static final String AUTHOR = "the demo";

    private DemoDatasets() {}

    /**
     * Puts the contracts of a folder into force, unless their datasets exist.
     *
     * @return those of the demo's datasets: not one that was deleted, or whose id another dataset has
     */
    static List<DatasetContract> add(Path folder, ContractFiles hdfs) throws IOException {
        ContractStore store = new ContractStore(hdfs);
        List<DatasetContract> own = new ArrayList<>();
        List<Document> missing = new ArrayList<>();
        for (Document document : ContractReader.documents(folder)) {
            DatasetContract contract = ContractReader.read(document.name(), document.content());
            String dataset = contract.dataset();
            if (store.current()
                    .filter(set -> set.contracts().containsKey(dataset))
                    .isPresent()) {
                if (hdfs.read(Layout.contract(dataset, contract.sha256())).isPresent() || wasAdded(dataset, store)) {
                    own.add(contract);
                }
            } else if (!store.deleted().containsKey(dataset) && NewProperties.areAllowed(hdfs)) {
                missing.add(document);
                own.add(contract);
            }
        }
        new ApplyContracts(hdfs, Clock.systemUTC()).apply(missing, AUTHOR);
        return own;
    }

    /** The demo of an earlier release may have added it with another contract. */
    private static boolean wasAdded(String dataset, ContractStore store) throws IOException {
        return store.history().stream()
                .filter(set -> set.by().equals(AUTHOR))
                .flatMap(set -> set.changes().stream())
                .anyMatch(change -> change.startsWith(dataset + " "));
    }
}
