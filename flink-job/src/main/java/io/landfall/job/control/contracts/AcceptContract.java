package io.landfall.job.control.contracts;

import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.copy.MoveIntoFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code accept}: puts a proposed contract into force, so that the files that wait for it are processed. */
public final class AcceptContract implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final ProposedContracts proposals;
    private final ApplyContracts applying;
    private final ProposeAgain drafting;
    private final MoveIntoFolder inbox;

    public AcceptContract(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.proposals = new ProposedContracts(hdfs);
        this.applying = new ApplyContracts(hdfs, clock);
        this.drafting = new ProposeAgain(hdfs, inbox, clock);
        this.inbox = new MoveIntoFolder(inbox);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        Optional<ProposedContract> proposed = proposals.find(dataset);
        if (proposed.isEmpty()) {
            if (contracts.of(dataset).isPresent()) {
                return Answer.done(Message.of("command.accept.before").with("dataset", dataset));
            }
            throw proposals.none(dataset);
        }
        // A contract that was written by hand meanwhile stays; the files are still moved.
        boolean isNew = new ContractStore(hdfs)
                .current()
                .filter(set -> set.contracts().containsKey(dataset))
                .isEmpty();
        ProposedContract accepted = isNew && order.find(Argument.ANSWERS).isPresent()
                ? drafting.draft(order, proposed.get())
                : proposed.get();
        if (isNew
                && order.isOn(Argument.ASK)
                && accepted.answered() < accepted.questions().size()) {
            return Answer.refused(nextQuestion(accepted).message());
        }
        Document document =
                new Document(dataset + ContractReader.SUFFIX, accepted.yaml().getBytes(StandardCharsets.UTF_8));
        try {
            if (isNew) {
                applying.apply(List.of(document), order.requestedBy());
            }
        } catch (InvalidContractException e) {
            throw new RefusedException(Message.text(Order.shortened(String.valueOf(e.getMessage()))));
        }
        inbox.move(dataset, proposed.get().files());
        hdfs.delete(Layout.draft(dataset));
        if (!isNew) {
            return Answer.done(Message.of("command.accept.kept").with("dataset", dataset));
        }
        Message done = Message.of("command.accept.done").with("dataset", dataset);
        boolean isOpen = !ContractReader.read(document.name(), document.content())
                .reading()
                .open()
                .isEmpty();
        return Answer.done(isOpen ? Message.all(List.of(done, Message.of("answer.left-open"))) : done);
    }

    private static ProposalQuestion nextQuestion(ProposedContract proposal) {
        ProposedContract.Question next = proposal.questions().get(proposal.answered());
        String given = proposal.given().stream().map(place -> place + ",").collect(Collectors.joining());
        return new ProposalQuestion(proposal.dataset(), given, next.coded(), next.codedAnswers());
    }

    /** With answers the contract is drafted again. */
    @Override
    public boolean isLong(Map<String, String> arguments) {
        return Argument.ANSWERS.in(arguments).isPresent();
    }
}
