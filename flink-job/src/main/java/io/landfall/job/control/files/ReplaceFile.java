package io.landfall.job.control.files;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code replace}: lets a file count in place of another. With the files swapped, it undoes that. */
public final class ReplaceFile implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final KnownFiles files;
    private final OrderedChanges changes;

    public ReplaceFile(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.files = new KnownFiles(hdfs);
        this.changes = new OrderedChanges(hdfs, clock);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        String named = order.required(Argument.OTHER);
        Version other = files.of(
                        dataset, Argument.FILE_ID.accepts(named) ? named : new FileHistory(hdfs).idOf(dataset, named))
                .flatMap(file -> file.current().or(file::own))
                .filter(version -> !version.path().equals(fileId) && version.status() != Decision.Status.WAITING)
                .orElseThrow(() -> new RefusedException(Message.of("replace.no-other")
                        .with("file", Order.shortened(named))
                        .with("dataset", dataset)));
        CommandLog commands = new CommandLog(hdfs);
        Optional<Version> own = commands.read(order.id(), "plan", Version.class);
        if (own.isEmpty()
                && Upgrade.isFinished(hdfs)
                && commands.read(order.id(), fileId, Claim.class).isEmpty()) {
            own = files.of(dataset, fileId)
                    .filter(file -> !file.isUnread())
                    .flatMap(file -> file.own()
                            .filter(held -> held.status() == Decision.Status.WAITING)
                            .or(file::current)
                            .or(file::own));
        }
        if (own.isEmpty()) {
            return readAgain(order, dataset, fileId, other);
        }
        Version version = commands.keep(order.id(), "plan", own.get(), Version.class);
        Message done = Message.of("replace.done").with("file", version.name()).with("other", other.name());
        Committed committed = changes.commit(
                order,
                changes.cause(order, Change.Kind.ANSWER, Doubt.Answer.REPLACE.label()),
                () -> List.of(new Step.Replace(version.id(), other.id())));
        return OrderedChanges.reply(
                EndedCorrections.in(committed.change(), version).orElse(done), committed);
    }

    /** For a file that has no version yet, and while a part runs release 1.1: the answer goes with a claim. */
    private Answer readAgain(Order order, String dataset, String fileId, Version other)
            throws IOException, RefusedException {
        String contract = order.latestContract(contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, dataset);
        Claim claim = new ReprocessFile(hdfs).claim(dataset, fileId, order.id(), source -> {
            Map<String, String> answers = new TreeMap<>(source.allAnswers());
            answers.put(
                    Replacing.question(
                            fileId, new Content(other.path(), other.stored().sha256())),
                    Replacing.REPLACE);
            return new ReprocessFile.Terms(
                    contract,
                    source.corrections(),
                    answers,
                    lasting.forFile(source.file().name()),
                    false,
                    order.person());
        });
        return new Answer(
                Outcome.DONE,
                Message.of("replace.started")
                        .with("file", claim.files().get(0).file().name())
                        .with("other", other.name()),
                List.of(claim),
                List.of());
    }
}
