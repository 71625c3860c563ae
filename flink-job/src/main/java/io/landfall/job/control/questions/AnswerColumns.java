package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers;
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
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Answers that say what a column of the dataset is: its other names, or that it holds codes. They change the contract, and release
 * every waiting file that they concern, whatever its question's id.
 */
final class AnswerColumns {
    private static final String PLAN = "columns";
    private static final String EDITED = "columns-edited";

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final KeepAnswers kept;
    private final ClaimEach each;
    private final Clock clock;

    /**
     * What a command means. It is kept first, so that it is the same whenever the command is carried out again.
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

    AnswerColumns(JobContracts contracts, Hdfs hdfs, KeepAnswers kept, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.kept = kept;
        this.each = each;
        this.clock = clock;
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

    Optional<Plan> planned(Order order) throws IOException {
        return commands.read(order.id(), PLAN, Plan.class);
    }

    /** Plans an answer, given the newest entries of all files that wait. */
    Plan plan(Order order, Question question, Question.Choice choice, List<LedgerEntry> waiting)
            throws IOException, RefusedException {
        Plan plan = ColumnChoices.areAskedBy(question)
                ? ofHeaders(order, question, choice, waiting)
                : ofCodes(order, question, choice, waiting);
        return commands.keep(order.id(), PLAN, plan, Plan.class);
    }

    private Plan ofCodes(Order order, Question question, Question.Choice choice, List<LedgerEntry> waiting) {
        boolean areCodes = choice.value().equals(CodeQuestion.TEXT);
        return new Plan(
                waiting.stream()
                        .filter(entry -> entry.question().map(Question::id).equals(Optional.of(question.id())))
                        .limit(ChosenFiles.MOST)
                        .map(LedgerEntry::file)
                        .toList(),
                areCodes ? List.of() : List.of(question.id()),
                choice.value(),
                choice.label(),
                areCodes
                        ? List.of()
                        : List.of(lasting(order, question, choice.value(), choice.label(), Optional.empty())),
                List.of(),
                areCodes ? List.of(question.subject()) : List.of());
    }

    private Plan ofHeaders(Order order, Question question, Question.Choice choice, List<LedgerEntry> waiting)
            throws IOException, RefusedException {
        Optional<String> own = order.find(Argument.CHANGES);
        ColumnChoices chosen = ColumnChoices.parse(own.orElse(choice.value()))
                .orElseThrow(() -> new RefusedException(Message.of("answer.no-matches")));
        // The column may have been added a moment ago, by another file of the unit.
        DatasetContract contract =
                Objects.requireNonNull(contracts.latest().byDataset().get(order.dataset(contracts)));
        List<FileRef> files = new ArrayList<>();
        Set<String> settled = new HashSet<>();
        for (LedgerEntry entry : waiting) {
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
            aliases.add(lasting(order, question, value, pair, Optional.of(new Alias(column.name(), rename.header()))));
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

    private Lasting lasting(Order order, Question question, String value, Message choice, Optional<Alias> alias) {
        return new Lasting(
                question.id(),
                "",
                value,
                alias.isPresent()
                        ? choice
                        : Message.of("answer.given")
                                .with("question", question.text())
                                .with("choice", choice),
                alias,
                order.requestedBy(),
                clock.instant());
    }

    Answer carryOut(Order order, Plan plan) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        kept.add(order, plan.lasting());
        edit(order, plan);
        String contract = order.latestContract(contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, dataset);
        ClaimEach.Claimed claimed = each.again(order, plan.files(), waiting -> {
            Map<String, String> answers = new TreeMap<>(waiting.allAnswers());
            waiting.question()
                    .map(Question::id)
                    .filter(plan.settled()::contains)
                    .ifPresent(id -> answers.put(id, plan.choice()));
            return new Terms(
                    contract,
                    waiting.corrections(),
                    answers,
                    lasting.forFile(waiting.file().name()),
                    false);
        });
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
        new ApplyContracts(hdfs, clock).edit(order.required(Argument.DATASET), order.requestedBy(), editor -> {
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
