package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.job.ledger.ReadAgain;
import io.landfall.job.ledger.Reprocessing;
import io.landfall.rows.correction.Correction;
import io.landfall.rows.correction.RejectedRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Adds to the corrections of a file, and claims the generation that is read with them. What a command changes is kept
 * before the claim, so that its replay changes the same.
 */
public final class CorrectRows implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final Action action;
    private final CommandLog commands;
    private final PinnedContracts pinned;

    public CorrectRows(JobContracts contracts, Hdfs hdfs, Action action) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.action = action;
        this.commands = new CommandLog(hdfs);
        this.pinned = new PinnedContracts(hdfs);
    }

    /** What a verb does to rejected rows. */
    public interface Action {
        /** Reads a command, for a file that this contract judged. */
        Correction of(Order order, DatasetContract contract) throws RefusedException;
    }

    private record Plan(FileRef file, KeptCompanion corrections, Message done) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Plan plan = commands.once(order.id(), "plan", Plan.class, () -> plan(order));
        if (order.find(Argument.REASON).isPresent()) {
            Reprocessing.keepReason(hdfs, order.id(), Message.text(Order.shortened(order.required(Argument.REASON))));
        }
        Claim claim = new ReadAgain(hdfs, order.id()).corrected(plan.file(), plan.corrections(), order.person());
        return new Answer(
                Outcome.DONE,
                Message.of("correction.started")
                        .with("done", plan.done())
                        .with("file", claim.files().get(0).file().name()),
                List.of(claim),
                List.of());
    }

    private Plan plan(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        Optional<Long> seen = order.find(Argument.GENERATION);
        KnownFiles files = new KnownFiles(hdfs);
        LedgerEntry entry = files.correctable(dataset, fileId, seen)
                .orElseThrow(() -> new RefusedException(Message.of("command.not-sealed")));
        if (!new FileHistory(hdfs).of(dataset, fileId).open().isEmpty()) {
            throw new RefusedException(
                    Message.of("reprocess.busy").with("file", entry.file().name()));
        }
        if (seen.isPresent() && !files.hasSameRecords(fileId, seen.get(), entry)) {
            throw new RefusedException(Message.of("correction.other-content")
                    .with("file", entry.file().name()));
        }
        RejectedRecords rejects = RejectedRecords.of(hdfs, pinned, entry);
        Correction.Result result = action.of(order, rejects.contract()).applyTo(rejects);
        Corrections all = result.corrections().orElseThrow(() -> new RefusedException(result.message()));
        if (entry.file().wasCollected()
                && all.rowsWithReason().size()
                        > rejects.corrections().rowsWithReason().size()) {
            throw new RefusedException(Message.of("cell.collected"));
        }
        return new Plan(entry.file(), all.writeBeside(hdfs, entry, order.id(), order.verb()), result.message());
    }
}
