package io.landfall.job.unusual;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.unusual.Baseline;
import io.landfall.history.unusual.Doubted;
import io.landfall.history.unusual.KeptProfiles;
import io.landfall.history.unusual.Profile;
import io.landfall.job.landing.LostFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the last units of each dataset were found to be, as a file for each unit on HDFS. It is written before the unit's
 * ledger entries, so that a replay finds the same result whatever was sealed since. Not safe for several threads.
 */
public final class ComparisonLog {
    private static final int MAX_CACHED_DATASETS = 16;

    private final Hdfs hdfs;
    private final Map<String, Map<UnitRef, Compared>> cache = new LinkedHashMap<>();

    public ComparisonLog(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /**
     * The result for a unit.
     *
     * @param notes by file id, of the files that have some
     * @param usual those of its files that later ones are compared with
     * @param doubted those of its unusual files that later ones may continue
     * @param questions by file id, the file whose question it shares
     * @param compared the ids of the files that had enough neighbours for all comparisons
     */
    record Compared(
            Instant landed,
            Map<String, List<Message>> notes,
            List<Profile> usual,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Doubted> doubted,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> questions,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> compared) {

        /** What stays in memory: the notes of thousands of files would fill it. */
        private Compared withoutNotes() {
            return new Compared(landed, Map.of(), usual, doubted, Map.of(), List.of());
        }

        private Stream<Profile> profiles() {
            return Stream.concat(usual.stream(), doubted.stream().map(Doubted::profile));
        }

        private Compared withProfiles(Predicate<FileRef> kept) {
            return new Compared(
                    landed,
                    notes,
                    usual.stream().filter(file -> kept.test(file.file())).toList(),
                    doubted.stream()
                            .filter(doubt -> kept.test(doubt.profile().file()))
                            .toList(),
                    questions,
                    compared);
        }
    }

    private static String folder(String dataset) {
        return "control/compared/" + dataset;
    }

    private static String path(UnitRef unit) {
        return folder(unit.dataset()) + "/" + unit.id() + ".json";
    }

    /** All results of a dataset, without their notes. It reads only those that are new to it. */
    Map<UnitRef, Compared> read(String dataset) throws IOException {
        Map<UnitRef, Compared> known = Objects.requireNonNullElse(cache.remove(dataset), Map.of());
        Map<UnitRef, Compared> all = new HashMap<>();
        for (String name : hdfs.names(folder(dataset))) {
            String id = name.replace(".json", "");
            if (UnitRef.isId(id)) {
                UnitRef unit = new UnitRef(dataset, id);
                Optional<Compared> result = known.containsKey(unit) ? Optional.of(known.get(unit)) : read(unit);
                result.ifPresent(found -> all.put(unit, found.withoutNotes()));
            }
        }
        if (cache.size() == MAX_CACHED_DATASETS) {
            cache.remove(cache.keySet().iterator().next());
        }
        cache.put(dataset, all);
        return all;
    }

    /** The whole result of a unit. */
    Optional<Compared> read(UnitRef unit) throws IOException {
        return LostFile.read(hdfs, path(unit), Compared.class);
    }

    /** Writes a unit's result unless it has one, removes results that are no longer needed, and returns what stands. */
    Compared keep(UnitRef unit, Compared result) throws IOException {
        Compared kept = result.withProfiles(needed(List.of(result))::contains);
        if (!hdfs.writeNew(path(unit), Json.bytes(kept))) {
            return read(unit).orElse(kept);
        }
        Map<UnitRef, Compared> all = cache.getOrDefault(unit.dataset(), new HashMap<>());
        all.put(unit, kept.withoutNotes());
        prune(all);
        return kept;
    }

    private void prune(Map<UnitRef, Compared> all) throws IOException {
        Set<FileRef> needed = needed(all.values());
        List<UnitRef> unused = all.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(Compared::landed).reversed()))
                .skip(Baseline.MAX_FILES)
                .filter(each -> each.getValue().profiles().map(Profile::file).noneMatch(needed::contains))
                .map(Map.Entry::getKey)
                .toList();
        for (UnitRef unit : unused) {
            if (hdfs.exists(Layout.ledger(unit))) {
                hdfs.delete(path(unit));
            }
        }
    }

    /** A long run of unusual files must not push out the usual ones. */
    private static Set<FileRef> needed(Collection<Compared> results) {
        Set<FileRef> needed = new HashSet<>(KeptProfiles.of(results.stream().flatMap(each -> each.usual().stream())));
        needed.addAll(KeptProfiles.of(
                results.stream().flatMap(each -> each.doubted().stream()).map(Doubted::profile)));
        return needed;
    }

    /** Removes what was read from the file of an entry. */
    public void erase(LedgerEntry entry) throws IOException {
        UnitRef unit = new UnitRef(entry.file().dataset(), entry.unit());
        Optional<Compared> result = read(unit);
        if (result.isPresent()) {
            String fileId = entry.file().fileId();
            Compared others = result.get().withProfiles(file -> !file.fileId().equals(fileId));
            Map<String, List<Message>> notes = new HashMap<>(others.notes());
            notes.remove(fileId);
            hdfs.write(
                    path(unit),
                    Json.bytes(new Compared(
                            others.landed(),
                            notes,
                            others.usual(),
                            others.doubted(),
                            others.questions(),
                            others.compared())));
        }
    }

    /** Removes the results of a dataset that were written before a time. */
    public void expire(String dataset, Instant before) throws IOException {
        for (Hdfs.Child result : hdfs.list(folder(dataset))) {
            if (result.modified().isBefore(before)) {
                hdfs.delete(result.path());
            }
        }
    }
}
