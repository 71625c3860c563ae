package io.landfall.job.control.questions;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.history.file.KnownFile;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.CommandLog.Planning;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * {@code answer}: the path of every answer to a file's question, from the page, the chat, the command line or {@code combine}.
 *
 * <ol>
 *   <li>Find the open question, and {@linkplain #resolve resolve} the command's choice. Refuse one that is not offered, or that can't last.
 *   <li>Keep the plan of the effect in the {@link CommandLog}, so that a command that is delivered again does the same.
 *   <li>Carry out the effect. {@link KeepAnswers} stores what holds from now on.
 * </ol>
 */
public final class AnswerQuestion implements Handler {
    private final JobContracts contracts;
    private final KnownFiles known;
    private final Commits commits;
    private final CommandLog commands;
    private final AnswerReading reading;
    private final AnswerColumns columns;
    private final AnswerLines lines;
    private final AnswerDoubt doubts;
    private final AnswerParameters parameters;

    public AnswerQuestion(JobContracts contracts, Hdfs hdfs, KeepAnswers kept, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.known = new KnownFiles(hdfs);
        this.commits = Commits.of(hdfs);
        this.commands = new CommandLog(hdfs);
        this.reading = new AnswerReading(contracts, hdfs, kept, each);
        this.columns = new AnswerColumns(contracts, hdfs, kept, reading, clock);
        this.lines = new AnswerLines(hdfs, reading, clock);
        this.doubts = new AnswerDoubt(hdfs, kept, clock);
        this.parameters = new AnswerParameters(contracts, known, reading);
    }

    /** A choice of an open question, with the newest entries of the files that were searched for it. */
    record Given(Question question, Choice choice, List<LedgerEntry> waiting) {
        /** Those that ask the question and offer the choice. */
        Stream<LedgerEntry> answered() {
            return waiting.stream()
                    .filter(entry -> entry.question()
                            .filter(asked -> asked.id().equals(question.id()))
                            .flatMap(asked -> Choices.find(asked, Choices.argument(choice)))
                            .isPresent());
        }
    }

    /** Chooses the effect. A command that was planned while an upgrade from 1.1 was unfinished keeps its plan. */
    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String id = order.id();
        Planning<Given> ofAllFiles = () -> resolveInLedger(order, Optional.empty());
        if (AnswerParameters.takes(order)) {
            Planning<AnswerParameters.Plan> plan = () -> parameters.plan(order);
            return parameters.carryOut(order, commands.once(id, "parameters", AnswerParameters.Plan.class, plan));
        }
        if (AnswerColumns.takes(order)) {
            Planning<AnswerColumns.Plan> plan = () -> columns.plan(order, ofAllFiles.plan());
            return columns.carryOut(order, commands.once(id, "columns", AnswerColumns.Plan.class, plan));
        }
        if (AnswerLines.takes(order)) {
            Planning<AnswerLines.Plan> plan = () -> lines.plan(order, ofAllFiles.plan());
            return lines.carryOut(order, commands.once(id, "lines", AnswerLines.Plan.class, plan));
        }
        if (commands.read(id, "plan", AnswerReading.Plan.class).isEmpty() && doubts.takes(order)) {
            Version asked = commands.once(id, "doubt", Version.class, () -> resolveInHistory(order));
            return doubts.carryOut(order, contracts.of(dataset).orElseThrow(), asked);
        }
        Planning<AnswerReading.Plan> plan =
                () -> reading.plan(order, resolveInLedger(order, order.find(Argument.FILE_ID)), ofAllFiles);
        return reading.carryOut(order, commands.once(id, "plan", AnswerReading.Plan.class, plan));
    }

    /** Searches the files that wait, or one of them. */
    private Given resolveInLedger(Order order, Optional<String> fileId) throws IOException, RefusedException {
        List<LedgerEntry> waiting = new ArrayList<>();
        for (KnownFile file : known.all(order.required(Argument.DATASET), fileId)) {
            if (file.status() == FileStatus.WAITS) {
                waiting.add(known.entry(file.place().file()));
            }
        }
        List<Question> open = waiting.stream()
                .flatMap(entry -> entry.question().stream())
                .filter(question -> question.id().equals(order.required(Argument.QUESTION)))
                .toList();
        if (open.isEmpty()) {
            throw notOpen(order);
        }
        return resolve(order, open, waiting, Choices::canLast);
    }

    /** The waiting or amber version whose doubt is answered. */
    private Version resolveInHistory(Order order) throws IOException, RefusedException {
        Version version = commits.read(order.required(Argument.DATASET), state -> AnswerDoubt.doubted(order, state))
                .filter(found -> AnswerDoubt.isNamed(order, found))
                .orElseThrow(() -> notOpen(order));
        Doubt doubt = version.decision().doubt().orElseThrow();
        BiPredicate<Question, Choice> canLast = (question, choice) ->
                Doubt.Answer.of(choice.value()).filter(doubt::canLast).isPresent();
        resolve(order, List.of(doubt.question()), List.of(), canLast);
        return version;
    }

    private static RefusedException notOpen(Order order) {
        return new RefusedException(Message.of("answer.not-open").with("dataset", order.required(Argument.DATASET)));
    }

    private static Given resolve(
            Order order, List<Question> open, List<LedgerEntry> waiting, BiPredicate<Question, Choice> canLast)
            throws RefusedException {
        List<String> offered =
                open.get(0).choices().stream().map(Choices::argument).toList();
        Given given = open.stream()
                .flatMap(asked -> choice(order, asked).map(choice -> new Given(asked, choice, waiting)).stream())
                .findFirst()
                .orElseThrow(() -> new RefusedException(Message.of("answer.no-choice")
                        .with("choice", Order.shortened(order.required(Argument.CHOICE)))
                        .with("choices", offered)));
        if (order.isOn(Argument.LASTING) && !canLast.test(given.question(), given.choice())) {
            throw new RefusedException(Message.of("answer.cannot-last"));
        }
        return given;
    }

    /** The id of a doubt changes with its effects. Any answer to an outdated one passes here, and the history judges it. */
    private static Optional<Choice> choice(Order order, Question question) {
        String argument = order.required(Argument.CHOICE);
        return question.id().equals(order.required(Argument.QUESTION))
                ? Choices.find(question, argument)
                : Doubt.Answer.of(argument).map(answer -> new Choice(answer.word(), answer.label()));
    }
}
