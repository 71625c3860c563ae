package io.landfall.job.direct;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** Copies the datasets that a contract reads into a temporary store: their contracts, histories and the rows that count. */
public record CopyDatasets(Hdfs from, Hdfs to) {
    /** One that is not in force is left out, so applying the contract names it. */
    public void readBy(DatasetContract contract) throws IOException {
        if (datasets(contract).isEmpty()) {
            return;
        }
        ContractStore store = new ContractStore(from);
        Map<String, String> inForce = new HashMap<>(store.inForce());
        inForce.remove(contract.dataset());
        List<Document> documents = new ArrayList<>();
        Queue<String> open = new ArrayDeque<>(datasets(contract));
        while (!open.isEmpty()) {
            String dataset = open.remove();
            String sha256 = inForce.remove(dataset);
            if (sha256 != null) {
                documents.add(new Document(dataset + ContractReader.SUFFIX, store.document(dataset, sha256)));
                open.addAll(datasets(store.contract(dataset, sha256)));
            }
        }
        new ApplyContracts(to, Clock.systemUTC()).apply(documents, "copy");
        for (String dataset : datasets(contract)) {
            if (!dataset.equals(contract.dataset())) {
                copyRows(dataset);
            }
        }
    }

    private static List<String> datasets(DatasetContract contract) {
        return contract.sql().map(ContractSql::datasets).orElse(List.of());
    }

    private void copyRows(String dataset) throws IOException {
        History history = History.read(from, dataset);
        Set<String> paths = new HashSet<>();
        for (long number = 1; number <= history.state().number(); number++) {
            paths.add(HistoryLayout.change(dataset, number));
        }
        // Readers take the last change only with its ledger files.
        history.change(history.state().number()).stream()
                .flatMap(last -> last.units().stream().limit(1))
                .forEach(unit -> paths.add(Layout.ledger(new UnitRef(dataset, unit))));
        for (LedgerEntry entry : history.entries(history.state().counting()).values()) {
            paths.add(Layout.ledger(new UnitRef(dataset, entry.unit())));
            entry.parts(Part.Kind.CURATED).forEach(part -> paths.add(part.path()));
        }
        for (String path : paths) {
            String temporary = to.temporary(path);
            try (InputStream in = from.open(path);
                    OutputStream out = to.create(temporary)) {
                in.transferTo(out);
            }
            to.publish(temporary, path);
        }
    }
}
