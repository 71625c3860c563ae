package io.landfall.job.landing.commit;

import io.landfall.contract.internal.history.Adoption;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.Step;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Ledger entries that no change has, as releases up to 1.1 write them.
 *
 * @param kept entries that were sealed before this time have expired
 */
record Unadopted(List<LedgerEntry> entries, Instant kept) {
    private static final String SUFFIX = ".jsonl";

    /** Fails on a damaged entry: a history without it would drop its rows from every total. */
    static Unadopted find(Hdfs hdfs, String dataset, ChangeLog log) throws IOException {
        Instant kept = hdfs.ledger().keptSince(dataset);
        // The state forgets what has expired, and the ledger does not.
        Instant since = log.state().number() == 0 ? Instant.EPOCH : kept;
        Set<String> units = new TreeSet<>();
        for (String folder : List.of(Layout.ledger(dataset), Layout.ledgerOfMany(dataset))) {
            hdfs.each(folder, file -> {
                String id = file.name().replace(SUFFIX, "");
                if (file.name().endsWith(SUFFIX)
                        && UnitRef.isId(id)
                        && !file.modified().isBefore(since)) {
                    units.add(id);
                }
            });
        }
        log.refresh(); // after the listing, so that the state has the change of each listed file that has one
        DatasetState state = log.state();
        state.places().forEach(place -> units.remove(place.unit()));
        units.removeIf(id -> !UnitRef.isOfMany(id) && isKnown(state, new UnitRef(dataset, id).file()));
        units.addAll(log.sealedOtherwise());
        List<LedgerEntry> entries = new ArrayList<>();
        for (String id : units) {
            UnitRef unit = new UnitRef(dataset, id);
            List<LedgerEntry> read = hdfs.ledger().entries(unit).orElse(List.of());
            read.stream()
                    .filter(entry -> log.sealedOtherwise().contains(id)
                            || (!isKnown(state, entry.file())
                                    && !entry.sealedAt().isBefore(since)))
                    .forEach(entries::add);
        }
        return new Unadopted(entries, kept);
    }

    private static boolean isKnown(DatasetState state, FileRef file) {
        return state.place(file.fileId())
                .filter(place -> place.file().generation() >= file.generation())
                .isPresent();
    }

    /**
     * Folds the entries into a state, and returns the change that does the same and marks doubled and lost rows.
     *
     * @param units those whose ledger files are still to be written; then only their versions are compared
     */
    Change foldInto(DatasetState state, Comparing under, List<String> units) throws IOException {
        Map<FileRef, Version.Facts> facts = new HashMap<>();
        Map<String, Version> before = new LinkedHashMap<>();
        for (LedgerEntry entry : entries) {
            state.versionsAt(entry.file().fileId()).forEach(version -> before.put(version.id(), version));
            if (entry.status() == LedgerEntry.Status.SEALED && !entry.sealedAt().isBefore(kept)) {
                facts.put(entry.file(), under.facts(entry));
            }
        }
        Map<String, Version> versions = new LinkedHashMap<>();
        Map<String, Place> places = new LinkedHashMap<>();
        for (Change step : Adoption.fold(
                state,
                entries,
                kept,
                entry -> facts.getOrDefault(entry.file(), Version.Facts.ofSender(under.sender(entry))))) {
            step.versions().forEach(version -> versions.put(version.id(), version));
            step.places().forEach(place -> places.put(place.file().fileId(), place));
        }
        under.rows().know(versions.values());
        List<? extends Step> steps = units.isEmpty()
                ? List.of(new Step.Recompare(Map.of()))
                : versions.values().stream()
                        .filter(version -> version.status() == Decision.Status.ACCEPTED)
                        .map(version -> new Step.Review(version.id(), Map.of()))
                        .toList();
        Change compared = under.change(state, Committed.cause(Change.Kind.ADOPTION, Instant.now()), steps);
        compared.before().stream()
                .filter(old -> !versions.containsKey(old.id()))
                .forEach(old -> before.put(old.id(), old));
        compared.versions().forEach(version -> versions.put(version.id(), version));
        before.keySet().retainAll(versions.keySet());
        return new Change(
                compared.number(),
                compared.cause(),
                // The earlier versions still have the facts of the state's contract.
                state.contract().isEmpty() ? compared.contract() : state.contract(),
                units,
                List.copyOf(versions.values()),
                List.copyOf(before.values()),
                compared.rows(),
                List.copyOf(places.values()),
                Effect.NONE);
    }
}
