package io.landfall.history.file;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.history.decision.WaitingCorrections;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds the version and the ledger entry that a person means by a file. The job and the worker read the state in different ways. */
public interface FileLookup {
    /** Reads from the newest state of a dataset, which must not be kept. */
    <T> T read(String dataset, Function<DatasetState, T> reader) throws IOException;

    Optional<LedgerEntry> find(FileRef file) throws IOException;

    /** The entry of a generation that the state names. */
    LedgerEntry entry(FileRef file) throws IOException;

    /** The entry of a generation that a person names. */
    default Optional<LedgerEntry> entry(String dataset, String path, long generation) throws IOException {
        return generation < 1 ? Optional.empty() : find(new FileRef(dataset, path, Math.toIntExact(generation), ""));
    }

    default Optional<KnownFile> of(String dataset, String path) throws IOException {
        return read(dataset, state -> state.place(path).map(place -> KnownFile.of(state, place)));
    }

    /** The file at a path, or all files in the order of their arrival. */
    default List<KnownFile> all(String dataset, Optional<String> path) throws IOException {
        return path.isPresent()
                ? of(dataset, path.get()).stream().toList()
                : read(
                        dataset,
                        state -> state.places().stream()
                                .map(place -> KnownFile.of(state, place))
                                .toList());
    }

    /** The version that a generation brought, processed again or saw again, wherever it is now. */
    default Optional<Version> versionOf(LedgerEntry entry) throws IOException {
        String path = entry.file().fileId();
        String key = entry.file().key();
        return read(
                entry.file().dataset(),
                state -> state.versionsWith(entry.sha256()).stream()
                        .filter(version -> version.path().equals(path)
                                || version.id().startsWith(path)
                                || version.stored().file().fileId().equals(path)
                                || state.place(path)
                                        .filter(place ->
                                                place.gone() && place.version().equals(version.id()))
                                        .isPresent())
                        .max(Comparator.comparing(
                                        (Version version) -> version.id().equals(key)
                                                || version.stored().file().key().equals(key))
                                .thenComparing(version -> version.status() == Decision.Status.ACCEPTED)));
    }

    /** The accepted version of a generation, or else the current one of the path if that has the same sender. */
    default Optional<Version> accepted(String dataset, String path, Optional<Long> generation) throws IOException {
        Optional<LedgerEntry> seen = entry(dataset, path, generation.orElse(0L));
        Optional<Version> named = seen.isEmpty() ? Optional.empty() : versionOf(seen.get());
        if (named.filter(version -> version.status() == Decision.Status.ACCEPTED)
                .isPresent()) {
            return named;
        }
        return of(dataset, path)
                .flatMap(KnownFile::current)
                .filter(current -> named.isEmpty() || named.get().sender().equals(current.sender()));
    }

    /** The entry whose rejected rows can be corrected: the newest if it failed for their number, or else that of an accepted version. */
    default Optional<LedgerEntry> correctable(String dataset, String path, Optional<Long> generation)
            throws IOException {
        Optional<Version> version = accepted(dataset, path, generation);
        Optional<KnownFile> unread = of(dataset, path).filter(KnownFile::isUnread);
        if (unread.isPresent()) {
            LedgerEntry newest = entry(unread.get().place().file());
            if (newest.failure()
                            .filter(failure -> failure.reason().equals("too-many-rejected"))
                            .isPresent()
                    && (generation.isEmpty() || version.isEmpty() || hasSameRecords(path, generation.get(), newest))) {
                return Optional.of(newest);
            }
        }
        if (version.isEmpty()) {
            return Optional.empty();
        }
        // Corrections that wait add up, and are accepted together.
        Version accepted = version.get();
        Version corrected =
                read(dataset, state -> WaitingCorrections.latest(accepted, state.versionsAt(accepted.path())));
        return Optional.of(entry(corrected.stored().file()));
    }

    /** Whether a generation has the records of an entry, under the same numbers. */
    default boolean hasSameRecords(String path, long generation, LedgerEntry entry) throws IOException {
        String dataset = entry.file().dataset();
        Optional<LedgerEntry> seen = entry(dataset, path, generation);
        Optional<String> repeated = seen.flatMap(LedgerEntry::duplicateOf);
        return (repeated.isPresent() ? find(new UnitRef(dataset, repeated.get()).file()) : seen)
                .filter(other -> other.sha256().equals(entry.sha256())
                        && other.layout().equals(entry.layout())
                        && other.rows().read() == entry.rows().read())
                .isPresent();
    }
}
