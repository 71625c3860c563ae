package io.landfall.job.control.files;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.TopicSource;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.claim.ReprocessFile;
import io.landfall.job.landing.claim.ReprocessFile.NotPossibleException;
import io.landfall.job.landing.claim.ReprocessFile.Terms;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code reprocess}: takes closed files through the stages again. Which files it means is kept before the first of them
 * is touched, so that the command means the same files whenever it is carried out again.
 */
public final class ReprocessFiles implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final ReprocessFile reprocess;
    private final FileHistory generations;
    private final CommandLog commands;
    private final ClaimEach each;

    public ReprocessFiles(JobContracts contracts, Hdfs hdfs, CommandLog commands, ClaimEach each) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.reprocess = new ReprocessFile(hdfs);
        this.generations = new FileHistory(hdfs);
        this.commands = commands;
        this.each = each;
    }

    /** The files that a command means. */
    private record Plan(List<String> files) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest(); // people often give this command right after apply
        ChosenFiles chosen = ChosenFiles.of(order, contracts);
        Optional<Plan> before = commands.read(order.id(), "plan", Plan.class);
        Plan plan = before.isPresent() ? before.get() : commands.keep(order.id(), "plan", plan(chosen), Plan.class);
        if (plan.files().isEmpty()) {
            Message none = Message.of("reprocess.none")
                    .with("dataset", chosen.dataset())
                    .with("choice", chosen.inWords());
            return chosen.older()
                    ? Answer.done(Message.of("reprocess.nothing-to-do").with("reason", none))
                    : Answer.refused(none);
        }
        ClaimEach.Claimed all = claim(order, plan.files());
        return chosen.fileId().isPresent()
                ? ofOne(all)
                : all.answer(Message.of("reprocess.many")
                        .with("files", all.claims().size())
                        .with("dataset", chosen.dataset())
                        .with("choice", chosen.inWords()));
    }

    /** A change of the senders starts files by itself. They are not reported as busy when the page asks for all older files. */
    private Plan plan(ChosenFiles chosen) throws IOException, RefusedException {
        List<String> files = new ArrayList<>();
        for (String file : chosen.find(generations, contracts)) {
            if (!(chosen.older() && chosen.withFailed() && isUnderway(chosen.dataset(), file))) {
                files.add(file);
            }
        }
        return new Plan(files);
    }

    /** Whether a file is being processed under the contract in force. */
    private boolean isUnderway(String dataset, String file) throws IOException {
        FileRef newest =
                new FileRef(dataset, file, generations.of(dataset, file).next() - 1, "");
        return LostFile.read(hdfs, Layout.claim(UnitRef.of(newest)), Claim.class)
                .map(Claim::contract)
                .equals(contracts.of(dataset).map(DatasetContract::sha256));
    }

    /** Has the collector ask the schema registry again for messages that it could not decode. */
    private void orderDecoding(String dataset, List<Claim> claims) throws IOException {
        if (contracts.of(dataset).orElseThrow().arrival().source().orElse(null) instanceof TopicSource topic
                && topic.registry().isPresent()) {
            for (Claim claim : claims) {
                if (claim.files().get(0).file().name().startsWith(FileRef.TOPIC)) {
                    hdfs.write(Layout.decodeOrders(dataset) + "/" + claim.unit().id(), new byte[0]);
                }
            }
        }
    }

    /** Claims a new generation for each of these files of the command's dataset. */
    public ClaimEach.Claimed claim(Order order, List<String> files) throws IOException, RefusedException {
        ChosenFiles chosen = ChosenFiles.of(order, contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, chosen.dataset());
        ClaimEach.Claimed all = each.claim(chosen.dataset(), files, file -> claim(order, chosen, file, lasting));
        orderDecoding(chosen.dataset(), all.claims());
        return all;
    }

    private Claim claim(Order order, ChosenFiles chosen, String file, LastingAnswers lasting)
            throws IOException, NotPossibleException, RefusedException {
        if (chosen.fileId().isEmpty()) {
            Optional<LedgerEntry> failed = generations
                    .of(chosen.dataset(), file)
                    .newest()
                    .filter(entry -> entry.failure()
                            .filter(failure -> failure.reason().equals(FailFile.REASON))
                            .isPresent());
            if (failed.isPresent()) {
                String name = failed.get().file().name();
                throw new RefusedException(
                        Message.of("reprocess.failed-by-hand").with("file", name));
            }
        }
        Optional<LedgerEntry> replaced = generations
                .of(chosen.dataset(), file)
                .newest()
                .filter(entry -> entry.replacedBy().isPresent());
        if (replaced.isPresent() && commands.read(order.id(), file, Claim.class).isEmpty()) {
            throw new RefusedException(Message.of("replace.undo-first")
                    .with("file", replaced.get().file().name())
                    .with(
                            "other",
                            replaced.get().replacedBy().orElseThrow().file().name()));
        }
        String contract = contracts.of(chosen.dataset()).orElseThrow().sha256();
        return reprocess.claim(
                chosen.dataset(),
                file,
                order.id(),
                source -> new Terms(
                        contract,
                        order.isOn(Argument.WITHOUT_CORRECTIONS) ? Optional.empty() : source.corrections(),
                        source.allAnswers(),
                        lasting.forFile(source.file().name()),
                        false));
    }

    private static Answer ofOne(ClaimEach.Claimed one) throws RefusedException {
        if (one.claims().isEmpty()) {
            throw new RefusedException(one.problems().get(0));
        }
        FileRef file = one.claims().get(0).files().get(0).file();
        return one.answer(Message.of("reprocess.one").with("file", file.name()).with("generation", file.generation()));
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
