package io.landfall.job.sealing.replacement;

import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Successor;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.landing.history.Reservations;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which files count while a unit is being sealed: by the ledger, and by what was decided for the unit's files so far. */
final class Standing {
    /** Two files that replace each other in turn must not make an endless chain. */
    private static final int MAX_CHAIN = 100;

    private final Hdfs hdfs;
    private final UnitRef unit;
    private final FileHistory history;
    private final Map<String, LedgerEntry.Builder> own = new HashMap<>();
    private final Map<String, Optional<LedgerEntry>> deciding = new HashMap<>();
    private @Nullable List<LedgerEntry> inLedger;

    Standing(Hdfs hdfs, UnitRef unit) {
        this.hdfs = hdfs;
        this.unit = unit;
        this.history = new FileHistory(hdfs);
    }

    void add(FileRef file, LedgerEntry.Builder entry) {
        own.put(file.fileId(), entry);
        deciding.remove(file.fileId());
    }

    /** The newest entry of a file that is sealed or withdrawn, unless it has expired. */
    Optional<LedgerEntry> deciding(String fileId) throws IOException {
        Optional<LedgerEntry> known = deciding.get(fileId);
        if (known == null) {
            known = find(fileId);
            deciding.put(fileId, known);
        }
        return known;
    }

    private Optional<LedgerEntry> find(String fileId) throws IOException {
        LedgerEntry.Builder entry = own.get(fileId);
        if (entry != null) {
            return Optional.of(entry.build());
        }
        Instant kept = hdfs.ledger().keptSince(unit.dataset());
        return history.of(unit.dataset(), fileId)
                .deciding()
                .filter(found -> !found.sealedAt().isBefore(kept));
    }

    /** The entries of all files that count. The first call reads the dataset's whole ledger. */
    List<LedgerEntry> allCounting() throws IOException {
        if (inLedger == null) {
            inLedger = hdfs.ledger().counting(unit.dataset());
        }
        List<LedgerEntry> all = new ArrayList<>(inLedger);
        for (String fileId : own.keySet()) {
            deciding(fileId).filter(entry -> entry.status() == Status.SEALED).ifPresent(all::add);
        }
        return all;
    }

    /** The entry by which a content counts. */
    Optional<LedgerEntry> counting(Content content) throws IOException {
        return deciding(content.fileId())
                .filter(entry ->
                        entry.status() == Status.SEALED && entry.sha256().equals(content.sha256()));
    }

    /** The same, or that of the file that has replaced it since, unless that one is of another sender. */
    Optional<LedgerEntry> countingInPlaceOf(Content content) throws IOException {
        Content now = content;
        for (int step = 0; step < MAX_CHAIN; step++) {
            String sha256 = now.sha256();
            Optional<Successor> next = deciding(now.fileId())
                    .filter(entry -> entry.sha256().equals(sha256))
                    .flatMap(LedgerEntry::replacedBy);
            if (next.isEmpty()) {
                break;
            }
            now = new Content(next.get().file().fileId(), next.get().sha256());
        }
        Optional<String> sender = deciding(content.fileId()).flatMap(LedgerEntry::sender);
        return counting(now).filter(entry -> sender.isEmpty() || sender.equals(entry.sender()));
    }

    /** Reserves the generation that ends a file, and returns its entry; empty if the file is getting another content or is being withdrawn. */
    Optional<LedgerEntry> end(LedgerEntry old, LedgerEntry successor) throws IOException {
        Optional<FileRef> reserved = new Reservations(hdfs).reserve(old, unit);
        if (reserved.isEmpty()) {
            return Optional.empty();
        }
        LedgerEntry ended = LedgerEntry.of(UnitRef.of(reserved.get()), reserved.get())
                .replacedBy(Successor.of(successor))
                .version(old.bytes(), old.modified())
                .companions(KeptCompanion.seen(old.companions()), Map.of())
                .content(Optional.empty(), old.sha256())
                .contract(old.contractVersion(), old.contractSha256())
                .sender(old.sender())
                .time(LedgerEntry.ARRIVED, old.timings().getOrDefault(LedgerEntry.ARRIVED, old.modified()))
                .time(LedgerEntry.SEALED, Instant.now())
                .supersedes(Optional.of(old.file().generation()))
                .build();
        deciding.put(old.file().fileId(), Optional.of(ended));
        return Optional.of(ended);
    }
}
