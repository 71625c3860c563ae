package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.answer.LastingAnswers.Lasting;
import io.landfall.contract.command.Argument;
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
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.Words;
import io.landfall.job.control.questions.AnswerQuestion.Given;
import io.landfall.job.control.questions.KeepAnswers.Scope;
import io.landfall.job.landing.CommandLog.Planning;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The effect of most answers: the files that wait are read again, with the answer in their claims. */
final class AnswerReading {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final KeepAnswers kept;
    private final ClaimEach each;

    AnswerReading(JobContracts contracts, Hdfs hdfs, KeepAnswers kept, ClaimEach each) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.kept = kept;
        this.each = each;
    }

    record Plan(List<FileRef> files, String choice, Message label, List<Lasting> lasting) {}

    /** A lasting answer for one file also releases the others of its sender or folder, which {@code ofAllFiles} finds. */
    Plan plan(Order order, Given given, Planning<Given> ofAllFiles) throws IOException, RefusedException {
        Question question = given.question();
        Question.Choice choice = given.choice();
        if (!order.isOn(Argument.LASTING)) {
            return new Plan(files(given.answered()), choice.value(), choice.label(), List.of());
        }
        Optional<Alias> alias = question.alias(choice.value())
                .map(header -> new Alias(
                        question.subject(), header.replaceAll("(?U)\\s+", " ").strip()));
        Senders senders = contracts.of(order.dataset(contracts)).orElseThrow().senders();
        Function<LedgerEntry, Scope> scope = entry -> alias.isPresent()
                ? Scope.DATASET
                : Scope.of(entry.file().name(), entry.sender().map(senders::idOf));
        List<Scope> scopes = given.answered().map(scope).distinct().toList();
        Message label = KeepAnswers.label(question.text(), choice.label());
        Given ofAll = order.find(Argument.FILE_ID).isPresent() ? ofAllFiles.plan() : given;
        return new Plan(
                files(ofAll.answered().filter(entry -> scopes.contains(scope.apply(entry)))),
                choice.value(),
                choice.label(),
                scopes.stream()
                        .map(one -> kept.lasting(order, question.id(), one, choice.value(), label, alias))
                        .toList());
    }

    /** Further files go on waiting, and the same answer can be given again for them. */
    static List<FileRef> files(Stream<LedgerEntry> entries) {
        return entries.limit(ChosenFiles.MOST).map(LedgerEntry::file).toList();
    }

    Answer carryOut(Order order, Plan plan) throws IOException, RefusedException {
        kept.add(order, plan.lasting());
        ClaimEach.Claimed claimed = readAgain(order, plan.files(), (waiting, answers) -> {
            boolean isUnusual = waiting.question().map(Question::kind).equals(Optional.of(Question.Kind.UNUSUAL));
            answers.put(
                    isUnusual ? Unusual.questionId(waiting.file()) : order.required(Argument.QUESTION), plan.choice());
            if (plan.choice().startsWith(Question.SENDER_PREFIX)) {
                answers.put(Senders.QUESTION, plan.choice().substring(Question.SENDER_PREFIX.length()));
            }
        });
        Senders senders = contracts.of(order.dataset(contracts)).orElseThrow().senders();
        return claimed.answer(inWords(plan, senders, claimed.claims().size()));
    }

    /** Claims the next generation of files. {@code answer} adds to the answers that a file has, by the ids of their questions. */
    ClaimEach.Claimed readAgain(Order order, List<FileRef> files, BiConsumer<LedgerEntry, Map<String, String>> answer)
            throws IOException, RefusedException {
        String contract = order.latestContract(contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, order.required(Argument.DATASET));
        return each.again(order, files, waiting -> {
            Map<String, String> answers = new TreeMap<>(waiting.allAnswers());
            answer.accept(waiting, answers);
            return Terms.anew(
                    contract, waiting, answers, lasting.forFile(waiting.file().name()));
        });
    }

    private Message inWords(Plan plan, Senders senders, int files) throws IOException {
        List<Message> words = new ArrayList<>();
        if (plan.choice().equals(Question.REFUSE)) {
            words.add(Message.of("answer.refused").with("files", files));
            KnownFiles known = new KnownFiles(hdfs);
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
