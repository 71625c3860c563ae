package io.landfall.bot.state.file.cache;

import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.Verdict;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the ledger entries of those generations of a path whose verdict is new. */
final class PathReading {
    private final PathState path;
    private final Entries entries;
    private final Map<String, LedgerEntry> read = new HashMap<>();
    private final NavigableMap<Integer, Verdict.Entry> generations = new TreeMap<>();

    PathReading(PathState path, Entries entries) {
        this.path = path;
        this.entries = entries;
    }

    /** What differs from the cached generations, the oldest first. */
    List<Recorded> news(List<FileState> cached) throws IOException {
        Map<Integer, Verdict> known = new HashMap<>();
        cached.forEach(state ->
                state.verdict().ifPresent(verdict -> known.put(state.file().generation(), verdict)));
        for (int generation = 1; generation <= path.place().file().generation(); generation++) {
            Verdict verdict = known.get(generation);
            Optional<Verdict.Entry> entry = verdict == null ? search(file(generation)) : Optional.of(verdict.entry());
            if (entry.isPresent()) {
                generations.put(generation, entry.get());
            }
        }
        List<Recorded> news = new ArrayList<>();
        for (Map.Entry<Integer, Verdict> each : path.verdicts(generations).entrySet()) {
            if (!each.getValue().equals(known.get(each.getKey()))) {
                news.add(recorded(each.getKey(), each.getValue()));
            }
        }
        return news;
    }

    /** False if the ledger file of the newest generation is still to be written. */
    boolean isComplete() {
        return generations.containsKey(path.place().file().generation());
    }

    private Optional<Verdict.Entry> search(FileRef file) throws IOException {
        Optional<String> unit = path.unit(file);
        Optional<LedgerEntry> found = unit.isPresent() ? entries.find(file, unit.get()) : entries.search(file);
        found.ifPresent(entry -> read.put(file.key(), entry));
        return found.map(Verdict.Entry::of);
    }

    private Recorded recorded(int generation, Verdict verdict) throws IOException {
        LedgerEntry own = entry(file(generation), verdict.entry().unit());
        Optional<Version.Stored> stored =
                verdict.version().map(kept -> kept.version().stored());
        Optional<Map.Entry<Integer, Verdict.Entry>> withdrawal =
                generations.tailMap(generation, true).descendingMap().entrySet().stream()
                        .filter(later -> verdict.status() == FileStatus.WITHDRAWN
                                && later.getValue().outcome() == Place.Outcome.WITHDRAWN)
                        .findFirst();
        return new Recorded(
                verdict,
                own,
                stored.isPresent() ? entry(stored.get().file(), stored.get().unit()) : own,
                withdrawal.isPresent()
                        ? Optional.of(entry(
                                file(withdrawal.get().getKey()),
                                withdrawal.get().getValue().unit()))
                        : Optional.empty());
    }

    private LedgerEntry entry(FileRef file, String unit) throws IOException {
        LedgerEntry entry = read.get(file.key());
        if (entry == null) {
            entry = entries.find(file, unit)
                    .orElseThrow(() -> new FileNotFoundException(Layout.ledger(new UnitRef(file.dataset(), unit))));
            read.put(file.key(), entry);
        }
        return entry;
    }

    private FileRef file(int generation) {
        FileRef newest = path.place().file();
        return new FileRef(newest.dataset(), newest.fileId(), generation, newest.name());
    }
}
