package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.value.CleanNames;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Order;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.sql.SqlCheck;
import java.io.IOException;
import java.time.Clock;
import java.util.List;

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

    static List<Edit> edits(Order order, DatasetContract contract) {
        return CleanNames.named(order.find(Argument.CHANGES).map(Edit::parse).orElse(List.of()), contract);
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
                                SqlCheck.require(contract, contracts.latest().byDataset());
                            }
                        })
                .isPresent();
        contracts.latest();
        return isChanged;
    }
}
