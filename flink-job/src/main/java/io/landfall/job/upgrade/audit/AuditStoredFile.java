package io.landfall.job.upgrade.audit;

import io.landfall.audit.Finding;
import io.landfall.audit.Findings;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.text.Sha256;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Audits one generation from its raw copy, by the contract, the layout and the answers that made its rows. It writes nothing. */
final class AuditStoredFile implements Auditor {
    private static final Logger LOG = LoggerFactory.getLogger(AuditStoredFile.class);
    private static final int MAX_LOSSES = 5;

    private final Hdfs hdfs;
    private final PinnedContracts contracts;
    private final long rangeBytes;

    AuditStoredFile(Hdfs hdfs, long rangeBytes) {
        this.hdfs = hdfs;
        this.contracts = new PinnedContracts(hdfs);
        this.rangeBytes = rangeBytes;
    }

    @Override
    public Optional<LateAudit> audit(LedgerEntry entry) throws IOException {
        Optional<RawCopy> copy = entry.raw();
        if (copy.isEmpty() || !hdfs.exists(copy.get().path())) {
            return failed(Message.of("late-audit.no-copy"));
        }
        String path = Layout.contract(entry.file().dataset(), entry.contractSha256());
        try {
            DatasetContract contract = contracts.of(entry.file().dataset(), entry.contractSha256());
            path = copy.get().path();
            return isUnchanged(entry, copy.get())
                    ? audit(entry, copy.get(), contract)
                    : failed(Message.of("late-audit.changed-copy").with("path", path));
        } catch (UnreadableFileException e) {
            return unreadable(path, e.coded());
        } catch (IOException | RuntimeException e) {
            if (e instanceof InterruptedIOException || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            hdfs.exists(path); // throws if HDFS as a whole does not answer
            LOG.warn(
                    "{} of {} can't be audited",
                    entry.file().key(),
                    entry.file().dataset(),
                    e);
            return unreadable(
                    path, Message.text(e.toString().lines().findFirst().orElse("")));
        }
    }

    private Optional<LateAudit> audit(LedgerEntry entry, RawCopy copy, DatasetContract contract) throws IOException {
        return new InspectContent(contract, rangeBytes, entry.allAnswers())
                .audit(hdfs.original(copy, entry.bytes()), entry.layout())
                .flatMap(AuditStoredFile::reported);
    }

    private static Optional<LateAudit> reported(Findings found) {
        // Where the statement has unproven lines, the faults would repeat them.
        List<Message> losses = found.statement().item(Statement.Kind.UNPROVEN).isPresent()
                ? List.of()
                : found.of(Finding.Kind.LOST).stream()
                        .map(Finding::text)
                        .limit(MAX_LOSSES)
                        .toList();
        return LateAudit.of(found.statement(), losses)
                .or(() -> found.checks().stream()
                        .filter(check -> check.kind() == Check.Kind.NOTHING_LEFT_BEHIND
                                && check.state() == Check.State.NOT_CHECKED)
                        .findFirst()
                        .flatMap(check -> failed(Message.of("late-audit.unchecked")
                                .with("cause", Phrases.cause(check.detail().ifAny())))));
    }

    /** The audit of other bytes would say nothing about the stored rows. */
    private boolean isUnchanged(LedgerEntry entry, RawCopy copy) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        try (InputStream in = new DigestInputStream(hdfs.open(copy, entry.bytes()), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest()).equals(entry.sha256());
    }

    private static Optional<LateAudit> unreadable(String path, Message error) {
        return failed(Message.of("late-audit.unreadable").with("path", path).with("error", error));
    }

    private static Optional<LateAudit> failed(Message problem) {
        return Optional.of(LateAudit.failed(problem));
    }
}
