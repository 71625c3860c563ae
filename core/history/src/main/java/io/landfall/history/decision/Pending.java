package io.landfall.history.decision;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A state with changes that are not committed. A fork tries something, and is merged or dropped. */
final class Pending {
    private final DatasetState state;
    private final @Nullable Pending parent;
    private final List<CalendarPeriod> closed;
    private final Map<String, Version> versions = new LinkedHashMap<>();
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final Map<String, RowSet> ended = new LinkedHashMap<>();
    private final Map<String, RowSet> lost = new HashMap<>();
    private final Set<String> linked = new HashSet<>();
    private final List<Version> corrected = new ArrayList<>();

    /** Ids of versions by path and by hash, and paths by the id of a version. The three kinds of keys can't be equal. */
    private final Map<String, Set<String>> index = new HashMap<>();

    Pending(DatasetState state) {
        this(state, null, List.of());
    }

    private Pending(DatasetState state, @Nullable Pending parent, List<CalendarPeriod> closed) {
        this.closed = closed;
        this.state = state;
        this.parent = parent;
    }

    Pending fork() {
        return fork(closed);
    }

    /** A fork in which these periods are closed. */
    Pending fork(List<CalendarPeriod> periods) {
        return new Pending(state, this, periods);
    }

    List<CalendarPeriod> closed() {
        return closed;
    }

    /** Takes over what a fork has changed. */
    void merge(Pending fork) {
        fork.versions.values().forEach(this::put);
        fork.places.values().forEach(this::put);
        ended.putAll(fork.ended);
        lost.putAll(fork.lost);
    }

    void put(Version version) {
        versions.put(version.id(), version);
        if (!version.stored().corrections().isEmpty()) {
            corrected.add(version);
        }
        enter(version.path(), version.id());
        version.decision().links().forEach(link -> linked.add(link.line()));
        enter(version.stored().sha256(), version.id());
    }

    void put(Place place) {
        places.put(place.file().fileId(), place);
        enter(place.version(), place.file().fileId());
    }

    private void enter(String key, String value) {
        index.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(value);
    }

    private Set<String> entered(String key, Set<String> found) {
        if (parent != null) {
            parent.entered(key, found);
        }
        found.addAll(index.getOrDefault(key, Set.of()));
        return found;
    }

    void end(Version version, RowSet rows) {
        RowSet normal = !rows.isEmpty() && rows.size() >= version.stored().rows() ? RowSet.ALL : rows;
        if (!normal.equals(ended(version.id()))) {
            ended.put(version.id(), normal);
        }
    }

    void lose(String id, RowSet rows) {
        lost.put(id, lost(id).plus(rows));
        ended.put(id, ended(id));
    }

    Optional<Version> find(String id) {
        Version own = versions.get(id);
        if (own != null) {
            return Optional.of(own);
        }
        return parent == null ? state.version(id) : parent.find(id);
    }

    Version get(String id) {
        return find(id).orElseThrow();
    }

    Optional<Version> accepted(String id) {
        return find(id).filter(version -> version.status() == Decision.Status.ACCEPTED);
    }

    Optional<Place> place(String path) {
        return Optional.ofNullable(places.get(path)).or(() -> parent == null ? state.place(path) : parent.place(path));
    }

    RowSet ended(String id) {
        return ended.getOrDefault(id, parent == null ? state.ended(id) : parent.ended(id));
    }

    RowSet lost(String id) {
        return lost.getOrDefault(id, parent == null ? state.lost(id) : parent.lost(id));
    }

    boolean mayBeLinked(String line) {
        return linked.contains(line) || (parent == null ? state.mayBeLinked(line) : parent.mayBeLinked(line));
    }

    boolean counts(Version version) {
        return version.status() == Decision.Status.ACCEPTED
                && !ended(version.id()).equals(RowSet.ALL);
    }

    RowSet counting(String id) {
        return accepted(id).isPresent() ? RowSet.ALL.minus(ended(id)) : RowSet.NONE;
    }

    List<Version> at(String path) {
        return lookUp(state.versionsAt(path), path, Version::path);
    }

    List<Version> withBytes(String sha256) {
        return lookUp(
                state.versionsWith(sha256), sha256, version -> version.stored().sha256());
    }

    /** Those that had expired before this change. */
    List<Version> expiredWithBytes(String sha256) {
        return state.expiredWith(sha256);
    }

    private List<Version> lookUp(List<Version> committed, String key, Function<Version, String> keyOf) {
        if (parent == null && versions.isEmpty()) {
            return committed;
        }
        Set<String> ids = new LinkedHashSet<>();
        committed.forEach(version -> ids.add(version.id()));
        List<Version> found = new ArrayList<>();
        entered(key, ids)
                .forEach(id -> find(id).filter(version -> keyOf.apply(version).equals(key))
                        .ifPresent(found::add));
        return found;
    }

    /** Another path that is in the folder and holds a version. */
    Optional<Place> copyOf(Version version) {
        Set<String> paths = new TreeSet<>();
        state.placesOf(version.id()).forEach(place -> paths.add(place.file().fileId()));
        return entered(version.id(), paths).stream()
                .filter(path -> !path.equals(version.path()))
                .flatMap(path -> place(path).stream())
                .filter(place ->
                        place.version().equals(version.id()) && !place.gone() && place.outcome() == Place.Outcome.READ)
                .findFirst();
    }

    /** Whether a path holds the bytes of a version. Files that Landfall has removed itself do so until their name is used again. */
    boolean isInFolder(Version version) {
        return version.stored().file().wasCollected()
                || copyOf(version).isPresent()
                || place(version.path())
                        .filter(place -> !place.gone() && holds(place, version))
                        .isPresent();
    }

    /** Whether a version has left the folder with its file, and not because that was overwritten. */
    boolean isDeleted(Version version) {
        return !isInFolder(version)
                && place(version.path()).filter(place -> holds(place, version)).isPresent();
    }

    private boolean holds(Place place, Version version) {
        return find(place.version())
                .filter(held -> held.id().equals(version.id()) || held.rereads(version))
                .isPresent();
    }

    /** False if no version with corrections is wanted. It does not scan the others. */
    boolean mayHaveCorrected(Predicate<Version> wanted) {
        return corrected.stream().anyMatch(wanted)
                || (parent == null ? state.corrected().stream().anyMatch(wanted) : parent.mayHaveCorrected(wanted));
    }

    List<Version> all(Predicate<Version> wanted) {
        Stream<Version> older = parent == null ? state.versions().stream().filter(wanted) : parent.all(wanted).stream();
        return Stream.concat(
                        older.filter(version -> !versions.containsKey(version.id())),
                        versions.values().stream().filter(wanted))
                .toList();
    }

    /** The ids of the versions that this fork has changed, or whose rows it has. */
    Set<String> touched() {
        Set<String> ids = new LinkedHashSet<>(versions.keySet());
        ids.addAll(ended.keySet());
        return ids;
    }

    Collection<Place> touchedPlaces() {
        return places.values();
    }
}
