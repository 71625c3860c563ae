package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.control.order.Words;
import io.landfall.job.event.LedgerEvents;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.claim.ReprocessFile;
import io.landfall.job.landing.claim.ReprocessFile.NotPossibleException;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.landing.history.WriteLedger;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code withdraw}: takes back a file that should not have come. A new generation says so, and from then on no row of the
 * file counts. The janitor removes what was kept of it.
 */
public final class WithdrawFile implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final FileHistory history;
    private final ReprocessFile reprocess;
    private final WriteLedger ledger;
    private final Clock clock;
    private final Duration eraseAfter;

    public WithdrawFile(JobContracts contracts, Hdfs hdfs, Clock clock, Duration eraseAfter) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.reprocess = new ReprocessFile(hdfs);
        this.ledger = new WriteLedger(hdfs, clock);
        this.clock = clock;
        this.eraseAfter = eraseAfter;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        Optional<LedgerEntry> newest = history.of(dataset, fileId).newest();
        if (newest.filter(entry ->
                        entry.status() == Status.WITHDRAWN && entry.replacedBy().isEmpty())
                .isPresent()) {
            return answer(
                    newest.get(),
                    Message.of("command.withdraw.before")
                            .with("file", newest.get().file().name()));
        }
        if (newest.filter(entry -> entry.status() == Status.CORRECTION).isPresent()) {
            throw new RefusedException(Message.of("command.withdraw.correction")
                    .with("file", newest.get().file().name()));
        }
        Claim claim;
        try {
            claim = reprocess.claimNext(dataset, fileId, order.id());
        } catch (NotPossibleException e) {
            throw new RefusedException(e.coded());
        }
        FileRef file = claim.files().get(0).file();
        Message reason = Message.of("file.withdrawn")
                .with("user", Order.shortened(order.requestedBy()))
                .with("reason", Order.shortened(order.required(Argument.REASON)));
        hdfs.writeNew(
                Layout.withdrawn(file),
                Json.bytes(new Withdrawal(file, reason.english(), clock.instant(), Optional.empty())));
        LedgerEntry written =
                ledger.write(claim.unit(), List.of(entry(claim, reason))).get(0);
        return answer(written, Message.of("command.withdraw.now").with("file", file.name()));
    }

    private LedgerEntry.Builder entry(Claim claim, Message reason) throws IOException {
        FileRef file = claim.files().get(0).file();
        List<LedgerEntry> older = history.of(file.dataset(), file.fileId()).closed();
        LedgerEntry newest = older.get(older.size() - 1);
        return LedgerEntry.of(claim.unit(), file)
                .withdrawn()
                .version(newest.bytes(), newest.modified())
                .content(Optional.empty(), newest.sha256())
                .contract(newest.contractVersion(), newest.contractSha256())
                .companions(KeptCompanion.seen(newest.companions()), Map.of())
                .time(LedgerEntry.ARRIVED, older.get(0).timings().getOrDefault(LedgerEntry.ARRIVED, newest.modified()))
                .supersedes(history.sealedBefore(file))
                .codedNotes(List.of(reason));
    }

    private Answer answer(LedgerEntry entry, Message what) {
        Message message =
                Message.of("command.withdraw.done").with("what", what).with("time", Words.duration(eraseAfter));
        return new Answer(Outcome.DONE, message, List.of(), LedgerEvents.sealed(entry));
    }

    @Override
    public boolean changesFiles() {
        return true;
    }
}
