package io.landfall.job.landing.generation;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the sealed units of many files that hold a file. Its entries lie on HDFS in a few sorted {@linkplain
 * IndexSegment segments}; only those of the newest files are in memory. It can always be made again from the ledger. Not
 * safe for several threads.
 */
final class FileIndex {
    private static final String LEDGER = ".jsonl";
    private static final int KEY_DIGITS = 16;

    private final String dataset;
    private final int mostInMemory;
    private final int mostInSegment;
    private final KnownFolder folder;
    private final Set<Long> sealed = new HashSet<>();
    private final Set<Long> recentUnits = new HashSet<>();
    private final List<IndexSegment> segments = new ArrayList<>();
    private KeyTable recent = KeyTable.EMPTY;
    private boolean opened;

    FileIndex(String dataset) {
        this(dataset, 40_000, 2_000_000);
    }

    /**
     * An index of a dataset.
     *
     * @param mostInMemory entries, two a file
     * @param mostInSegment entries; larger segments are not merged, since that takes memory
     */
    FileIndex(String dataset, int mostInMemory, int mostInSegment) {
        this.dataset = dataset;
        this.mostInMemory = mostInMemory;
        this.mostInSegment = mostInSegment;
        this.folder = new KnownFolder(Layout.ledgerOfMany(dataset));
    }

    /** Takes up the units that were sealed since the last look. */
    void refresh(Hdfs hdfs) throws IOException {
        if (!folder.mustBeListed(hdfs)) {
            return;
        }
        sealed.clear();
        hdfs.each(Layout.ledgerOfMany(dataset), child -> {
            String id = child.name().replace(LEDGER, "");
            if (child.name().endsWith(LEDGER) && UnitRef.isOfMany(id)) {
                sealed.add(number(id.substring(1)));
            }
        });
        if (!opened) {
            opened = true;
            for (Hdfs.Child segment : hdfs.list(Layout.index(dataset))) {
                if (segment.name().endsWith(".idx") && !segment.name().startsWith(".")) {
                    segments.add(IndexSegment.open(hdfs, segment.path()));
                }
            }
        }
        Set<Long> missing = new HashSet<>(sealed);
        missing.removeAll(recentUnits);
        segments.forEach(segment -> missing.removeAll(segment.units()));
        for (long unit : missing) {
            add(hdfs, unit(unit), hdfs.ledger().entries(unit(unit)).orElse(List.of()));
        }
    }

    /** Takes up a unit that was just sealed. */
    void add(Hdfs hdfs, UnitRef unit, List<? extends FileOutcome> entries) throws IOException {
        long id = number(unit.id().substring(1));
        sealed.add(id);
        if (!recentUnits.add(id)) {
            return;
        }
        List<long[]> pairs = new ArrayList<>();
        for (FileOutcome entry : entries) {
            pairs.add(new long[] {number(entry.file().fileId()), id});
            if (!entry.sha256().isEmpty()) { // release 1.1 looks for contents here after a rollback
                pairs.add(new long[] {number(entry.sha256()), id});
            }
        }
        recent = recent.merge(KeyTable.of(pairs));
        if (recent.size() > mostInMemory) {
            moveToHdfs(hdfs);
        }
    }

    /** Writes what is in memory as a segment, merged with those that are not much longer. */
    private void moveToHdfs(Hdfs hdfs) throws IOException {
        KeyTable table = recent;
        Set<Long> units = new HashSet<>(recentUnits);
        List<IndexSegment> merged = new ArrayList<>();
        for (IndexSegment segment : segments) {
            if (segment.size() <= 2L * table.size() && segment.size() + table.size() <= mostInSegment) {
                table = table.merge(segment.all(hdfs));
                units.addAll(segment.units());
                merged.add(segment);
            }
        }
        segments.add(IndexSegment.write(hdfs, Layout.index(dataset), units, table));
        segments.removeAll(merged);
        for (IndexSegment segment : merged) {
            hdfs.delete(segment.path());
        }
        recent = KeyTable.EMPTY;
        recentUnits.clear();
    }

    /**
     * The sealed units that may hold these files, by the id or hash that was asked for. Hashes are compared by
     * their beginning, so the ledger has to confirm it.
     *
     * @param hashes file ids or SHA-256, in hex
     */
    Map<String, List<UnitRef>> find(Hdfs hdfs, Collection<String> hashes) throws IOException {
        Map<Long, Set<Long>> found;
        try {
            found = search(hdfs, hashes);
        } catch (FileNotFoundException e) { // another process merged segments that this one knows
            segments.clear();
            opened = false;
            folder.forget();
            refresh(hdfs);
            found = search(hdfs, hashes);
        }
        Map<String, List<UnitRef>> units = new HashMap<>();
        for (String hash : hashes) {
            List<UnitRef> of = found.getOrDefault(number(hash), Set.of()).stream()
                    .filter(sealed::contains)
                    .map(this::unit)
                    .toList();
            if (!of.isEmpty()) {
                units.put(hash, of);
            }
        }
        return units;
    }

    private Map<Long, Set<Long>> search(Hdfs hdfs, Collection<String> hashes) throws IOException {
        Set<Long> keys = new HashSet<>();
        hashes.forEach(hash -> keys.add(number(hash)));
        Map<Long, Set<Long>> found = new HashMap<>();
        for (long key : keys) {
            List<Long> units = recent.find(key);
            if (!units.isEmpty()) {
                found.put(key, new HashSet<>(units));
            }
        }
        for (IndexSegment segment : List.copyOf(segments)) {
            segment.find(hdfs, keys, found);
        }
        return found;
    }

    private UnitRef unit(long id) {
        return new UnitRef(dataset, "u%016x".formatted(id));
    }

    private static long number(String hex) {
        return Long.parseUnsignedLong(hex.substring(0, KEY_DIGITS), 16);
    }
}
