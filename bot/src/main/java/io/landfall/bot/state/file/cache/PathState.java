package io.landfall.bot.state.file.cache;

import io.landfall.bot.state.file.Verdict;
import io.landfall.bot.state.file.Verdict.Kept;
import io.landfall.bot.state.file.Verdict.Other;
import io.landfall.bot.state.file.Verdict.Role;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the state of a dataset says about one path, and which generation shows each part of that.
 *
 * @param held the version that it held last
 * @param versions those that are at this path
 * @param moved those that came here and have another name now, by their SHA-256
 */
record PathState(Place place, FileStatus status, Optional<Other> held, List<Kept> versions, Map<String, Other> moved) {

    /** Empty if the state does not know the path. */
    static Optional<PathState> of(DatasetState state, String path, Function<Version, List<Message>> gaps) {
        return state.place(path)
                .map(place -> new PathState(
                        place,
                        state.status(place),
                        state.version(place.version()).map(Other::of),
                        state.versionsAt(path).stream()
                                .sorted(Comparator.comparing(Version::id))
                                .map(version -> new Kept(
                                        version,
                                        state.status(version),
                                        state.rows(version),
                                        state.version(version.decision().successor())
                                                .map(Other::of),
                                        state.counts(version) ? gaps.apply(version) : List.of()))
                                .toList(),
                        IntStream.rangeClosed(1, place.file().generation())
                                .mapToObj(generation -> state.version(path + "-g" + generation))
                                .flatMap(Optional::stream)
                                .filter(version -> !version.path().equals(path))
                                .collect(Collectors.toMap(
                                        version -> version.stored().sha256(),
                                        Other::of,
                                        (one, other) -> other,
                                        TreeMap::new))));
    }

    /** Whether the job is about to end a question by itself. Until then the file is shown as on its way. */
    boolean awaitsCorrections() {
        return versions.stream().anyMatch(kept -> kept.version().decision().awaitsCorrections());
    }

    /** Differs when anything here does. */
    String hash() {
        return FileRef.idOf("", Json.text(this));
    }

    /** The unit of a generation, if the state names it. */
    Optional<String> unit(FileRef file) {
        return file.generation() == place.file().generation()
                ? Optional.of(place.unit())
                : versions.stream()
                        .map(kept -> kept.version().stored())
                        .filter(stored -> stored.file().key().equals(file.key()))
                        .map(Version.Stored::unit)
                        .findFirst();
    }

    /** The verdicts for the generations that have these entries. */
    NavigableMap<Integer, Verdict> verdicts(NavigableMap<Integer, Verdict.Entry> entries) {
        Map<Integer, Kept> shown = new HashMap<>();
        versions.forEach(kept -> shown.merge(
                generation(kept.version(), entries), kept, (one, other) -> other.rows() > one.rows() ? other : one));
        int current = shown.entrySet().stream()
                .filter(each -> place.outcome() == Place.Outcome.READ
                        && each.getValue().version().id().equals(place.version()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(place.file().generation());
        NavigableMap<Integer, Verdict> verdicts = new TreeMap<>();
        int next = current;
        boolean hasLaterEnd = false;
        for (Map.Entry<Integer, Verdict.Entry> each : entries.descendingMap().entrySet()) {
            Verdict.Entry entry = each.getValue();
            Kept kept = shown.get(each.getKey());
            hasLaterEnd |= entry.outcome() == Place.Outcome.WITHDRAWN;
            Verdict verdict;
            if (kept != null) {
                verdict = ofVersion(kept, entry, each.getKey() == current ? Role.CURRENT : Role.EARLIER, entries);
            } else if (each.getKey() == current) {
                verdict = ofPlace(entry);
            } else {
                verdict = ofPast(entry, next, isWithdrawn(entry, hasLaterEnd));
            }
            verdicts.put(each.getKey(), verdict);
            next = verdict.role() == Role.RECORD ? next : each.getKey();
        }
        return verdicts;
    }

    /** The one that made the rows of a version, or else the one that brought it here from another path. */
    private int generation(Version version, NavigableMap<Integer, Verdict.Entry> entries) {
        FileRef made = version.stored().file();
        return made.fileId().equals(version.path())
                ? made.generation()
                : entries.entrySet().stream()
                        .filter(each -> each.getValue().outcome() == Place.Outcome.READ
                                && each.getValue()
                                        .sha256()
                                        .equals(version.stored().sha256()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(place.file().generation());
    }

    private Verdict ofVersion(Kept kept, Verdict.Entry entry, Role role, NavigableMap<Integer, Verdict.Entry> entries) {
        Optional<Integer> edit = versions.stream()
                .map(Kept::version)
                .filter(other -> other.id().equals(kept.version().decision().successor()))
                .map(other -> generation(other, entries))
                .findFirst();
        return new Verdict(
                kept.status(),
                role,
                entry,
                Optional.of(kept),
                kept.successor().filter(any -> edit.isEmpty() && kept.status() == FileStatus.REPLACED),
                edit.orElse(0),
                place.gone() && kept.rows() > 0);
    }

    private Verdict ofPlace(Verdict.Entry entry) {
        boolean namesOther = Set.of(FileStatus.COPY, FileStatus.COPY_OF_WITHDRAWN, FileStatus.RENAMED)
                .contains(status);
        return new Verdict(status, Role.CURRENT, entry, Optional.empty(), held.filter(any -> namesOther), 0, false);
    }

    /** The ledger ends a file in the same way for an undo, so the version of these bytes decides if there is one. */
    private boolean isWithdrawn(Verdict.Entry entry, boolean hasLaterEnd) {
        return versions.stream()
                .filter(kept -> kept.version().stored().sha256().equals(entry.sha256()))
                .findFirst()
                .map(kept -> kept.status() == FileStatus.WITHDRAWN)
                .orElse(hasLaterEnd);
    }

    /** The state knows nothing of a generation that is neither the newest one nor has a version's rows. */
    private Verdict ofPast(Verdict.Entry entry, int next, boolean isWithdrawn) {
        Optional<Other> renamed = Optional.ofNullable(moved.get(entry.sha256()));
        boolean isRecord = entry.outcome() == Place.Outcome.ASKS
                || entry.status() == LedgerEntry.Status.DUPLICATE
                || entry.status() == LedgerEntry.Status.WITHDRAWN
                || (entry.status() == LedgerEntry.Status.FAILED && entry.unit().equals(place.unit()));
        FileStatus past = switch (entry.outcome()) {
            case READ, ASKS, WITHDRAWN -> renamed.isPresent() ? FileStatus.RENAMED : FileStatus.REPLACED;
            case FAILED -> FileStatus.FAILED;
            case CORRECTION -> FileStatus.CORRECTION;
        };
        return past == FileStatus.RENAMED && !isRecord
                ? new Verdict(past, Role.EARLIER, entry, Optional.empty(), renamed, 0, false)
                : new Verdict(
                        isWithdrawn ? FileStatus.WITHDRAWN : past,
                        isRecord ? Role.RECORD : Role.EARLIER,
                        entry,
                        Optional.empty(),
                        Optional.empty(),
                        next,
                        false);
    }
}
