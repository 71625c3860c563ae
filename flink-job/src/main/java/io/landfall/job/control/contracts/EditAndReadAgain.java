package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.files.FailFile;
import io.landfall.job.control.files.ReprocessFiles;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code edit} with a file: after the change, reads that file again, and those that wait or failed for the same reason. */
public final class EditAndReadAgain implements Handler {
    private static final String PLAN = "plan";

    private final JobContracts contracts;
    private final EditContract editing;
    private final CommandLog commands;
    private final KnownFiles files;
    private final ReprocessFiles reprocess;

    /** Kept for a replay, by when the files no longer wait. */
    private record Plan(List<FileRef> sources) {}

    public EditAndReadAgain(EditContract editing, JobContracts contracts, Hdfs hdfs, ClaimEach each) {
        this.editing = editing;
        this.contracts = contracts;
        this.commands = new CommandLog(hdfs);
        this.files = new KnownFiles(hdfs);
        this.reprocess = new ReprocessFiles(contracts, hdfs, commands, each);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        if (order.find(Argument.FILE_ID).isEmpty()) {
            return editing.carryOut(order);
        }
        Optional<Plan> before = commands.read(order.id(), PLAN, Plan.class);
        if (before.isPresent()) {
            return readAgain(order, before.get(), Answer.done(Message.NONE));
        }
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        if (files.of(dataset, fileId).isEmpty()) {
            throw new RefusedException(Message.of("reprocess.unknown-file")
                    .with("dataset", dataset)
                    .with("fileId", fileId));
        }
        Answer saved = editing.carryOut(order);
        return readAgain(order, commands.keep(order.id(), PLAN, plan(order, saved.claims()), Plan.class), saved);
    }

    /** The change of the contract may have started some files by itself. */
    private Plan plan(Order order, List<Claim> started) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        String contract = order.latestContract(contracts);
        boolean withStored = order.isOn(Argument.OLDER_CONTRACTS);
        List<LedgerEntry> own = files.sources(dataset, order.find(Argument.FILE_ID), version -> true, entry -> true);
        List<String> reasons =
                own.stream().flatMap(entry -> reason(entry).stream()).toList();
        List<LedgerEntry> others = files.sources(
                dataset,
                Optional.empty(),
                version -> withStored,
                entry -> entry.raw().isPresent()
                        && !entry.contractSha256().equals(contract)
                        && reason(entry).map(reasons::contains).orElse(withStored));
        Set<String> busy = started.stream()
                .flatMap(claim -> claim.files().stream())
                .map(claimed -> claimed.file().fileId())
                .collect(Collectors.toSet());
        return new Plan(Stream.concat(own.stream(), others.stream().filter(entry -> !FailFile.hasFailed(entry)))
                .map(LedgerEntry::file)
                .filter(file -> !busy.contains(file.fileId()))
                .distinct()
                .limit(ChosenFiles.MOST)
                .toList());
    }

    /** The kind of a question counts, since its id may depend on the file. */
    private static Optional<String> reason(LedgerEntry entry) {
        return entry.question()
                .map(question -> question.kind().name())
                .or(() -> entry.failure().map(LedgerEntry.Failure::reason));
    }

    /** The change is saved also if a file can't be read again. */
    private Answer readAgain(Order order, Plan plan, Answer saved) throws IOException, RefusedException {
        ClaimEach.Claimed claimed = reprocess.claim(order, plan.sources(), List.of());
        List<Claim> all = Stream.concat(saved.claims().stream(), claimed.claims().stream())
                .toList();
        Message done = Message.of("marked.read-again").with("files", all.size());
        return new Answer(saved.outcome(), claimed.answer(done).message(), all, saved.events());
    }
}
