package io.landfall.job.control.janitor;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.Hdfs.Child;
import io.landfall.engine.storage.EraseRows;
import io.landfall.job.control.files.Withdrawal;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.landing.unit.EraseCopies;
import io.landfall.job.unusual.ComparisonLog;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes what was kept of withdrawn files, when their time is over. What was brought back meanwhile stays. */
final class EraseWithdrawn {
    private final Hdfs hdfs;
    private final FileHistory history;
    private final EraseCopies copies;
    private final EraseRows rows;

    EraseWithdrawn(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.copies = new EraseCopies(hdfs);
        this.rows = new EraseRows(hdfs);
    }

    /** Removes what was withdrawn before a time. */
    void erase(Instant before, Instant now, Sweep sweep) throws IOException {
        for (Child dataset : hdfs.list(Layout.WITHDRAWN)) {
            for (Child record : hdfs.list(dataset.path())) {
                Optional<Withdrawal> withdrawal =
                        hdfs.read(record.path()).map(json -> Json.read(json, Withdrawal.class));
                if (withdrawal.isPresent()
                        && withdrawal.get().erased().isEmpty()
                        && withdrawal.get().at().isBefore(before)) {
                    erase(withdrawal.get(), now, record, sweep);
                }
            }
        }
    }

    private void erase(Withdrawal withdrawal, Instant now, Child record, Sweep sweep) throws IOException {
        FileRef file = withdrawal.file();
        FileHistory.OfFile known = history.of(file.dataset(), file.fileId());
        if (!known.open().isEmpty()) {
            return; // it may be on its way back
        }
        List<LedgerEntry> older = known.closed().subList(0, file.generation() - 1);
        Set<RawCopy> inUse = known
                .closed()
                .subList(file.generation(), known.closed().size())
                .stream()
                .flatMap(entry -> entry.raw().stream())
                .collect(Collectors.toSet());
        boolean isBack = older.stream().flatMap(entry -> entry.raw().stream()).anyMatch(inUse::contains);
        if (!sweep.isDryRun()) {
            if (isBack) {
                hdfs.delete(record.path());
                return;
            }
            for (LedgerEntry entry : older) {
                erase(entry);
            }
            hdfs.delete(Layout.rejects(file.dataset(), file.fileId()));
            hdfs.delete(Layout.rejectsWorkbook(file.dataset(), file.fileId()));
            for (int generation = 1; generation <= file.generation(); generation++) {
                hdfs.delete(Layout.sample(new FileRef(file.dataset(), file.fileId(), generation, file.name())));
            }
            hdfs.write(
                    record.path(),
                    Json.bytes(new Withdrawal(file, withdrawal.reason(), withdrawal.at(), Optional.of(now))));
        }
        if (!isBack) {
            long bytes = older.get(older.size() - 1).bytes();
            String name = file.dataset() + "/" + file.name();
            sweep.count(new Child(name, file.name(), false, bytes, withdrawal.at()), Sweep.Kind.WITHDRAWN);
        }
    }

    /** The ledger comes last: as long as it names something, that is removed again. */
    private void erase(LedgerEntry erased) throws IOException {
        UnitRef unit = new UnitRef(erased.file().dataset(), erased.unit());
        Map<String, Long> lengths = rows.erase(erased);
        copies.erase(erased);
        new ComparisonLog(hdfs).erase(erased);
        List<LedgerEntry> entries = hdfs.ledger().entries(unit).orElse(List.of()).stream()
                .map(entry -> entry.file().key().equals(erased.file().key()) ? entry.erased() : entry)
                .map(entry -> entry.withLengths(lengths))
                .toList();
        hdfs.write(Layout.ledger(unit), Ledger.lines(entries));
    }
}
