package io.landfall.job.control.questions;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.columns.LineChanges.Way;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.questions.AnswerQuestion.Given;
import io.landfall.job.landing.CommandLog;
import io.landfall.reading.form.VersionEdits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Answers that add, drop or rename lines of a fixed form. They change the contract, and every file that waits because of one of
 * these lines is read again, whatever its question's id.
 */
final class AnswerLines {
    private static final String EDITED = "lines-edited";

    private final ApplyContracts apply;
    private final CommandLog commands;
    private final AnswerReading reading;

    /**
     * What an answer changes.
     *
     * @param senders those of the files that it was given for
     */
    record Plan(List<FileRef> files, Way way, LineChanges changes, List<String> senders, Message label) {}

    AnswerLines(Hdfs hdfs, AnswerReading reading, Clock clock) {
        this.apply = new ApplyContracts(hdfs, clock);
        this.commands = new CommandLog(hdfs);
        this.reading = reading;
    }

    /** Whether a command gives such an answer. */
    static boolean takes(Order order) {
        return LineChanges.hasId(order.required(Argument.QUESTION))
                && Way.of(order.required(Argument.CHOICE)).isPresent();
    }

    Plan plan(Order order, Given given) {
        Way way = Way.of(given.choice().value()).orElseThrow();
        LineChanges changes = LineChanges.in(given.question(), way).orElseThrow();
        Set<String> keys = changes.names().stream().map(FixedForm::key).collect(Collectors.toSet());
        List<FileRef> files = AnswerReading.files(given.waiting().stream()
                .filter(entry -> changesOf(entry, way == Way.DROP ? way : Way.ADD).stream()
                        .flatMap(own -> own.names().stream())
                        .map(FixedForm::key)
                        .anyMatch(keys::contains)));
        List<String> senders = given.waiting().stream()
                .filter(entry -> entry.question()
                        .filter(asked -> asked.id().equals(given.question().id()))
                        .isPresent())
                .filter(entry -> order.find(Argument.FILE_ID).stream()
                        .allMatch(entry.file().fileId()::equals))
                .flatMap(
                        entry -> changesOf(entry, Way.ADD)
                                .map(LineChanges::sender)
                                .filter(name -> !name.isEmpty())
                                .or(entry::sender)
                                .stream())
                .distinct()
                .toList();
        return new Plan(files, way, changes, senders, given.choice().label());
    }

    private static Optional<LineChanges> changesOf(LedgerEntry entry, Way way) {
        return entry.question().flatMap(question -> LineChanges.in(question, way));
    }

    Answer carryOut(Order order, Plan plan) throws IOException, RefusedException {
        edit(order, plan);
        ClaimEach.Claimed claimed = reading.readAgain(order, plan.files(), (waiting, answers) -> {});
        return claimed.answer(Message.of("answer.done")
                .with("choice", plan.label())
                .with("files", claimed.claims().size()));
    }

    /** Once, so that a replay does not undo a later edit. */
    private void edit(Order order, Plan plan) throws IOException, RefusedException {
        if (commands.read(order.id(), EDITED, Boolean.class).isPresent()) {
            return;
        }
        Optional<List<String>> senders = Optional.of(plan.senders()).filter(any -> plan.way() == Way.OWN);
        try {
            apply.edit(
                    order.required(Argument.DATASET),
                    order.requestedBy(),
                    editor -> VersionEdits.apply(editor, plan.changes(), senders));
        } catch (InvalidContractException e) {
            RefusedException refusal = new RefusedException(
                    Message.of("lines.invalid").with("problem", Order.shortened(String.valueOf(e.getMessage()))));
            refusal.initCause(e);
            throw refusal;
        }
        commands.keep(order.id(), EDITED, true, Boolean.class);
    }
}
