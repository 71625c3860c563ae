package io.landfall.job.control.questions;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.answer.LastingAnswers.Lasting;
import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.sender.Senders;
import io.landfall.history.file.KnownFile;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.Words;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code answer}: starts the next generation of the files that wait with a question, with the answer in its claim. A doubt is {@linkplain AnswerDoubt answered by a change}. */
public final class AnswerQuestion implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final KnownFiles known;
    private final CommandLog commands;
    private final AnswerDoubt doubts;
    private final AnswerColumns columns;
    private final KeepAnswers kept;
    private final ClaimEach each;
    private final Clock clock;

    public AnswerQuestion(JobContracts contracts, Hdfs hdfs, KeepAnswers kept, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.known = new KnownFiles(hdfs);
        this.commands = new CommandLog(hdfs);
        this.doubts = new AnswerDoubt(hdfs, kept, clock);
        this.columns = new AnswerColumns(contracts, hdfs, kept, each, clock);
        this.kept = kept;
        this.each = each;
        this.clock = clock;
    }

    /** What a command means. It is kept first, so that it is the same whenever the command is carried out again. */
    private record Plan(List<FileRef> files, String choice, Message label, List<Lasting> lasting) {}

    /** The files that a lasting answer holds for: those of a sender, or else those of a folder. */
    private record Scope(String folder, Optional<String> sender) {
        static Scope of(LedgerEntry entry, Senders senders) {
            return new Scope(
                    entry.sender().isPresent()
                            ? ""
                            : LastingAnswers.folderOf(entry.file().name()),
                    entry.sender().map(senders::idOf));
        }
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        if (AnswerColumns.takes(order)) {
            return columns.carryOut(order, planColumns(order, dataset));
        }
        Optional<Plan> before = commands.read(order.id(), "plan", Plan.class);
        if (before.isEmpty() && doubts.takes(order)) {
            return doubts.answer(order, contracts.of(dataset).orElseThrow());
        }
        Plan plan =
                before.isPresent() ? before.get() : commands.keep(order.id(), "plan", plan(order, dataset), Plan.class);
        kept.add(order, plan.lasting());
        String contract = order.latestContract(contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, dataset);
        Function<LedgerEntry, Terms> terms = waiting -> {
            Map<String, String> answers = new TreeMap<>(waiting.allAnswers());
            boolean isUnusual = waiting.question().map(Question::kind).equals(Optional.of(Question.Kind.UNUSUAL));
            answers.put(
                    isUnusual ? Unusual.questionId(waiting.file()) : order.required(Argument.QUESTION), plan.choice());
            if (plan.choice().startsWith(Question.SENDER_PREFIX)) {
                answers.put(Senders.QUESTION, plan.choice().substring(Question.SENDER_PREFIX.length()));
            }
            return new Terms(
                    contract,
                    waiting.corrections(),
                    answers,
                    lasting.forFile(waiting.file().name()),
                    false);
        };
        ClaimEach.Claimed claimed = each.again(order, plan.files(), terms);
        return claimed.answer(inWords(
                plan,
                contracts.of(dataset).orElseThrow().senders(),
                claimed.claims().size()));
    }

    private AnswerColumns.Plan planColumns(Order order, String dataset) throws IOException, RefusedException {
        Optional<AnswerColumns.Plan> before = columns.planned(order);
        if (before.isPresent()) {
            return before.get();
        }
        List<LedgerEntry> waiting = asking(dataset, Optional.empty());
        Question question = answerable(order, waiting).get(0).question().orElseThrow();
        return columns.plan(
                order,
                question,
                Choices.find(question, order.required(Argument.CHOICE)).orElseThrow(),
                waiting);
    }

    private Plan plan(Order order, String dataset) throws IOException, RefusedException {
        Optional<String> fileId = order.find(Argument.FILE_ID);
        List<LedgerEntry> waiting = answerable(order, asking(dataset, fileId));
        Question question = waiting.get(0).question().orElseThrow();
        Question.Choice choice =
                Choices.find(question, order.required(Argument.CHOICE)).orElseThrow();
        if (!order.isOn(Argument.LASTING)) {
            return new Plan(files(waiting.stream()), choice.value(), choice.label(), List.of());
        }
        if (!Choices.canLast(question, choice)) {
            throw new RefusedException(Message.of("answer.cannot-last"));
        }
        Optional<Alias> alias = question.alias(choice.value())
                .map(header -> new Alias(
                        question.subject(), header.replaceAll("(?U)\\s+", " ").strip()));
        Senders senders = contracts.of(dataset).orElseThrow().senders();
        Function<LedgerEntry, Scope> scope =
                entry -> alias.isPresent() ? new Scope("", Optional.empty()) : Scope.of(entry, senders);
        List<Scope> scopes = waiting.stream().map(scope).distinct().toList();
        Message label =
                Message.of("answer.given").with("question", question.text()).with("choice", choice.label());
        List<LedgerEntry> all = fileId.isPresent() ? answerable(order, asking(dataset, Optional.empty())) : waiting;
        return new Plan(
                files(all.stream().filter(entry -> scopes.contains(scope.apply(entry)))),
                choice.value(),
                choice.label(),
                scopes.stream()
                        .map(one -> new Lasting(
                                question.id(),
                                one.folder(),
                                choice.value(),
                                label,
                                alias,
                                order.requestedBy(),
                                clock.instant(),
                                one.sender()))
                        .toList());
    }

    /** The newest entries of the files that wait. */
    private List<LedgerEntry> asking(String dataset, Optional<String> fileId) throws IOException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (KnownFile file : known.all(dataset, fileId)) {
            if (file.status() == FileStatus.WAITS) {
                entries.add(known.entry(file.place().file()));
            }
        }
        return entries;
    }

    /** Further files go on waiting, and the same answer can be given again for them. */
    private static List<FileRef> files(Stream<LedgerEntry> entries) {
        return entries.limit(ChosenFiles.MOST).map(LedgerEntry::file).toList();
    }

    /** The entries whose question is the command's and offers its choice; at least one. */
    private static List<LedgerEntry> answerable(Order order, List<LedgerEntry> entries) throws RefusedException {
        List<LedgerEntry> asking = entries.stream()
                .filter(entry -> entry.question().map(Question::id).equals(order.find(Argument.QUESTION)))
                .toList();
        if (asking.isEmpty()) {
            throw new RefusedException(Message.of("answer.not-open").with("dataset", order.required(Argument.DATASET)));
        }
        String choice = order.required(Argument.CHOICE);
        List<LedgerEntry> offering = asking.stream()
                .filter(entry ->
                        Choices.find(entry.question().orElseThrow(), choice).isPresent())
                .toList();
        if (offering.isEmpty()) {
            throw new RefusedException(Message.of("answer.no-choice")
                    .with("choice", Order.shortened(choice))
                    .with(
                            "choices",
                            asking.get(0).question().orElseThrow().choices().stream()
                                    .map(Choices::argument)
                                    .toList()));
        }
        return offering;
    }

    private Message inWords(Plan plan, Senders senders, int files) throws IOException {
        List<Message> words = new ArrayList<>();
        if (plan.choice().equals(Question.REFUSE)) {
            words.add(Message.of("answer.refused").with("files", files));
            for (FileRef file : plan.files()) {
                if (known.of(file.dataset(), file.fileId())
                        .flatMap(KnownFile::current)
                        .isPresent()) {
                    words.add(Message.of("answer.earlier-rows").with("file", file.name()));
                }
            }
        } else {
            words.add(Message.of("answer.done").with("choice", plan.label()).with("files", files));
        }
        if (!plan.lasting().isEmpty()) {
            words.add(plan.lasting()
                    .get(0)
                    .alias()
                    .map(alias -> Message.of("answer.alias")
                            .with("header", alias.header())
                            .with("column", alias.column()))
                    .or(() -> plan.lasting()
                            .get(0)
                            .sender()
                            .map(senders::nameOf)
                            .map(name -> Message.of("sender.lasting").with("sender", name)))
                    .orElse(Message.of("answer.lasting")));
        }
        return Words.first(words);
    }
}
