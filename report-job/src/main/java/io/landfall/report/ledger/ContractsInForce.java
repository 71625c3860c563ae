package io.landfall.report.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.form.ReportRefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The contracts that are in force when a report is made. */
public final class ContractsInForce implements Contracts {
    private static final Logger LOG = LoggerFactory.getLogger(ContractsInForce.class);

    private final ContractStore store;

    public ContractsInForce(ContractStore store) {
        this.store = store;
    }

    /** All that this release can read. */
    public List<DatasetContract> all() throws IOException {
        List<DatasetContract> all = new ArrayList<>();
        for (Map.Entry<String, String> one : store.inForce().entrySet()) {
            try {
                all.add(store.contract(one.getKey(), one.getValue()));
            } catch (InvalidContractException e) {
                // It must not stop the reports of other datasets. A figure that names it is refused.
                LOG.warn("figures can't read {}: {}", one.getKey(), e.getMessage());
            }
        }
        return all;
    }

    /** The first one that names a form. */
    public DatasetContract using(String form) throws IOException {
        Map<String, String> inForce = store.inForce();
        for (Map.Entry<String, String> one : new TreeMap<>(inForce).entrySet()) {
            DatasetContract contract = store.contract(one.getKey(), one.getValue());
            if (contract.report()
                    .filter(report -> report.form().equals(form)
                            || report.period().filter(form::equals).isPresent())
                    .isPresent()) {
                return contract;
            }
        }
        throw new ReportRefusedException(Message.of("report.form-unused").with("form", form));
    }

    @Override
    public DatasetContract of(String dataset) throws IOException {
        Map<String, String> inForce = store.inForce();
        String sha256 = inForce.get(dataset);
        if (sha256 == null) {
            Message known = inForce.isEmpty()
                    ? Message.of("report.no-datasets")
                    : Message.of("common.list").with("items", inForce.keySet());
            boolean isName = dataset.matches("[a-z][a-z0-9-]{0,63}");
            throw new ReportRefusedException(Message.of("report.unknown-dataset")
                    .with("dataset", isName ? Message.text(dataset) : Message.of("report.that-name"))
                    .with("known", known));
        }
        try {
            return store.contract(dataset, sha256);
        } catch (InvalidContractException e) {
            throw new ReportRefusedException(Message.text(String.valueOf(e.getMessage())), e);
        }
    }
}
