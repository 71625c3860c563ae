package io.landfall.job.control.janitor;

import io.landfall.contract.answer.Replacing;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.job.control.files.Withdrawal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What goes when the time of a withdrawal is over.
 *
 * @param versions those that are still withdrawn, or whose erasure has begun
 * @param paths the withdrawn path, and all that these versions had
 * @param needed the contents at these paths that other versions need
 * @param isBack whether it had versions, and none of them goes
 */
record Erasure(FileRef file, List<Version> versions, Set<String> paths, Set<Replacing.Content> needed, boolean isBack) {

    /** A version that was withdrawn again waits for the recent withdrawal. */
    static Erasure of(DatasetState state, Withdrawal withdrawal, List<Withdrawal> recent) {
        List<Version> covered =
                state.versions().stream().filter(withdrawal::covers).toList();
        List<Version> going = covered.stream()
                .filter(version -> version.status() == Decision.Status.ERASED
                        || (version.status() == Decision.Status.WITHDRAWN
                                && recent.stream().noneMatch(later -> later.covers(version))))
                .toList();
        Set<String> ids = going.stream().map(Version::id).collect(Collectors.toSet());
        Set<String> paths = new TreeSet<>(Set.of(withdrawal.file().fileId()));
        going.forEach(version -> pathsOf(state, version).forEach(paths::add));
        Set<Replacing.Content> needed = state.versions().stream()
                .filter(version -> version.status() != Decision.Status.ERASED && !ids.contains(version.id()))
                .flatMap(version -> pathsOf(state, version)
                        .filter(paths::contains)
                        .map(path ->
                                new Replacing.Content(path, version.stored().sha256())))
                .collect(Collectors.toSet());
        return new Erasure(withdrawal.file(), going, paths, needed, going.isEmpty() && !covered.isEmpty());
    }

    private static Stream<String> pathsOf(DatasetState state, Version version) {
        return Stream.concat(
                Stream.of(
                        version.id().substring(0, version.id().indexOf('-')),
                        version.path(),
                        version.stored().file().fileId()),
                state.placesOf(version.id()).stream().map(place -> place.file().fileId()));
    }

    /** Those to erase of all entries of its paths. Generations that share a raw copy go together or stay together. */
    List<LedgerEntry> among(List<LedgerEntry> entries) {
        Set<String> hashes =
                versions.stream().map(version -> version.stored().sha256()).collect(Collectors.toSet());
        Predicate<LedgerEntry> goes = entry -> !needed.contains(Replacing.Content.of(entry))
                && (hashes.contains(entry.sha256())
                        || (!isBack
                                && entry.file().fileId().equals(file.fileId())
                                && entry.file().generation() < file.generation()));
        Set<RawCopy> inUse = entries.stream()
                .filter(goes.negate())
                .flatMap(entry -> entry.raw().stream())
                .collect(Collectors.toSet());
        return entries.stream()
                .filter(goes)
                .filter(entry -> entry.raw().filter(inUse::contains).isEmpty())
                // The entry of a withdrawal has nothing but its reason, which stays.
                .filter(entry -> entry.status() != LedgerEntry.Status.WITHDRAWN
                        || entry.raw().isPresent())
                .toList();
    }
}
