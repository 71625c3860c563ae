package io.landfall.job.ledger.entry;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.FileOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A state as it will be after a change, with the entries that the change is about to write. */
public final class StateAfter {
    private final DatasetState state;
    private final Map<String, Version> versions = new HashMap<>();
    private final Map<String, Version> byGeneration = new HashMap<>();
    private final Map<String, List<Version>> byPath = new HashMap<>();
    private final Map<String, Place> places = new HashMap<>();
    private final Map<String, RowSet> ended = new HashMap<>();

    public StateAfter(DatasetState state, Change change) {
        change.rows()
                .forEach(rows -> ended.put(
                        rows.version(),
                        state.ended(rows.version()).plus(rows.ended()).minus(rows.revived())));
        this.state = state;
        for (Version version : change.versions()) {
            versions.put(version.id(), version);
            byGeneration.put(version.stored().file().key(), version);
            byPath.computeIfAbsent(version.path(), any -> new ArrayList<>(1)).add(version);
        }
        change.places().forEach(place -> places.put(place.file().fileId(), place));
    }

    public Optional<Version> version(String id) {
        return Optional.ofNullable(versions.get(id)).or(() -> state.version(id));
    }

    /** Whether other versions displace all its rows. */
    public boolean isDisplaced(String id) {
        return ended.getOrDefault(id, state.ended(id)).equals(RowSet.ALL);
    }

    public Optional<Place> place(String path) {
        return Optional.ofNullable(places.get(path)).or(() -> state.place(path));
    }

    /** The version that a path held last. */
    public Optional<Version> held(String path) {
        return place(path).flatMap(place -> version(place.version()));
    }

    public List<Version> at(String path) {
        return Stream.concat(
                        state.versionsAt(path).stream().filter(version -> !versions.containsKey(version.id())),
                        byPath.getOrDefault(path, List.of()).stream())
                .toList();
    }

    /** The version whose rows are those of an entry. */
    public Optional<Version> storedIn(FileOutcome entry) {
        String key = entry.file().key();
        return Optional.ofNullable(byGeneration.get(key))
                .or(() -> withBytes(entry)
                        .filter(version -> version.stored().file().key().equals(key))
                        .findFirst());
    }

    /** The same, or else the one that has been processed again since. */
    Optional<Version> of(FileOutcome entry) {
        String path = entry.file().fileId();
        return storedIn(entry)
                .or(() -> withBytes(entry)
                        .filter(version -> version.path().equals(path)
                                || version.id().startsWith(path)
                                || held(path).equals(Optional.of(version)))
                        .findFirst());
    }

    /** The expired version whose bytes an entry has brought again. */
    Optional<Version> expired(FileOutcome entry) {
        Optional<String> held = place(entry.file().fileId()).map(Place::version);
        return state.expiredWith(entry.sha256()).stream()
                .filter(version -> held.equals(Optional.of(version.id())))
                .findFirst();
    }

    private Stream<Version> withBytes(FileOutcome entry) {
        return state.versionsWith(entry.sha256()).stream().map(version -> versions.getOrDefault(version.id(), version));
    }

    /** The accepted version that has taken the place of one, or that one itself. */
    public Optional<Version> inPlaceOf(Version version) {
        Set<String> seen = new HashSet<>();
        Optional<Version> next = Optional.of(version);
        while (next.isPresent()
                && !isAccepted(next.get())
                && seen.add(next.get().id())) {
            next = version(next.get().decision().successor());
        }
        return next.filter(StateAfter::isAccepted);
    }

    public static boolean isAccepted(Version version) {
        return version.status() == Decision.Status.ACCEPTED;
    }
}
