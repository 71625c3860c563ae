package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.answer.LastingAnswers.Lasting;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.ColumnChoices.Header;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.questions.AnswerQuestion.Given;
import io.landfall.job.control.questions.KeepAnswers.Scope;
import io.landfall.job.landing.CommandLog;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Answers that say what a column of the dataset is: its other names, or that it holds codes. They change the contract, and release
 * every waiting file that they concern, whatever its question's id.
 */
final class AnswerColumns {
    private static final String EDITED = "columns-edited";

    private final JobContracts contracts;
    private final ApplyContracts apply;
    private final CommandLog commands;
    private final KeepAnswers kept;
    private final AnswerReading reading;

    /**
     * What an answer changes.
     *
     * @param settled the ids of the questions that get the choice as their answer; other files ask what is still open
     * @param codes the columns that become text
     */
    record Plan(
            List<FileRef> files,
            List<String> settled,
            String choice,
            Message label,
            List<Lasting> lasting,
            List<String> leftOut,
            List<String> codes) {}

    AnswerColumns(JobContracts contracts, Hdfs hdfs, KeepAnswers kept, AnswerReading reading, Clock clock) {
        this.contracts = contracts;
        this.apply = new ApplyContracts(hdfs, clock);
        this.commands = new CommandLog(hdfs);
        this.kept = kept;
        this.reading = reading;
    }

    /** Whether a command gives such an answer. A refusal, the wish for single questions, and matches for one file alone are answers like any other. */
    static boolean takes(Order order) {
        String question = order.required(Argument.QUESTION);
        String choice = order.required(Argument.CHOICE);
        boolean isForAll = order.find(Argument.FILE_ID).isEmpty()
                || order.isOn(Argument.LASTING)
                || order.find(Argument.CHANGES).isPresent();
        return !choice.equals(Question.REFUSE)
                && !choice.equals(ColumnChoices.EACH_ALONE)
                && (CodeQuestion.hasId(question)
                        ? isForAll || choice.equals(CodeQuestion.TEXT)
                        : isForAll && question.startsWith(Question.Kind.COLUMN.topic("") + "@"));
    }

    Plan plan(Order order, Given given) throws IOException, RefusedException {
        return ColumnChoices.areAskedBy(given.question()) ? ofHeaders(order, given) : ofCodes(order, given);
    }

    private Plan ofCodes(Order order, Given given) {
        Question question = given.question();
        Question.Choice choice = given.choice();
        boolean areCodes = choice.value().equals(CodeQuestion.TEXT);
        Message label = KeepAnswers.label(question.text(), choice.label());
        return new Plan(
                AnswerReading.files(given.answered()),
                areCodes ? List.of() : List.of(question.id()),
                choice.value(),
                choice.label(),
                areCodes
                        ? List.of()
                        : List.of(kept.lasting(
                                order, question.id(), Scope.DATASET, choice.value(), label, Optional.empty())),
                List.of(),
                areCodes ? List.of(question.subject()) : List.of());
    }

    private Plan ofHeaders(Order order, Given given) throws IOException, RefusedException {
        Question.Choice choice = given.choice();
        Optional<String> own = order.find(Argument.CHANGES);
        ColumnChoices chosen = ColumnChoices.parse(own.orElse(choice.value()))
                .orElseThrow(() -> new RefusedException(Message.of("answer.no-matches")));
        // The column may have been added a moment ago, by another file of the unit.
        DatasetContract contract =
                Objects.requireNonNull(contracts.latest().byDataset().get(order.dataset(contracts)));
        List<FileRef> files = new ArrayList<>();
        Set<String> settled = new HashSet<>();
        for (LedgerEntry entry : given.waiting()) {
            Set<String> unknown = entry.question()
                    .flatMap(ColumnChoices::proposedBy)
                    .map(ColumnChoices::named)
                    .orElse(Set.of());
            if (!Collections.disjoint(unknown, chosen.named()) && files.size() < ChosenFiles.MOST) {
                requireOneEach(chosen, unknown);
                files.add(entry.file());
                if (chosen.named().containsAll(unknown)) {
                    settled.add(entry.question().orElseThrow().id());
                }
            }
        }
        String value = own.isPresent() ? chosen.value("chosen") : choice.value();
        List<Lasting> aliases = new ArrayList<>();
        for (Header rename : chosen.renames()) {
            Column column = contract.columns().stream()
                    .filter(known -> known.name().equals(rename.column()))
                    .findFirst()
                    .orElseThrow(() -> new RefusedException(Message.of("answer.no-matches")));
            Message pair = Message.of("question.columns.pair")
                    .with("field", Order.shortened(rename.header()))
                    .with("column", column.source());
            Optional<Alias> alias = Optional.of(new Alias(column.name(), rename.header()));
            aliases.add(kept.lasting(order, given.question().id(), Scope.DATASET, value, pair, alias));
        }
        return new Plan(
                files,
                settled.stream().sorted().toList(),
                value,
                own.isPresent() ? Message.of("answer.own-matches") : choice.label(),
                aliases,
                chosen.headers().stream()
                        .filter(header -> header.column().equals(ColumnChoices.LEAVE_OUT))
                        .map(Header::header)
                        .toList(),
                List.of());
    }

    /** Two headers of one file can't be the same column. */
    private static void requireOneEach(ColumnChoices chosen, Set<String> ofFile) throws RefusedException {
        Set<String> taken = new HashSet<>();
        for (Header rename : chosen.renames()) {
            if (ofFile.contains(rename.header()) && !taken.add(rename.column())) {
                throw new RefusedException(
                        Message.of("edit.match-twice").with("column", Order.shortened(rename.header())));
            }
        }
    }

    Answer carryOut(Order order, Plan plan) throws IOException, RefusedException {
        kept.add(order, plan.lasting());
        edit(order, plan);
        ClaimEach.Claimed claimed = reading.readAgain(
                order,
                plan.files(),
                (waiting, answers) -> waiting.question()
                        .map(Question::id)
                        .filter(plan.settled()::contains)
                        .ifPresent(id -> answers.put(id, plan.choice())));
        return claimed.answer(Message.of("answer.done")
                .with("choice", plan.label())
                .with("files", claimed.claims().size()));
    }

    /** Once, so that a replay does not undo a later edit. The rows of other files follow a new type by themselves. */
    private void edit(Order order, Plan plan) throws IOException {
        if ((plan.codes().isEmpty() && plan.leftOut().isEmpty())
                || commands.read(order.id(), EDITED, Boolean.class).isPresent()) {
            return;
        }
        apply.edit(order.required(Argument.DATASET), order.requestedBy(), editor -> {
            List<Edit> edits = new ArrayList<>();
            plan.codes().forEach(column -> edits.add(Edit.of(column, Attribute.TYPE, "string")));
            if (!plan.leftOut().isEmpty()) {
                edits.add(new Attributes(editor.document()).adding("", Attribute.IGNORED_COLUMNS, plan.leftOut()));
            }
            Edits.apply(edits, editor);
        });
        commands.keep(order.id(), EDITED, true, Boolean.class);
    }
}
