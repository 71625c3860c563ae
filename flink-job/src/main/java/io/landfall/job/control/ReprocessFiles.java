package io.landfall.job.control;

import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.TopicSource;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.FileHistory;
import io.landfall.job.landing.ReprocessFile;
import io.landfall.job.landing.ReprocessFile.NotPossibleException;
import io.landfall.job.landing.ReprocessFile.Terms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * {@code reprocess}: takes closed files through the stages again. Which files it means is kept before the first of them
 * is touched, so that the command means the same files whenever it is carried out again.
 */
final class ReprocessFiles implements Verb {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final ReprocessFile reprocess;
    private final FileHistory generations;
    private final CommandLog commands;
    private final ExecutorService workers;

    ReprocessFiles(JobContracts contracts, Hdfs hdfs, CommandLog commands, ExecutorService workers) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.reprocess = new ReprocessFile(hdfs);
        this.generations = new FileHistory(hdfs);
        this.commands = commands;
        this.workers = workers;
    }

    /** The files that a command means. */
    private record Plan(List<String> files) {}

    /** What came of one file: on its way, or why not. */
    private record One(Optional<Claim> claim, Message problem) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        ChosenFiles chosen = ChosenFiles.of(order, contracts);
        Optional<Plan> before = commands.read(order.id(), "plan", Plan.class);
        Plan plan = before.isPresent()
                ? before.get()
                : commands.keep(order.id(), "plan", new Plan(chosen.find(generations, contracts)), Plan.class);
        if (plan.files().isEmpty()) {
            Message none = Message.of("reprocess.none")
                    .with("dataset", chosen.dataset())
                    .with("choice", chosen.inWords());
            return chosen.older()
                    ? Answer.done(Message.of("reprocess.nothing-to-do").with("reason", none))
                    : Answer.refused(none);
        }
        List<One> all = claimAll(order, chosen, plan.files());
        orderDecoding(chosen.dataset(), all);
        return chosen.fileId().isPresent() ? ofOne(all.get(0)) : ofMany(chosen, all);
    }

    /** Has the collector ask the schema registry again for messages that it could not decode. */
    private void orderDecoding(String dataset, List<One> all) throws IOException {
        if (contracts.of(dataset).orElseThrow().arrival().source().orElse(null) instanceof TopicSource topic
                && topic.registry().isPresent()) {
            for (Claim claim : all.stream().flatMap(one -> one.claim().stream()).toList()) {
                if (claim.files().get(0).file().name().startsWith(FileRef.TOPIC)) {
                    hdfs.write(Layout.decodeOrders(dataset) + "/" + claim.unit().id(), new byte[0]);
                }
            }
        }
    }

    private List<One> claimAll(Order order, ChosenFiles chosen, List<String> files) throws IOException {
        List<Callable<One>> tasks = new ArrayList<>();
        for (String file : files) {
            tasks.add(() -> claim(order, chosen, file));
        }
        List<One> all = new ArrayList<>();
        try {
            for (Future<One> one : workers.invokeAll(tasks)) {
                all.add(one.get());
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException defect) {
                throw defect; // it would be there at every try: the one who asked must know
            }
            throw new IOException("claiming files of " + chosen.dataset() + " failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the job ended while files of " + chosen.dataset() + " were claimed", e);
        }
        return all;
    }

    private One claim(Order order, ChosenFiles chosen, String file) throws IOException {
        if (chosen.fileId().isEmpty()) {
            Optional<LedgerEntry> failed = generations
                    .of(chosen.dataset(), file)
                    .newest()
                    .filter(entry -> entry.failure()
                            .filter(failure -> failure.reason().equals(FailFile.REASON))
                            .isPresent());
            if (failed.isPresent()) {
                String name = failed.get().file().name();
                return new One(
                        Optional.empty(), Message.of("reprocess.failed-by-hand").with("file", name));
            }
        }
        String contract = contracts.of(chosen.dataset()).orElseThrow().sha256();
        try {
            return new One(
                    Optional.of(reprocess.claim(
                            chosen.dataset(),
                            file,
                            order.id(),
                            source -> new Terms(
                                    contract,
                                    order.isOn("withoutCorrections") ? Optional.empty() : source.corrections()))),
                    Message.NONE);
        } catch (NotPossibleException e) {
            return new One(Optional.empty(), e.coded());
        }
    }

    private static Answer ofOne(One one) throws RefusedException {
        Claim claim = one.claim().orElseThrow(() -> new RefusedException(one.problem()));
        FileRef file = claim.files().get(0).file();
        Message message = Message.of("reprocess.one").with("file", file.name()).with("generation", file.generation());
        return new Answer(Outcome.DONE, message, List.of(claim), List.of());
    }

    private static Answer ofMany(ChosenFiles chosen, List<One> all) {
        List<Claim> claims = new ArrayList<>();
        List<Message> impossible = new ArrayList<>();
        for (One one : all) {
            one.claim().ifPresent(claims::add);
            if (one.claim().isEmpty()) {
                impossible.add(one.problem());
            }
        }
        Message message = Message.of("reprocess.many")
                .with("files", claims.size())
                .with("dataset", chosen.dataset())
                .with("choice", chosen.inWords());
        if (!impossible.isEmpty()) {
            message = Message.of("reprocess.partly")
                    .with("done", message)
                    .with("files", impossible.size())
                    .with("reasons", Words.first(impossible));
        }
        return new Answer(claims.isEmpty() ? Outcome.REFUSED : Outcome.DONE, message, claims, List.of());
    }

    @Override
    public boolean isLong() {
        return true;
    }

    @Override
    public boolean changesFiles() {
        return true;
    }
}
