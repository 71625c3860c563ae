package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.LastingAnswers.Lasting;
import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.answer.LastingDoubts;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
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
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * {@code reopen}: takes answers back and reads their files again, so that these ask again. For one file, the lasting
 * answers of its folder stay for other files. An alias always goes, since no file asks while the contract has it.
 */
public final class ReopenQuestion implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final AnswerDoubt doubts;
    private final KeepAnswers kept;
    private final ClaimEach each;

    public ReopenQuestion(JobContracts contracts, Hdfs hdfs, KeepAnswers kept, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.doubts = new AnswerDoubt(hdfs, kept, clock);
        this.kept = kept;
        this.each = each;
    }

    /** What a command means. It is kept first, so that it is the same whenever the command is carried out again. */
    private record Plan(List<FileRef> files, List<String> questions, List<Lasting> lasting, long change) {

        Map<String, String> othersOf(Map<String, String> answers) {
            Map<String, String> others = new TreeMap<>(answers);
            questions.forEach(others::remove);
            return others;
        }
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Plan plan = commands.once(order.id(), "plan", Plan.class, () -> plan(order, dataset));
        if (plan.change() > 0) {
            return doubts.takeBack(order, plan.change());
        }
        kept.remove(order, plan.lasting());
        String contract = order.latestContract(contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, dataset);
        Senders senders = contracts.of(dataset).orElseThrow().senders();
        Function<LedgerEntry, Terms> terms = entry -> Terms.anew(
                contract,
                entry,
                plan.othersOf(entry.allAnswers()),
                plan.othersOf(
                        LastingAnswers.forSender(lasting.forFile(entry.file().name()), entry.sender(), senders)));
        ClaimEach.Claimed claimed = each.again(order, plan.files(), terms);
        List<Message> words = new ArrayList<>();
        for (String pattern : new LastingAnswers(plan.lasting()).patterns()) {
            words.add(Message.of("command.include.undone").with("pattern", pattern));
        }
        if (plan.questions().stream().anyMatch(LastingDoubts::isDoubt)) {
            words.add(Message.of("answer.no-longer-lasting"));
        }
        if (words.isEmpty()) {
            words.add(
                    Message.of("answer.reopened").with("files", claimed.claims().size()));
        }
        for (LastingAnswers.Alias alias : new LastingAnswers(plan.lasting()).aliases()) {
            words.add(Message.of("answer.alias-removed")
                    .with("header", alias.header())
                    .with("column", alias.column()));
        }
        return claimed.answer(Message.all(words));
    }

    private Plan plan(Order order, String dataset) throws IOException, RefusedException {
        Optional<String> fileId = order.find(Argument.FILE_ID);
        if (fileId.isEmpty() && order.find(Argument.QUESTION).isEmpty()) {
            throw new RefusedException(Message.of("answer.which"));
        }
        KnownFiles known = new KnownFiles(hdfs);
        Predicate<LedgerEntry> isAnswered = entry -> !entry.allAnswers().isEmpty();
        List<LedgerEntry> named =
                fileId.isPresent() ? known.sources(dataset, fileId, version -> true, isAnswered) : List.of();
        Map<String, String> own =
                named.isEmpty() ? Map.of() : named.get(named.size() - 1).allAnswers();
        List<String> questions = order.find(Argument.QUESTION).map(List::of).orElse(List.copyOf(own.keySet()));
        // Files of other senders may rightly have another answer than the named one.
        BiPredicate<String, String> isMeant = (question, choice) ->
                questions.contains(question) && (fileId.isEmpty() || choice.equals(own.get(question)));
        boolean all = fileId.isEmpty() || order.isOn(Argument.ALL_FILES);
        List<FileRef> files = (all ? known.sources(dataset, Optional.empty(), version -> true, isAnswered) : named)
                .stream()
                        .filter(entry -> entry.allAnswers().entrySet().stream()
                                .anyMatch(answer -> isMeant.test(answer.getKey(), answer.getValue())))
                        .map(LedgerEntry::file)
                        .toList();
        List<Lasting> lasting = LastingAnswers.read(hdfs, dataset).answers().stream()
                .filter(answer -> isMeant.test(answer.question(), answer.choice())
                        && (all || answer.alias().isPresent()))
                .toList();
        boolean isAboutReading = !files.isEmpty() || !lasting.isEmpty();
        long change = isAboutReading ? 0 : doubts.lastAnswer(order);
        if (!isAboutReading && change == 0) {
            throw new RefusedException(Message.of("answer.none-given").with("dataset", dataset));
        }
        return new Plan(files, questions, lasting, change);
    }
}
