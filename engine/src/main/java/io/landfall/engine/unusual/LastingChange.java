package io.landfall.engine.unusual;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out whether what is unusual about a file is news, by its neighbours that are not usual either. */
final class LastingChange {
    /** With so many others, the difference is a habit: Sundays, holidays, a second kind of file. */
    private static final int MIN_RECURRING = 2;

    private final Baseline baseline;
    private final List<Profile> before;
    private final List<Profile> after;

    LastingChange(Profile file, Baseline baseline) {
        this.baseline = baseline;
        this.before = baseline.before(file).stream()
                .filter(other -> !other.isAtPathOf(file))
                .toList();
        this.after = baseline.after(file).stream()
                .filter(other -> !other.isAtPathOf(file))
                .toList();
    }

    /** The file next to it that counts, and is amber for the same difference. */
    Optional<Profile> noticedAt(Finding finding) {
        return Stream.concat(doubtedRun(before).limit(1), doubtedRun(after).limit(1))
                .filter(other -> other.question().isEmpty() && finding.isReasonOf(other))
                .map(Doubted::profile)
                .findFirst();
    }

    /** How many of the unit's next files have the same difference, without a break. */
    int lastsFor(Finding finding) {
        return (int) after.stream()
                .takeWhile(baseline::isExpected)
                .takeWhile(finding.isSharedBy())
                .count();
    }

    boolean recurs(Finding finding) {
        return Stream.concat(before.stream(), after.stream().skip(lastsFor(finding)))
                        .filter(other -> !baseline.isUsual(other))
                        .filter(finding.isSharedBy())
                        .count()
                >= MIN_RECURRING;
    }

    /** The question of a waiting neighbour that is about all these differences, with no usual file between the two. */
    Optional<String> questionAbout(List<Finding> findings) {
        return Stream.concat(doubtedRun(before), doubtedRun(after))
                .filter(other -> other.question().isPresent())
                .filter(other -> findings.stream().allMatch(finding -> finding.isReasonOf(other)))
                .min(Comparator.comparingInt(other -> other.kinds().size()))
                .flatMap(Doubted::question);
    }

    private Stream<Doubted> doubtedRun(List<Profile> side) {
        return side.stream()
                .map(baseline::doubtOf)
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream);
    }
}
