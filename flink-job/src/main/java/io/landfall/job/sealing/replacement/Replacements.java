package io.landfall.job.sealing.replacement;

import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.ArrivalRules.Duplicates;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.manifest.Manifest;
import io.landfall.engine.storage.FileResult;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.landing.history.WriteLedger;
import io.landfall.job.sealing.replacement.Candidates.Candidate;
import io.landfall.job.sealing.replacement.SketchLog.Sketched;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What sealing does about files that were sent again. A unit waits for the earlier units that it resembles, so that two
 * versions that arrive together are never both taken as new. Not safe for several threads.
 */
public final class Replacements {
    private final Hdfs hdfs;
    private final FileHistory history;
    private final WriteLedger ledger;
    private final ForeignRows foreignRows;
    private final Map<String, SketchLog> logs = new HashMap<>();
    private final Map<UnitRef, Map<String, List<Candidate>>> entered = new HashMap<>();

    public Replacements(Hdfs hdfs, WriteLedger ledger) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.ledger = ledger;
        this.foreignRows = new ForeignRows(hdfs);
    }

    /** Enters the sketches of a unit's files, and returns whether the unit can be sealed now. */
    public boolean isReady(Manifest manifest, DatasetContract contract, Map<String, FileResult> results)
            throws IOException {
        UnitRef unit = manifest.unit();
        Map<String, List<Candidate>> candidates = entered.get(unit);
        if (candidates == null) {
            candidates = enter(manifest, contract, results);
            entered.put(unit, candidates);
        }
        if (ForeignRows.sharedKey(contract).isEmpty()) {
            return areClosed(
                    unit,
                    candidates.values().stream()
                            .flatMap(List::stream)
                            .map(Candidate::unit)
                            .distinct()
                            .toList());
        }
        // Any earlier unit may have one of its keys.
        SketchLog log = log(contract);
        boolean isNext = areClosed(unit, log.unitsBefore(unit.id()));
        if (isNext) {
            log.closeBefore(unit.id());
        }
        return isNext;
    }

    private boolean areClosed(UnitRef unit, List<String> others) throws IOException {
        for (String id : others) {
            UnitRef earlier = new UnitRef(unit.dataset(), id);
            if (!earlier.equals(unit) && history.isOpen(earlier)) {
                Optional<List<LedgerEntry>> sealed = hdfs.ledger().entries(earlier);
                if (sealed.isEmpty()) {
                    return false;
                }
                ledger.endReplaced(sealed.get());
            }
        }
        return true;
    }

    private Map<String, List<Candidate>> enter(
            Manifest manifest, DatasetContract contract, Map<String, FileResult> results) throws IOException {
        boolean hasDeliveries = !contract.fileRules().delivery().isEmpty();
        UnitRef unit = manifest.unit();
        List<Sketched> own = inOrder(manifest)
                .mapToObj(manifest.files()::get)
                .filter(file -> !file.file().wasCollected())
                .flatMap(file -> Optional.ofNullable(results.get(file.file().fileId()))
                        .flatMap(FileResult::sketch)
                        .map(sketch ->
                                new Sketched(unit.id(), new Content(file.file().fileId(), file.sha256()), sketch))
                        .stream())
                .toList();
        if (own.isEmpty()
                || unit.dataset().equals(Layout.PROBE)
                || (!hasDeliveries && contract.arrival().duplicates() != Duplicates.SKIP)) {
            if (!ForeignRows.sharedKey(contract).isEmpty()) {
                log(contract).enter(unit.id(), List.of());
            }
            return Map.of();
        }
        return Candidates.of(
                log(contract).enter(unit.id(), own), own, contract.arrival().deliveries());
    }

    private SketchLog log(DatasetContract contract) {
        boolean hasDeliveries = !contract.fileRules().delivery().isEmpty();
        SketchLog log = logs.get(contract.dataset());
        if (log == null || (hasDeliveries && !log.readsAll())) {
            log = new SketchLog(hdfs, contract.dataset(), hasDeliveries);
            logs.put(contract.dataset(), log);
        }
        return log;
    }

    /** The places of the files, the oldest first. */
    private static IntStream inOrder(Manifest manifest) {
        List<FileOrder> order = manifest.files().stream()
                .map(file -> new FileOrder(file.modified(), file.file().name()))
                .toList();
        return IntStream.range(0, order.size())
                .boxed()
                .sorted(Comparator.comparing(order::get))
                .mapToInt(Integer::intValue);
    }

    /**
     * Changes the entries of a unit that is ready. They must be written next: generations of the replaced files are reserved for them.
     *
     * @param entries in the order of the manifest's files
     */
    public void apply(Manifest manifest, DatasetContract contract, List<LedgerEntry.Builder> entries)
            throws IOException {
        Map<String, List<Candidate>> candidates = entered.getOrDefault(manifest.unit(), Map.of());
        Standing standing = new Standing(hdfs, manifest.unit());
        ReplaceFiles files = new ReplaceFiles(hdfs, contract, standing);
        for (int place : inOrder(manifest).toArray()) {
            FileRef file = manifest.files().get(place).file();
            List<Candidate> own = candidates.getOrDefault(file.fileId(), List.of());
            foreignRows.check(entries.get(place), contract, standing);
            if (file.generation() > 1 || !own.isEmpty()) {
                files.decide(entries.get(place), own);
            }
            standing.add(file, entries.get(place));
        }
    }

    /** Called when a unit is closed, in whatever way. */
    public void forget(UnitRef unit) {
        entered.remove(unit);
    }
}
