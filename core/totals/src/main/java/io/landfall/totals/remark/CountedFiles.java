package io.landfall.totals.remark;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * An immutable copy of what totals need of a dataset's state.
 *
 * @param change the number of that state
 * @param asking the files that wait for an answer before their rows are read
 */
public record CountedFiles(
        long change, List<Version> counting, List<Version> amber, List<Version> waiting, List<FileRef> asking) {

    public static CountedFiles of(DatasetState state) {
        return of(state, state.versions(), state.places());
    }

    /** Of some versions and paths. */
    public static CountedFiles of(DatasetState state, Collection<Version> versions, Collection<Place> places) {
        return new CountedFiles(
                state.number(),
                versions.stream().filter(state::counts).toList(),
                versions.stream()
                        .filter(version -> state.status(version) == FileStatus.AMBER)
                        .toList(),
                versions.stream()
                        .filter(version -> state.status(version) == FileStatus.WAITS)
                        .toList(),
                places.stream()
                        .filter(place -> place.outcome() == Place.Outcome.ASKS)
                        .map(Place::file)
                        .toList());
    }

    /** Of those that are wanted. */
    public CountedFiles only(Predicate<Version> versions, Predicate<FileRef> files) {
        return new CountedFiles(
                change,
                counting.stream().filter(versions).toList(),
                amber.stream().filter(versions).toList(),
                waiting.stream().filter(versions).toList(),
                asking.stream().filter(files).toList());
    }
}
