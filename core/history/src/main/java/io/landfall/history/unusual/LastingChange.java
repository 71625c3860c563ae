package io.landfall.history.unusual;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds out whether what is unusual about a file is news, by its neighbours that are not usual either. */
final class LastingChange {
    /** With so many others, the difference is a habit: Sundays, holidays, a second kind of file. */
    private static final int MIN_RECURRING = 2;

    /** Exports fail repeatedly, too. So short files that follow no calendar are a habit only with so many others. */
    private static final int MIN_RECURRING_IF_CUT = 4;

    private final Profile file;
    private final Baseline baseline;
    private final List<Profile> before;
    private final List<Profile> after;

    LastingChange(Profile file, Baseline baseline) {
        this.file = file;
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
        if (isBriefCut(finding)) {
            return Optional.empty();
        }
        return Stream.concat(doubtedRun(before).limit(1), doubtedRun(after).limit(1))
                .filter(other -> other.question().isEmpty() && finding.isReasonOf(other))
                .map(Doubted::profile)
                .findFirst();
    }

    /** Whether the unit's next files have the same difference, and it may stay. */
    boolean lasts(Finding finding) {
        return lastsFor(finding) > 0 && !isBriefCut(finding);
    }

    /** A few short files are no lasting change if whole ones stand on both sides. */
    private boolean isBriefCut(Finding finding) {
        long earlier = before.stream().takeWhile(finding.isSharedBy()).count();
        long later = after.stream().takeWhile(finding.isSharedBy()).count();
        return finding.mayBeCut()
                && earlier < before.size()
                && later < after.size()
                && earlier + later < MIN_RECURRING_IF_CUT;
    }

    /** How many of the unit's next files have the same difference, without a break. */
    private int lastsFor(Finding finding) {
        return (int) after.stream()
                .takeWhile(baseline::isExpected)
                .takeWhile(finding.isSharedBy())
                .count();
    }

    boolean recurs(Finding finding) {
        long others = Stream.concat(before.stream(), after.stream().skip(lastsFor(finding)))
                .filter(other -> !baseline.isUsual(other))
                .filter(finding.isSharedBy())
                .count();
        return others >= MIN_RECURRING
                && (!finding.mayBeCut() || others >= MIN_RECURRING_IF_CUT || followsCalendar(finding));
    }

    /** Whether the same month of another year has the difference too, and files between the two don't. Another unit would stay. */
    boolean isSeason(Finding finding) {
        LocalDate own = LocalDate.ofEpochDay(file.epochDay());
        return Stream.of(before, after)
                        .flatMap(side -> side.stream().dropWhile(finding.isSharedBy()))
                        .filter(finding.isSharedBy())
                        .map(other -> LocalDate.ofEpochDay(other.epochDay()))
                        .anyMatch(day -> day.getMonth() == own.getMonth() && day.getYear() != own.getYear())
                && isSharedOn(finding, day -> day.getMonth() == own.getMonth() && day.getYear() != own.getYear(), 1);
    }

    private boolean followsCalendar(Finding finding) {
        LocalDate own = LocalDate.ofEpochDay(file.epochDay());
        return isSharedOn(finding, day -> day.getDayOfWeek() == own.getDayOfWeek(), MIN_RECURRING)
                || isSharedOn(finding, day -> day.getMonth() == own.getMonth() && day.getYear() != own.getYear(), 1);
    }

    /** Whether most neighbours of some days have the difference, and at least so many. */
    private boolean isSharedOn(Finding finding, Predicate<LocalDate> days, int min) {
        List<Profile> files = Stream.concat(before.stream(), after.stream())
                .filter(other -> days.test(LocalDate.ofEpochDay(other.epochDay())))
                .toList();
        long sharing = files.stream().filter(finding.isSharedBy()).count();
        return sharing >= min && 2 * sharing > files.size();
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
