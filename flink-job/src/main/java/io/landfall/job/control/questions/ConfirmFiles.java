package io.landfall.job.control.questions;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code confirm}: ends the doubts of amber versions, and starts the next generation of files that look unusual, with the answer that they are fine. */
public final class ConfirmFiles implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final OrderedChanges changes;
    private final ClaimEach each;

    public ConfirmFiles(JobContracts contracts, Hdfs hdfs, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.changes = new OrderedChanges(hdfs, clock);
        this.each = each;
    }

    /** It is kept first, so that a command that is delivered again confirms no later file. */
    private record Plan(
            List<FileRef> files,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> doubted) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Plan plan = commands.once(order.id(), "plan", Plan.class, () -> plan(order, dataset));
        Committed committed = changes.commit(
                order,
                changes.cause(order, Change.Kind.ANSWER, Message.of("comparison.fine")),
                () -> plan.doubted().stream().map(Step.Confirm::new).toList());
        ClaimEach.Claimed claimed = each.again(order, plan.files(), Terms::confirming);
        Answer answer = claimed.answer(Message.of("comparison.confirm.done")
                .with("files", claimed.claims().size() + plan.doubted().size()));
        return new Answer(
                        plan.doubted().isEmpty() ? answer.outcome() : Outcome.DONE,
                        answer.message(),
                        answer.claims(),
                        List.of())
                .with(committed);
    }

    private Plan plan(Order order, String dataset) throws IOException, RefusedException {
        Optional<String> fileId = order.find(Argument.FILE_ID);
        if (fileId.isEmpty() && !order.isOn(Argument.ALL_FILES)) {
            throw new RefusedException(Message.of("comparison.confirm.which"));
        }
        KnownFiles files = new KnownFiles(hdfs);
        boolean isUpgraded = Upgrade.isFinished(hdfs);
        // Sealing ends the doubt of a version that is processed again with this answer.
        Predicate<Version> needsEntry = version -> version.status() == Decision.Status.ACCEPTED
                && (version.stored().unusual() || !isUpgraded);
        List<LedgerEntry> unusual = files.sources(
                dataset, fileId, needsEntry, entry -> !Unusual.of(entry).isEmpty());
        List<String> doubted = files.all(dataset, fileId).stream()
                .flatMap(file -> file.accepted().stream())
                .filter(version -> version.decision().doubt().isPresent() && !needsEntry.test(version))
                .map(Version::id)
                .toList();
        if (unusual.isEmpty() && doubted.isEmpty()) {
            throw new RefusedException(Message.of("comparison.confirm.none").with("dataset", dataset));
        }
        return new Plan(
                unusual.stream().limit(ChosenFiles.MOST).map(LedgerEntry::file).toList(), doubted);
    }
}
