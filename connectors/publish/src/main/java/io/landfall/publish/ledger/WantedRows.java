package io.landfall.publish.ledger;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.upgrade.LedgerKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a target must hold of a dataset's state.
 *
 * @param since the target wants no rows that were sealed before this time
 * @param byLedgerKeys see {@link LedgerKeys}
 */
record WantedRows(Target.Dataset dataset, DatasetState state, Instant since, Map<String, RowSet> byLedgerKeys) {
    /**
     * How a target differs from the state.
     *
     * @param removed keys
     * @param written versions that are new there, or differ
     * @param withdrawn files without rows, which it may list already
     */
    record Difference(Set<String> removed, List<PublishedVersion> written, List<Place> withdrawn) {}

    Difference compare(Map<String, Target.Held> held) {
        return difference(held, held.keySet(), state.versions().stream(), state.places().stream());
    }

    /** Compares only what some changes touch. The target must have been equal to the state before them. */
    Difference compare(Map<String, Target.Held> held, List<Change> changes) {
        Set<String> ids = new LinkedHashSet<>();
        Set<String> paths = new HashSet<>();
        Set<String> keys = new HashSet<>();
        for (Change change : changes) {
            change.versions().forEach(version -> ids.add(version.id()));
            change.rows().forEach(rows -> ids.add(rows.version()));
            change.places().forEach(place -> paths.add(place.file().fileId()));
            keys.addAll(acceptedKeys(change.before()));
        }
        List<Version> touched =
                ids.stream().flatMap(id -> state.version(id).stream()).toList();
        keys.addAll(acceptedKeys(touched));
        touched.forEach(version -> paths.add(version.path()));
        return difference(held, keys, touched.stream(), paths.stream().flatMap(path -> state.place(path).stream()));
    }

    private static List<String> acceptedKeys(List<Version> versions) {
        return versions.stream()
                .filter(version -> version.status() == Decision.Status.ACCEPTED)
                .map(version -> version.stored().file().key())
                .toList();
    }

    private Difference difference(
            Map<String, Target.Held> held, Set<String> keys, Stream<Version> versions, Stream<Place> places) {
        Set<String> removed = keys.stream().filter(held::containsKey).collect(Collectors.toCollection(HashSet::new));
        List<PublishedVersion> written = new ArrayList<>();
        versions.filter(this::isWanted).map(this::published).forEachOrdered(version -> {
            removed.remove(version.key());
            if (!new Target.Held(version.stamp(), true).equals(held.get(version.key()))) {
                written.add(version);
            }
        });
        return new Difference(removed, written, places.filter(this::isWithdrawn).toList());
    }

    private boolean isWanted(Version version) {
        boolean showsEndedRows = dataset.rules().sameKey().isPresent();
        return (showsEndedRows ? version.status() == Decision.Status.ACCEPTED : state.counts(version))
                && !version.stored().sealedAt().isBefore(since);
    }

    private PublishedVersion published(Version version) {
        return PublishedVersion.of(
                dataset,
                version,
                byLedgerKeys.getOrDefault(version.stored().file().key(), state.ended(version.id())));
    }

    private boolean isWithdrawn(Place place) {
        FileStatus status = state.status(place);
        List<Version> own = state.versionsAt(place.file().fileId());
        return (place.outcome() == Place.Outcome.WITHDRAWN
                        || status == FileStatus.WITHDRAWN
                        || (status == FileStatus.REPLACED
                                && !own.isEmpty()
                                && !place.file().wasCollected()))
                && own.stream().noneMatch(this::isWanted);
    }
}
