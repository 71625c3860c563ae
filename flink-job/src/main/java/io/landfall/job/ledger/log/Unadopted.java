package io.landfall.job.ledger.log;

import io.landfall.contract.internal.history.Adoption;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.decision.Step;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Ledger entries that no change has, as releases up to 1.1 write them.
 *
 * @param removed versions whose rows such a release has erased or let expire, as they are now
 * @param kept entries that were sealed before this time have expired
 */
public record Unadopted(List<LedgerEntry> entries, List<Version> removed, Instant kept) {
    private static final String SUFFIX = ".jsonl";

    /** Fails on a damaged entry: a history without it would drop its rows from every total. */
    public static Unadopted find(Hdfs hdfs, String dataset, ChangeLog log) throws IOException {
        Instant kept = hdfs.ledger().keptSince(dataset);
        // The state forgets what has expired, and the ledger does not.
        Instant since = log.state().number() == 0 ? Instant.EPOCH : kept;
        Set<String> units = units(hdfs, dataset, since);
        log.refresh(); // after the listing, so that the state has the change of each listed file that has one
        DatasetState state = log.state();
        state.places().forEach(place -> units.remove(place.unit()));
        units.removeIf(id -> !UnitRef.isOfMany(id) && state.hasSeen(new UnitRef(dataset, id).file()));
        units.addAll(log.sealedOtherwise());
        List<LedgerEntry> entries = new ArrayList<>();
        for (String id : units) {
            UnitRef unit = new UnitRef(dataset, id);
            List<LedgerEntry> read = hdfs.ledger().entries(unit).orElse(List.of());
            read.stream()
                    .filter(entry -> log.sealedOtherwise().contains(id)
                            || (!state.hasSeen(entry.file())
                                    && !entry.sealedAt().isBefore(since)))
                    .forEach(entries::add);
        }
        return new Unadopted(entries, removed(hdfs, dataset, state, kept), kept);
    }

    /** The ids of the units whose ledger files were written since a time. */
    public static Set<String> units(Hdfs hdfs, String dataset, Instant since) throws IOException {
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
        return units;
    }

    /** The janitor of an earlier release adds no entry, so it is known by what is missing. */
    private static List<Version> removed(Hdfs hdfs, String dataset, DatasetState state, Instant kept)
            throws IOException {
        Set<String> withdrawn = hdfs.names(Layout.WITHDRAWN + "/" + dataset).stream()
                .map(name -> name.split("-", -1)[0])
                .collect(Collectors.toSet());
        List<Version> removed = new ArrayList<>();
        for (Version version : state.versions()) {
            Version.Stored stored = version.stored();
            boolean isOld = stored.sealedAt().isBefore(kept);
            if (version.status() != Decision.Status.ERASED
                    && (isOld || withdrawn.contains(stored.file().fileId()))
                    && lacksRows(hdfs, stored, isOld)) {
                Decision.Status status = isOld && version.status() != Decision.Status.WITHDRAWN
                        ? Decision.Status.EXPIRED
                        : Decision.Status.ERASED;
                removed.add(version.with(version.decision().to(status, "")));
            }
        }
        return removed;
    }

    private static boolean lacksRows(Hdfs hdfs, Version.Stored stored, boolean isOld) throws IOException {
        for (LedgerEntry entry :
                Comparing.readableEntries(hdfs, new UnitRef(stored.file().dataset(), stored.unit()))) {
            if (entry.file().key().equals(stored.file().key())) {
                List<Part> parts = entry.parts(Part.Kind.CURATED);
                return parts.isEmpty()
                        ? stored.rows() > 0 && entry.raw().isEmpty()
                        : isOld && !hdfs.exists(parts.get(0).path());
            }
        }
        return false;
    }

    public boolean isEmpty() {
        return entries.isEmpty() && removed.isEmpty();
    }

    /**
     * Folds the entries into a state, and returns the change that does the same and marks doubled and lost rows.
     *
     * @param units those whose ledger files are still to be written; then only their versions are compared
     */
    public Change foldInto(DatasetState state, Comparing under, List<String> units) throws IOException {
        Amendment amendment = new Amendment(state);
        amendment.put(removed, List.of());
        Map<FileRef, Version.Facts> facts = new HashMap<>();
        for (LedgerEntry entry : entries) {
            state.versionsAt(entry.file().fileId()).forEach(amendment::was);
            if (entry.status() == LedgerEntry.Status.SEALED && !entry.sealedAt().isBefore(kept)) {
                facts.put(entry.file(), under.facts(entry));
            }
        }
        Adoption.fold(
                        state,
                        entries,
                        kept,
                        entry -> facts.getOrDefault(entry.file(), Version.Facts.ofSender(under.sender(entry))))
                .forEach(amendment::took);
        List<? extends Step> steps = units.isEmpty()
                ? List.of(new Step.Recompare(Map.of()))
                : amendment.accepted().stream()
                        .map(version -> new Step.Review(version.id(), Map.of()))
                        .toList();
        return amendment.change(under, Committed.cause(Change.Kind.ADOPTION, Instant.now()), steps, List.of());
    }
}
