package io.landfall.job.control.janitor;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.job.control.files.Withdrawal;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.Hdfs.Child;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes what was kept of withdrawn files, when their time is over. The versions that were brought back meanwhile stay. */
final class EraseWithdrawn {
    private static final Logger LOG = LoggerFactory.getLogger(EraseWithdrawn.class);

    private final Hdfs hdfs;
    private final Commits commits;
    private final FileHistory history;

    EraseWithdrawn(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.commits = Commits.of(hdfs);
        this.history = new FileHistory(hdfs);
    }

    /** Removes what was withdrawn before a time. */
    void erase(Instant before, Instant now, Sweep sweep) throws IOException {
        for (Child dataset : hdfs.list(Layout.WITHDRAWN)) {
            List<Withdrawal> open = new ArrayList<>();
            for (Child record : hdfs.list(dataset.path())) {
                if (record.name().endsWith(".json")) {
                    hdfs.read(record.path())
                            .map(json -> Json.read(json, Withdrawal.class))
                            .filter(found -> found.erased().isEmpty())
                            .ifPresent(open::add);
                }
            }
            List<Withdrawal> recent = open.stream()
                    .filter(withdrawal -> !withdrawal.at().isBefore(before))
                    .toList();
            for (Withdrawal withdrawal : open) {
                if (withdrawal.at().isBefore(before)) {
                    try {
                        erase(withdrawal, recent, now, sweep);
                    } catch (IOException e) {
                        if (!LostFile.isOfMissingBlock(e)) {
                            throw e;
                        }
                        // The block has other files too, and may return. The rest of the sweep goes on.
                        LOG.warn(
                                "the next sweep tries again to erase {}: {}",
                                withdrawal.file().key(),
                                e.getMessage());
                    }
                }
            }
        }
    }

    private void erase(Withdrawal withdrawal, List<Withdrawal> recent, Instant now, Sweep sweep) throws IOException {
        FileRef file = withdrawal.file();
        Erasure erasure = commits.read(file.dataset(), state -> Erasure.of(state, withdrawal, recent));
        List<LedgerEntry> entries = new ArrayList<>();
        for (String path : erasure.paths()) {
            FileHistory.OfFile known = history.of(file.dataset(), path);
            if (!known.open().isEmpty()) {
                return; // it may be on its way back
            }
            entries.addAll(known.closed());
        }
        List<LedgerEntry> doomed = erasure.among(entries);
        if (doomed.isEmpty() && erasure.versions().isEmpty()) {
            if (!sweep.isDryRun()) {
                hdfs.delete(Layout.withdrawn(file));
            }
            return;
        }
        if (!sweep.isDryRun()) {
            try {
                sweep.passOn(commits.commit(
                                file.dataset(),
                                new Change.Cause(Change.Kind.ERASURE, "", now, "", Message.NONE, 0),
                                erasure.versions().stream()
                                        .filter(version -> version.status() == Decision.Status.WITHDRAWN)
                                        .map(version -> new Step.Erase(version.id()))
                                        .toList())
                        .passOn());
            } catch (ImpossibleStepException e) {
                erase(withdrawal, recent, now, sweep); // a version has just come back
                return;
            }
            for (LedgerEntry entry : doomed) {
                new EraseGeneration(hdfs).erase(entry);
            }
            hdfs.write(Layout.withdrawn(file), Json.bytes(withdrawal.erasedAt(now)));
        }
        long bytes = doomed.stream().mapToLong(LedgerEntry::bytes).max().orElse(0);
        sweep.count(
                new Child(file.dataset() + "/" + file.name(), file.name(), false, bytes, withdrawal.at()),
                Sweep.Kind.WITHDRAWN);
    }
}
