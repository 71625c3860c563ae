package io.landfall.contract.internal.history;

import io.landfall.contract.layout.FileRef;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fold of a dataset's changes: which rows count, and the state of each file. Not safe for several threads. */
public final class DatasetState {
    private final Map<String, Version> versions = new LinkedHashMap<>();
    private final Map<String, Place> places = new LinkedHashMap<>();
    /** By their hashes. At most one for each path: an expired version is known only while a path holds it. */
    private final Map<String, List<Version>> expired = new LinkedHashMap<>();

    private final Map<String, String> expiredHashes = new HashMap<>();
    private final Map<String, RowSet> ended = new HashMap<>();
    private final Map<String, RowSet> lost = new HashMap<>();
    private final Map<String, List<String>> byPath = new HashMap<>();
    private final Map<String, List<String>> byContent = new HashMap<>();
    private final Map<String, List<String>> pathsByVersion = new HashMap<>();
    private final Set<String> doubted = new LinkedHashSet<>();
    private final Set<String> linked = new HashSet<>();
    private final Set<String> corrected = new HashSet<>();
    private final Map<String, ClosedPeriod> closed = new TreeMap<>();
    private final Map<Long, HeldChange> heldChanges = new TreeMap<>();
    private long number;
    private String contract = "";

    /** The number of the last change in it; 0 if there is none, or if it was made from the ledger alone. */
    public long number() {
        return number;
    }

    /** SHA-256 of the contract of the last change; empty if there is none. */
    public String contract() {
        return contract;
    }

    /** Folds in the next change. */
    public void apply(Change change) {
        for (Change.Rows rows : change.rows()) {
            keep(ended, rows.version(), ended(rows.version()).plus(rows.ended()).minus(rows.revived()));
            keep(lost, rows.version(), lost(rows.version()).plus(rows.lost()));
        }
        if (change.cause().kind() == Change.Kind.EXPIRY) {
            // Not as soon as a file is gone, since it may be on its way to another name.
            expired().stream()
                    .map(Version::id)
                    .filter(id -> placesOf(id).stream().allMatch(Place::gone))
                    .forEach(this::forgetExpired);
        }
        change.places().forEach(this::put);
        change.versions().forEach(this::put);
        change.closing().ifPresent(closing -> {
            closing.reopened().forEach(period -> closed.remove(period.id()));
            closing.closed().forEach(each -> closed.put(each.period().id(), each));
            closing.settled().forEach(heldChanges::remove);
            closing.held().forEach(each -> heldChanges.put(each.number(), each));
        });
        number = change.number();
        contract = change.contract();
    }

    private static void keep(Map<String, RowSet> sets, String id, RowSet rows) {
        if (rows.isEmpty()) {
            sets.remove(id);
        } else {
            sets.put(id, rows);
        }
    }

    private void put(Place place) {
        String path = place.file().fileId();
        Place old = places.put(path, place);
        if (old != null) {
            unlist(pathsByVersion, old.version(), path);
        }
        if (!place.version().isEmpty()) {
            list(pathsByVersion, place.version(), path);
        }
        if (old != null && !pathsByVersion.containsKey(old.version())) {
            forgetExpired(old.version());
        }
    }

    private void put(Version version) {
        String id = version.id();
        Version old = versions.put(id, version);
        forgetExpired(id);
        if (old != null) {
            unlist(byPath, old.path(), id);
            unlist(byContent, old.stored().sha256(), id);
            doubted.remove(id);
            corrected.remove(id);
        }
        if (version.status() == Decision.Status.EXPIRED) {
            forget(version);
            return;
        }
        list(byPath, version.path(), id);
        if (!version.stored().corrections().isEmpty()) {
            corrected.add(id);
        }
        version.decision().links().forEach(link -> linked.add(link.line()));
        list(byContent, version.stored().sha256(), id);
        if (version.decision().doubt().isPresent()) {
            doubted.add(id);
        }
    }

    private void forget(Version version) {
        versions.remove(version.id());
        ended.remove(version.id());
        lost.remove(version.id());
        if (version.stored().file().wasCollected()) {
            placesOf(version.id()).forEach(place -> places.remove(place.file().fileId()));
            pathsByVersion.remove(version.id());
        } else if (pathsByVersion.containsKey(version.id())) {
            expiredHashes.put(version.id(), version.stored().sha256());
            list(expired, version.stored().sha256(), version);
        }
    }

    private void forgetExpired(String id) {
        String hash = expiredHashes.remove(id);
        if (hash != null) {
            expiredWith(hash).stream()
                    .filter(version -> version.id().equals(id))
                    .forEach(version -> unlist(expired, hash, version));
        }
    }

    private static <T> void list(Map<String, List<T>> index, String key, T id) {
        index.merge(
                key,
                List.of(id),
                (known, more) -> Stream.concat(known.stream(), more.stream()).toList());
    }

    private static <T> void unlist(Map<String, List<T>> index, String key, T id) {
        List<T> rest = index.getOrDefault(key, List.of()).stream()
                .filter(other -> !other.equals(id))
                .toList();
        if (rest.isEmpty()) {
            index.remove(key);
        } else {
            index.put(key, rest);
        }
    }

    public Optional<Version> version(String id) {
        return Optional.ofNullable(versions.get(id));
    }

