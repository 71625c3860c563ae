package io.landfall.report.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.history.Adoption;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.totals.remark.CountedFiles;
import io.landfall.totals.verdict.UsualLength;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The files of a dataset as of one change.
 *
 * @param all those with rows by their names, and then the others
 * @param displaced versions that were delivered, and of which later ones have left no row
 * @param comparesKeys whether the contract's {@code sameKey} is still to be applied, since no history says which rows have ended
 * @param usualLength of all runs of a recording, also if only one is read
 * @param underway the names of the runs that have arrived, and are not in that change yet
 */
public record DatasetFiles(
        List<SourceFile> all,
        List<Version> displaced,
        CountedFiles counted,
        OlderContracts contracts,
        boolean comparesKeys,
        UsualLength usualLength,
        List<String> underway) {

    /** Of made-up entries, which all count. */
    public static DatasetFiles of(DatasetContract contract, List<LedgerEntry> sealed) {
        return of(contract, sealed, new OlderContracts());
    }

    static DatasetFiles of(DatasetContract contract, List<LedgerEntry> sealed, OlderContracts contracts) {
        DatasetState state = new DatasetState();
        Adoption.fold(
                state,
                sealed,
                Instant.EPOCH,
                entry -> Version.Facts.ofSender(entry.sender().orElse("")));
        Map<String, LedgerEntry> entries =
                sealed.stream().collect(Collectors.toMap(entry -> entry.file().key(), Function.identity()));
        return new DatasetFiles(
                withRows(contract, state, state.counting(), entries),
                List.of(),
                CountedFiles.of(state),
                contracts,
                true,
                UsualLength.UNKNOWN,
                List.of());
    }

    /** Takes the entries by the ids of their versions. */
    static List<SourceFile> withRows(
            DatasetContract contract, DatasetState state, List<Version> versions, Map<String, LedgerEntry> entries) {
        TotalRules rules = TotalRules.of(contract);
        Set<String> sharedIds =
                shared(versions, version -> version.stored().file().fileId());
        Set<String> sharedNames = shared(versions, Version::name);
        List<SourceFile> files = new ArrayList<>();
        for (Version version : versions) {
            FileRef file = version.stored().file();
            files.add(new SourceFile(
                    sharedIds.contains(file.fileId()) ? file.key() : file.fileId(),
                    sharedNames.contains(version.name())
                            ? version.name() + " (" + rules.day(version) + ")"
                            : version.name(),
                    contract.senders().nameOf(version.sender()),
                    state.status(version),
                    Objects.requireNonNull(entries.get(version.id())),
                    Optional.of(version),
                    state.ended(version.id())));
        }
        return files.stream()
                .sorted(Comparator.comparing(SourceFile::label).thenComparing(SourceFile::id))
                .toList();
    }

    private static Set<String> shared(List<Version> versions, Function<Version, String> key) {
        Set<String> seen = new HashSet<>();
        return versions.stream().map(key).filter(one -> !seen.add(one)).collect(Collectors.toSet());
    }

    /** Those whose rows are read. */
    public List<SourceFile> withRows() {
        return all.stream().filter(SourceFile::hasRows).toList();
    }
}
