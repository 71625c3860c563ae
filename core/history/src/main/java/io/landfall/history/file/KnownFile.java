package io.landfall.history.file;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a dataset's state has of one path.
 *
 * @param versions those at the path, the one that it holds last
 * @param held what it held last; of a copy or a former name, that version is at another path
 */
public record KnownFile(Place place, FileStatus status, List<Version> versions, Optional<Version> held) {
    public KnownFile {
        versions = List.copyOf(versions);
    }

    public static KnownFile of(DatasetState state, Place place) {
        return new KnownFile(
                place,
                state.status(place),
                state.versionsAt(place.file().fileId()).stream()
                        .sorted(Comparator.comparing(
                                        (Version version) -> version.id().equals(place.version()))
                                .thenComparing(Version::modified))
                        .toList(),
                state.version(place.version()));
    }

    public String path() {
        return place.file().fileId();
    }

    /** Whether its newest generation failed or asks how to read it. A further generation would hide that. */
    public boolean isUnread() {
        return place.outcome().isUnread();
    }

    /** The versions that count, or would if no others displaced their rows. */
    public List<Version> accepted() {
        return with(Decision.Status.ACCEPTED);
    }

    /** The versions that are accepted or wait. */
    public List<Version> active() {
        return with(Decision.Status.ACCEPTED, Decision.Status.WAITING);
    }

    public List<Version> with(Decision.Status... wanted) {
        return versions.stream()
                .filter(version -> List.of(wanted).contains(version.status()))
                .toList();
    }

    /** The version that it holds, unless it is only a copy of that. */
    public Optional<Version> own() {
        return held.filter(version -> version.path().equals(path()) || status == FileStatus.RENAMED);
    }

    /** The accepted version that people mean by its name. */
    public Optional<Version> current() {
        return accepted().stream()
                .reduce((earlier, later) -> later)
                .or(() -> own().filter(version -> version.status() == Decision.Status.ACCEPTED));
    }
}
