package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.engine.draft.CleanNames;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.sql.SqlCheck;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Order;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Applies the edits of commands to contracts in force. */
final class ContractChanges {
    private final JobContracts contracts;
    private final ContractStore store;
    private final ApplyContracts applying;

    ContractChanges(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.store = new ContractStore(hdfs);
        this.applying = new ApplyContracts(hdfs, clock);
    }

    /** The document in force of the command's dataset. */
    byte[] document(Order order) throws IOException, RefusedException {
        String sha256 = order.latestContract(contracts);
        return store.document(order.required(Argument.DATASET), sha256);
    }

    /** The edits of a command. A column whose name starts with a plus is new, and gets a name from its header. */
    static List<Edit> edits(Order order, DatasetContract contract) {
        return named(order.find(Argument.CHANGES).map(Edit::parse).orElse(List.of()), contract);
    }

    static List<Edit> named(List<Edit> given, DatasetContract contract) {
        CleanNames names = CleanNames.beside(contract.columns());
        List<Edit> edits = given;
        for (Edit header : given) {
            if (header.set() == Attribute.HEADER && header.column().startsWith("+")) {
                String name = names.column(header.text(), contract.columns().size() + 1);
                edits = edits.stream()
                        .map(edit -> edit.renamed(header.column(), name))
                        .toList();
            }
        }
        return edits;
    }

    /** Saves edits, unless someone gave one of their attributes another value after the author saw it. Returns whether anything changed. */
    boolean save(Order order, Attributes seen, List<Edit> edits) throws IOException {
        boolean isChanged = applying.edit(
                        seen.contract().dataset(),
                        order.requestedBy(),
                        editor -> {
                            Attributes before = new Attributes(editor.document());
                            Edits.apply(edits, editor);
                            for (Edit edit : new Attributes(editor.document()).since(before)) {
                                if (!before.of(edit.column(), edit.set()).equals(seen.of(edit.column(), edit.set()))) {
                                    throw new InvalidEditException(
                                            Message.of("edit.conflict").with("attribute", EditWords.label(edit.set())));
                                }
                            }
                        },
                        (changed, next) -> {
                            for (DatasetContract contract : changed) {
                                checkSql(contract);
                            }
                        })
                .isPresent();
        contracts.latest();
        return isChanged;
    }

    /** Refuses a contract whose own SQL, or that of a dataset that reads it, would no longer run. */
    void checkSql(DatasetContract edited) throws IOException {
        Map<String, DatasetContract> all = new TreeMap<>(contracts.latest().byDataset());
        all.put(edited.dataset(), edited);
        for (DatasetContract contract : all.values()) {
            if (contract.sql()
                    .filter(sql -> contract.equals(edited) || sql.datasets().contains(edited.dataset()))
                    .isPresent()) {
                SqlCheck.message(contract, all).ifPresent(problem -> {
                    throw new InvalidEditException(Message.of("edit.invalid").with("problems", problem));
                });
            }
        }
    }
}
