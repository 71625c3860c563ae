package io.landfall.job.control.files;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.TopicSource;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest(); // people often give this command right after apply
        ChosenFiles chosen = ChosenFiles.of(order, contracts);
        ReprocessPlan plan = commands.once(order.id(), "plan", ReprocessPlan.class, () -> plan(order, chosen));
        if (plan.files().isEmpty()
                && plan.versions().isEmpty()
                && plan.waiting().isEmpty()) {
            Message none = Message.of("reprocess.none")
                    .with("dataset", chosen.dataset())
                    .with("choice", chosen.inWords());
            return chosen.older() || chosen.isByAudit()
                    ? Answer.done(Message.of("reprocess.nothing-to-do").with("reason", none))
                    : Answer.refused(none);
        }
        List<Message> waiting = plan.waiting().stream()
                .map(name -> Message.of("reprocess.waits").with("file", name))
                .toList();
        ClaimEach.Claimed all = ClaimEach.Claimed.all(
                List.of(claim(order, plan.versions(), plan.files()), new ClaimEach.Claimed(List.of(), waiting)));
        return chosen.fileId().isPresent()
                ? ofOne(all)
                : all.answer(Message.of("reprocess.many")
                        .with("files", all.claims().size())
                        .with("dataset", chosen.dataset())
                        .with("choice", chosen.inWords()));
    }

    /** A change of the contract may start files by itself. They are not reported as busy when someone asks for all older files. */
    private ReprocessPlan plan(Order order, ChosenFiles chosen) throws IOException, RefusedException {
        DatasetContract contract = contracts.of(chosen.dataset()).orElseThrow();
        ReprocessPlan.Builder plan = new ReprocessPlan.Builder(
                hdfs,
                version -> !version.stored().contract().equals(contract.sha256())
                        || (order.isOn(Argument.WITHOUT_CORRECTIONS)
                                && !version.stored().corrections().isEmpty()));
        if (chosen.fileId().isPresent()) {
            plan.addNamed(chosen.dataset(), chosen.fileId().get());
            return plan.build();
        }
        boolean mayHaveStarted = chosen.older() && (chosen.withFailed() || contract.rereadsStoredFiles());
        for (ChosenFiles.Chosen file : chosen.find(new KnownFiles(hdfs), contracts)) {
            if (chosen.isByAudit()) {
                plan.addListed(file);
            } else if (!(mayHaveStarted
                    && isUnderway(chosen.dataset(), file.file().path()))) {
                plan.add(file);
            }
        }
        return plan.build();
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

    /** Claims a new generation for some sources, and then for the newest content of some paths. */
    public ClaimEach.Claimed claim(Order order, List<FileRef> sources, List<String> paths)
            throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String contract = contracts.of(dataset).orElseThrow().sha256();
        LastingAnswers lasting = LastingAnswers.read(hdfs, dataset);
        Function<LedgerEntry, Terms> terms = source -> new Terms(
                contract,
                order.isOn(Argument.WITHOUT_CORRECTIONS) ? Optional.empty() : source.corrections(),
                source.allAnswers(),
                lasting.forFile(source.file().name()),
                false,
                order.person());
        ClaimEach.Claimed all = ClaimEach.Claimed.all(List.of(
                each.again(order, sources, paths, terms),
                each.claim(dataset, paths, path -> claimNewest(order, path, terms))));
        orderDecoding(dataset, all.claims());
        return all;
    }

    private Claim claimNewest(Order order, String path, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        Optional<LedgerEntry> failed = generations.of(dataset, path).newest().filter(FailFile::hasFailed);
        if (failed.isPresent() && order.find(Argument.FILE_ID).isEmpty()) {
            throw new RefusedException(Message.of("reprocess.failed-by-hand")
                    .with("file", failed.get().file().name()));
        }
        return reprocess.claim(dataset, path, order.id(), terms);
    }

    private static Answer ofOne(ClaimEach.Claimed one) throws RefusedException {
        if (one.claims().isEmpty()) {
            throw new RefusedException(one.problems().get(0));
        }
        FileRef file = one.claims().get(one.claims().size() - 1).files().get(0).file();
        return one.answer(Message.of("reprocess.one").with("file", file.name()).with("generation", file.generation()));
    }
}
