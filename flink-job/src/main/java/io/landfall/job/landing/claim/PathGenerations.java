package io.landfall.job.landing.claim;

import io.landfall.contract.layout.FileRef;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.landing.Claim;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a settled file is one of the generations of its path. Size and time alone can't: an earlier version that is put
 * back has those of its old generation. It differs from a replayed notice in that it settled after all that the path has had.
 */
final class PathGenerations {
    private final SettledFile settled;
    private final List<Generation> all = new ArrayList<>();

    /** A generation has a claim here if it has the size, time and companions of the settled file. */
    private record Generation(String name, Instant arrivedAt, Optional<Claim> claim) {}

    PathGenerations(SettledFile settled) {
        this.settled = settled;
    }

    /** Adds the next generation. One that a command made has the time of arrival of an earlier one. */
    void add(FileRef file, Instant arrivedAt, Optional<Claim> claim) {
        all.add(new Generation(file.name(), arrivedAt, claim));
    }

    /** The claim of the generation that the file is; empty if it needs a new one. */
    Optional<Claim> known() {
        Optional<Generation> same = all.stream()
                .filter(generation -> generation.claim().isPresent())
                .reduce((one, next) -> next.arrivedAt().isAfter(one.arrivedAt())
                                && !next.arrivedAt().isAfter(settled.settledAt())
                        ? next
                        : one);
        return same.filter(generation -> !isPutBack(generation)).flatMap(Generation::claim);
    }

    /** Two spellings of a name may both be in the folder, and must not take turns. */
    private boolean isPutBack(Generation same) {
        return all.stream().allMatch(other -> other.arrivedAt().isBefore(settled.settledAt()))
                && all.stream()
                        .anyMatch(other -> other.arrivedAt().isAfter(same.arrivedAt())
                                && other.name().equals(settled.name()));
    }
}
