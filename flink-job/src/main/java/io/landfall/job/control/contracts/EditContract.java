package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.Optional;

/** {@code edit}: changes the contract in force, or the proposed one. */
public final class EditContract implements Handler {
    private final ContractChanges changes;
    private final ContractStore store;
    private final Commits commits;
    private final ProposeAgain drafting;
    private final ProposedContracts proposals;

    public EditContract(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.changes = new ContractChanges(contracts, hdfs, clock);
        this.commits = Commits.of(hdfs);
        this.store = new ContractStore(hdfs);
        this.drafting = new ProposeAgain(hdfs, inbox, clock);
        this.proposals = new ProposedContracts(hdfs);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        Optional<ProposedContract> proposed = proposals.find(dataset);
        if (proposed.isPresent()) {
            drafting.draft(
                    order,
                    proposed.get()
                            .withEdit(
                                    ContractChanges.edits(order, proposed.get().contract())));
            return Answer.done(Message.of("edit.saved"));
        }
        Attributes now = new Attributes(changes.document(order));
        Optional<String> seen = order.find(Argument.CONTRACT);
        boolean isChanged = changes.save(
                order,
                seen.isPresent() ? new Attributes(store.document(dataset, seen.get())) : now,
                ContractChanges.edits(order, now.contract()));
        // With a file, the reply counts all that are read again.
        boolean hasFile = order.find(Argument.FILE_ID).isPresent();
        return Answer.done(isChanged ? Message.of("edit.saved") : Message.of("edit.same"))
                .with(hasFile ? commits.catchUp(dataset) : commits.beginCatchUp(dataset));
    }
}