    /** All versions, in the order of their arrival. */
    public Collection<Version> versions() {
        return Collections.unmodifiableCollection(versions.values());
    }

    /** The versions that were last seen at the path with this file id. */
    public List<Version> versionsAt(String path) {
        return all(byPath.getOrDefault(path, List.of()));
    }

    public List<Version> versionsWith(String sha256) {
        return all(byContent.getOrDefault(sha256, List.of()));
    }

    /** The versions whose rows have expired while their files may still be in the folder. They are not among its {@link #versions}. */
    public List<Version> expired() {
        return expired.values().stream().flatMap(List::stream).toList();
    }

    /** Those of the {@link #expired} versions that have these bytes. */
    public List<Version> expiredWith(String sha256) {
        return expired.getOrDefault(sha256, List.of());
    }

    /** The versions that wait or are amber with a doubt. */
    public List<Version> doubted() {
        return all(doubted);
    }

    /** The versions that have corrections, in no order. */
    public List<Version> corrected() {
        return all(corrected);
    }

    /** The closed periods, in the order of their ids. One may be within another. */
    public List<ClosedPeriod> closed() {
        return List.copyOf(closed.values());
    }

    /** Whether some days are all within one closed period. */
    public boolean isClosed(LocalDate first, LocalDate last) {
        return closed.values().stream().anyMatch(each -> each.period().covers(first, last));
    }

    /** The changes that wait for the owner, the oldest first. */
    public List<HeldChange> held() {
        return List.copyOf(heldChanges.values());
    }

    public Optional<HeldChange> held(long change) {
        return Optional.ofNullable(heldChanges.get(change));
    }

    /** False if no version has an answer about this line. */
    public boolean mayBeLinked(String line) {
        return linked.contains(line);
    }

    private List<Version> all(Collection<String> ids) {
        return ids.isEmpty()
                ? List.of()
                : ids.stream().map(id -> version(id).orElseThrow()).toList();
    }

    public Optional<Place> place(String path) {
        return Optional.ofNullable(places.get(path));
    }

    /** Whether the path of a generation has come that far. */
    public boolean hasSeen(FileRef file) {
        return place(file.fileId())
                .filter(place -> place.file().generation() >= file.generation())
                .isPresent();
    }

    public Collection<Place> places() {
        return Collections.unmodifiableCollection(places.values());
    }

    /** The paths that held a version last: its own, its copies and its former names. */
    public List<Place> placesOf(String version) {
        return pathsByVersion.getOrDefault(version, List.of()).stream()
                .flatMap(path -> place(path).stream())
                .toList();
    }

    /** The rows of an accepted version that others displace: stored rows, or {@link RowSet#ALL} if none is left. */
    public RowSet ended(String version) {
        return ended.getOrDefault(version, RowSet.NONE);
    }

    /** Those of the ended rows that never count again. */
    public RowSet lost(String version) {
        return lost.getOrDefault(version, RowSet.NONE);
    }

    /** Whether it is accepted and not wholly displaced. */
    public boolean counts(Version version) {
        return version.status() == Decision.Status.ACCEPTED
                && !ended(version.id()).equals(RowSet.ALL);
    }

    /** The versions whose rows count, each without its {@link #ended} rows. */
    public List<Version> counting() {
        return versions.values().stream().filter(this::counts).toList();
    }

    /** How many rows of a version count. */
    public long rows(Version version) {
        return counts(version) ? version.stored().rows() - ended(version.id()).size() : 0;
    }

    public FileStatus status(Place place) {
        return switch (place.outcome()) {
            case ASKS -> FileStatus.WAITS;
            case FAILED -> FileStatus.FAILED;
            case CORRECTION -> FileStatus.CORRECTION;
            case WITHDRAWN -> FileStatus.WITHDRAWN;
            case READ ->
                place.version().isEmpty()
                        ? FileStatus.REPLACED
                        : version(place.version())
                                .map(held -> status(place, held))
                                .orElse(FileStatus.EXPIRED);
        };
    }

    private FileStatus status(Place place, Version held) {
        FileStatus own = status(held);
        if (held.path().equals(place.file().fileId())) {
            return own;
        }
        if (place.gone()) {
            return FileStatus.RENAMED;
        }
        if (own == FileStatus.WITHDRAWN) {
            return FileStatus.COPY_OF_WITHDRAWN;
        }
        return own == FileStatus.REPLACED || own == FileStatus.LEFT_OUT ? own : FileStatus.COPY;
    }

    public FileStatus status(Version version) {
        return switch (version.status()) {
            case ACCEPTED -> {
                if (version.decision().doubt().isPresent()
                        || (counts(version) && version.stored().unusual())) {
                    yield FileStatus.AMBER;
                }
                yield counts(version) ? FileStatus.COUNTS : FileStatus.REPLACED;
            }
            case WAITING -> FileStatus.WAITS;
            case LEFT_OUT -> FileStatus.LEFT_OUT;
            case EDITED, OVERWRITTEN, REPLACED -> FileStatus.REPLACED;
            case WITHDRAWN, ERASED -> FileStatus.WITHDRAWN;
            case EXPIRED -> FileStatus.EXPIRED;
        };
    }
}
