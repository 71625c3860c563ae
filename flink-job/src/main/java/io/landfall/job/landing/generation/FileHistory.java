package io.landfall.job.landing.generation;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.job.landing.Claim;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.LastUsed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What ledger and queue on HDFS say of the generations of files. What was read of units of many files is shared by all
 * histories of one root in a process. Safe for several threads.
 */
public final class FileHistory {
    private static final Map<String, Shared> SHARED = new ConcurrentHashMap<>();
    private static final String LEDGER = ".jsonl";
    private static final int UNITS_KEPT = 2;
    private static final Duration LANDING_TIMEOUT = Duration.ofSeconds(30);

    private final Hdfs hdfs;

    public FileHistory(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /**
     * Entries of a unit.
     *
     * @param written when; a sealed unit changes only when one of its files is erased
     * @param byKey by the files' keys
     */
    private record SealedUnit(Optional<Instant> written, Map<String, LedgerEntry> byKey) {}

    /** What a process keeps in memory of one dataset. */
    private static final class Shared {
        private final FileIndex sealed;
        private final OpenUnits open;
        private final Object claims = new Object();

        /** Entries of the units that were asked for last. */
        private final Map<UnitRef, SealedUnit> entries = new LastUsed<>(UNITS_KEPT);

        Shared(String dataset) {
            sealed = new FileIndex(dataset);
            open = new OpenUnits(dataset);
        }
    }

    /** Frees what is kept of a temporary root. */
    public static void forget(Hdfs hdfs) {
        SHARED.keySet().removeIf(ledger -> ledger.startsWith(hdfs.path(Layout.LEDGER) + "/"));
    }

    private Shared shared(String dataset) {
        return SHARED.computeIfAbsent(hdfs.path(Layout.ledger(dataset)), any -> new Shared(dataset));
    }

    /** Locked by what claims files of a dataset, so that no two versions of a file both become one generation. */
    public Object claimLock(String dataset) {
        return shared(dataset).claims;
    }

    /**
     * All generations of one file.
     *
     * @param closed the ledger's entries, oldest first
     * @param open generations that were claimed and have no entry yet, oldest first
     * @param next the first generation that is neither
     */
    public record OfFile(List<LedgerEntry> closed, List<Integer> open, int next) {
        public OfFile {
            closed = List.copyOf(closed);
            open = List.copyOf(open);
        }

        public Optional<LedgerEntry> newest() {
            return closed.isEmpty() ? Optional.empty() : Optional.of(closed.get(closed.size() - 1));
        }

        /** The newest entry that is sealed or withdrawn. */
        public Optional<LedgerEntry> deciding() {
            return closed.stream().filter(entry -> entry.status().decides()).reduce((older, newer) -> newer);
        }

        /** The entry by which the file's rows count. */
        public Optional<LedgerEntry> newestSealed() {
            return deciding().filter(entry -> entry.status() == Status.SEALED);
        }
    }

    /** The id of the file that has this name in any spelling; that of the name itself if there is none. */
    public String idOf(String dataset, String name) throws IOException {
        List<String> ids = FileRef.idsOf(dataset, name);
        for (String id : ids) {
            FileRef first = new FileRef(dataset, id, 1, name);
            if (ids.size() == 1 || isOpen(first) || entry(first).isPresent()) {
                return id;
            }
        }
        return ids.get(0);
    }

    /** The generations of a file; generations are numbered without a gap. */
    public OfFile of(String dataset, String fileId) throws IOException {
        List<LedgerEntry> closed = new ArrayList<>();
        List<Integer> open = new ArrayList<>();
        for (int generation = 1; ; generation++) {
            FileRef file = new FileRef(dataset, fileId, generation, "");
            boolean isOpen = isOpen(file); // first, since the entry is written before the file leaves the queue
            Optional<LedgerEntry> entry = entry(file);
            if (entry.isPresent()) {
                closed.add(entry.get());
            } else if (isOpen) {
                open.add(generation);
            } else {
                return new OfFile(closed, open, generation);
            }
        }
    }

    /** The ledger's entry on a generation, if there is one. */
    public Optional<LedgerEntry> entry(FileRef file) throws IOException {
        Optional<LedgerEntry> alone = hdfs.ledger()
                .entries(UnitRef.of(file))
                .flatMap(entries -> entries.stream().findFirst());
        if (alone.isPresent() || file.generation() > 1) {
            return alone;
        }
        for (UnitRef unit : sealedUnits(file.dataset(), Set.of(file.fileId())).getOrDefault(file.fileId(), List.of())) {
            Optional<LedgerEntry> entry = entry(unit, file);
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }

    private Optional<LedgerEntry> entry(UnitRef unit, FileRef file) throws IOException {
        Map<UnitRef, SealedUnit> known = shared(unit.dataset()).entries;
        synchronized (known) {
            Optional<Instant> written = hdfs.modified(Layout.ledger(unit));
            SealedUnit sealed = known.get(unit);
            if (sealed == null || !sealed.written().equals(written)) {
                Map<String, LedgerEntry> entries = new HashMap<>();
                for (LedgerEntry entry : hdfs.ledger().entries(unit).orElse(List.of())) {
                    entries.put(entry.file().key(), entry);
                }
                sealed = new SealedUnit(written, entries);
                known.put(unit, sealed);
            }
            return Optional.ofNullable(sealed.byKey().get(file.key()));
        }
    }

    /** Sealed units of many files that may hold these files. */
    public Map<String, List<UnitRef>> sealedUnits(String dataset, Collection<String> hashes) throws IOException {
        FileIndex index = shared(dataset).sealed;
        synchronized (index) {
            index.refresh(hdfs);
            return index.find(hdfs, hashes);
        }
    }

    /** Takes up a unit of many files that was just sealed. */
    public void sealed(UnitRef unit, List<LedgerEntry> entries) throws IOException {
        FileIndex index = shared(unit.dataset()).sealed;
        synchronized (index) {
            index.add(hdfs, unit, entries);
        }
    }

    /** Whether a generation is claimed or queued. One that is closed may still be, for a moment. */
    public boolean isOpen(FileRef file) throws IOException {
        return isOpen(UnitRef.of(file)) || openUnit(file).isPresent();
    }

    /** Whether a unit is claimed or queued. One that is sealed may still be, for a moment. */
    public boolean isOpen(UnitRef unit) throws IOException {
        return hdfs.exists(Layout.claim(unit)) || hdfs.exists(Layout.queue(unit));
    }

    /** The claim of the open unit of many files that a generation is in. */
    public Optional<Claim> openUnit(FileRef file) throws IOException {
        return file.generation() == 1
                ? Optional.ofNullable(
                        openUnits(file.dataset(), Set.of(file.fileId())).get(file.fileId()))
                : Optional.empty();
    }

    /** The claims of the open units of many files that these files are in, by file id. */
    public Map<String, Claim> openUnits(String dataset, Collection<String> fileIds) throws IOException {
        OpenUnits open = shared(dataset).open;
        Map<String, Claim> claims = new HashMap<>();
        synchronized (open) {
            open.refresh(hdfs);
            fileIds.forEach(fileId -> open.find(fileId).ifPresent(claim -> claims.put(fileId, claim)));
        }
        return claims;
    }

    /**
     * Whether an earlier generation of a unit's file is still on its way. A claim that does not land soon is passed over, since the
     * job that made it may be lost.
     */
    public boolean awaitsEarlier(UnitRef unit) throws IOException {
        for (int generation = unit.isOfMany() ? 0 : unit.file().generation() - 1; generation >= 1; generation--) {
            FileRef file = new FileRef(unit.dataset(), unit.file().fileId(), generation, "");
            UnitRef earlier = openUnit(file).map(Claim::unit).orElse(UnitRef.of(file));
            boolean isOnItsWay = hdfs.exists(Layout.queue(earlier))
                    || hdfs.modified(Layout.claim(earlier))
                            .filter(Instant.now().minus(LANDING_TIMEOUT)::isBefore)
                            .isPresent();
            Optional<LedgerEntry> entry = entry(file);
            if (entry.isEmpty() && isOnItsWay) {
                return true;
            }
            if (entry.filter(closed -> closed.status() == Status.SEALED).isPresent()) {
                break;
            }
        }
        return false;
    }

    /** The entry whose raw copy a claim reads again, if it does. */
    public Optional<LedgerEntry> source(Claim claim) throws IOException {
        FileRef file = claim.files().get(0).file();
        return claim.reprocess().isEmpty()
                ? Optional.empty()
                : entry(claim.reprocess().get().source(file));
    }

    /** The newest generation before this one whose rows count, if there is one. */
    public Optional<Integer> sealedBefore(FileRef file) throws IOException {
        for (int generation = file.generation() - 1; generation >= 1; generation--) {
            FileRef earlier = new FileRef(file.dataset(), file.fileId(), generation, file.name());
            Optional<Status> status = entry(earlier).map(LedgerEntry::status).filter(Status::decides);
            if (status.isPresent()) {
                return status.filter(Status.SEALED::equals).map(any -> earlier.generation());
            }
        }
        return Optional.empty();
    }

    /** The newest generation with a ledger entry of each file of a dataset, by file id. */
    public Map<String, Integer> newestClosed(String dataset) throws IOException {
        return newest(dataset, units(Layout.ledger(dataset)), units(Layout.ledgerOfMany(dataset)));
    }

    /** Ids of units that things in a folder are named after. */
    private Set<String> units(String folder) throws IOException {
        Set<String> units = new HashSet<>();
        hdfs.each(folder, child -> {
            String id = child.name().replace(LEDGER, "");
            if (UnitRef.isId(id)) {
                units.add(id);
            }
        });
        return units;
    }

    private Map<String, Integer> newest(String dataset, Set<String> ofOne, Set<String> ofMany) throws IOException {
        Map<String, Integer> newest = new TreeMap<>();
        for (String id : ofMany) {
            if (UnitRef.isOfMany(id)) {
                for (LedgerEntry entry :
                        hdfs.ledger().entries(new UnitRef(dataset, id)).orElse(List.of())) {
                    newest.merge(entry.file().fileId(), 1, Math::max);
                }
            }
        }
        for (String id : ofOne) {
            if (!UnitRef.isOfMany(id)) {
                FileRef file = new UnitRef(dataset, id).file();
                newest.merge(file.fileId(), file.generation(), Math::max);
            }
        }
        return newest;
    }
}
