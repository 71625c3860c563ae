package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.config.JobContracts;
import io.landfall.job.contracts.MarkedProposal;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** {@code propose} with the name of a file: drafts its first proposal, with the marks that make it readable. */
public final class ProposeForFile implements Handler {
    private static final String PROPOSAL = "proposal";

    private final ProposeAgain drafting;
    private final ProposedContracts proposals;
    private final MarkedProposal marked;
    private final CommandLog commands;
    private final Clock clock;

    public ProposeForFile(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.drafting = new ProposeAgain(hdfs, inbox, clock);
        this.proposals = new ProposedContracts(hdfs);
        this.marked = new MarkedProposal(contracts, hdfs, Path.of(inbox));
        this.commands = new CommandLog(hdfs);
        this.clock = clock;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        if (order.find(Argument.NAME).isEmpty()) {
            return drafting.carryOut(order);
        }
        String listedUnder = order.required(Argument.DATASET);
        if (!FileRef.isDataset(listedUnder)) {
            throw proposals.none(listedUnder);
        }
        Optional<String> before = commands.read(order.id(), PROPOSAL, String.class);
        ProposedContract proposed = before.isPresent() ? proposals.required(before.get()) : draft(order);
        Message done = Message.of("command.propose.done")
                .with("passing", proposed.passing())
                .with("rows", proposed.rows());
        return new Answer(
                EventData.Outcome.DONE, done, List.of(), marked.announce(proposed, listedUnder, clock.instant()));
    }

    private ProposedContract draft(Order order) throws IOException, RefusedException {
        ProposedContract start = marked.start(order.required(Argument.NAME))
                .orElseThrow(() -> new RefusedException(Message.of("edit.no-files")));
        ProposedContract proposed = drafting.draft(
                order,
                start.withEdit(order.find(Argument.CHANGES).map(Edit::parse).orElse(List.of())));
        commands.keep(order.id(), PROPOSAL, proposed.dataset(), String.class);
        return proposed;
    }
}
