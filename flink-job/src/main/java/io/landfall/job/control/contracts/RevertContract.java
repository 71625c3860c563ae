package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code revert}: puts an earlier contract of a dataset into force again, or discards the edits of a proposed one. */
public final class RevertContract implements Handler {
    private final JobContracts contracts;
    private final ApplyContracts applying;
    private final Commits commits;
    private final ProposeAgain drafting;
    private final ProposedContracts proposals;

    public RevertContract(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.contracts = contracts;
        this.commits = Commits.of(hdfs);
        this.applying = new ApplyContracts(hdfs, clock);
        this.drafting = new ProposeAgain(hdfs, inbox, clock);
        this.proposals = new ProposedContracts(hdfs);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Optional<ProposedContract> proposed = proposals.find(order.required(Argument.DATASET));
        if (proposed.isPresent()) {
            ProposedContract plain = proposed.get().withEdits(List.of());
            drafting.draft(
                    order,
                    plain.survey()
                            .map(survey -> plain.with(survey.withMatches(Map.of())))
                            .orElse(plain));
            return Answer.done(Message.of("edit.reverted"));
        }
        String dataset = order.dataset(contracts);
        applying.revert(dataset, order.find(Argument.CONTRACT).orElse(""), order.requestedBy());
        contracts.latest();
        return Answer.done(Message.of("edit.reverted")).with(commits.beginCatchUp(dataset));
    }
}
