package io.landfall.engine.history;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.engine.history.VersionRows.By;
import io.landfall.engine.history.VersionRows.Shared;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the rows of an accepted version that count in another as well, although neither the contract nor a person said so. */
final class Repetitions {
    /** So many files are enough to see that keys are numbers of lines. */
    private static final int PROBED_FILES = 4;

    /** 1.1 compared 16 rows of each file, so it did not ask about a file that is smaller than another by more than this factor. */
    private static final int MAX_RATIO = 16;

    private static final int DAYS_OF_MONTH = 28;

    private final Rules rules;
    private final VersionRows rows;
    private final UnpairedRows unpaired;

    Repetitions(Rules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
        this.unpaired = new UnpairedRows(rules, rows);
    }

    /**
     * The findings, one for each other version.
     *
     * @param isNews whether a mere resemblance to a version is worth a remark
     */
    List<Finding> find(Pending pending, Version version, Predicate<Version> isNews) throws IOException {
        if (!rules.asksAboutRepeats(version.stored().file())) {
            return List.of();
        }
        Function<String, Optional<Version>> others = id -> pending.accepted(id)
                .filter(other -> pending.counts(other)
                        || isUpdated(version, other)
                        || (!rules.hasSeries() && isNews.test(other)))
                .filter(other -> !id.equals(version.id())
                        && !rules.areTwoForms(version, other)
                        && (!rules.is(SeriesRules.Kind.SNAPSHOTS)
                                || rules.day(version).equals(rules.day(other))));
        List<Shared> byKey =
                byKey(pending, version, id -> others.apply(id).filter(other -> rules.shareKeys(version, other)));
        // For 1.1 a file counted even if others had displaced all its rows.
        boolean isOneFile = !rules.hasSeries()
                && withMostKeys(pending, version, byKey) == 1
                && withMostKeys(pending, version, rows.find(version, By.KEY, pending::accepted, PROBED_FILES)) <= 1;
        Map<String, Finding> found = new TreeMap<>();
        for (Shared shared : byKey) {
            Version other = pending.get(shared.other());
            boolean isOwn = version.sender().isEmpty() || version.sender().equals(other.sender());
            boolean resembles = isMost(isOneFile && isOwn ? shared.mine() : shared.equal(), version, other);
            judge(pending, version, shared, resembles && isNews.test(other))
                    .ifPresent(finding -> found.put(other.id(), finding));
        }
        if (rules.key().isEmpty() || rules.keyIsPerSender() || (!rules.hasSeries() && byKey.isEmpty())) {
            for (Shared shared : rows.find(version, By.VALUES, others, Integer.MAX_VALUE)) {
                Version other = pending.get(shared.other());
                boolean isMost = isMost(shared.mine(), version, other);
                if ((isMost || (shared.dated() && !Rules.areOfTwoSenders(version, other)))
                        && !isOtherPeriod(version, other, shared)) {
                    judge(pending, version, shared, isMost && isNews.test(other))
                            .ifPresent(finding -> found.putIfAbsent(other.id(), finding));
                }
            }
        }
        beyondUpdates(pending, version)
                .forEach(finding -> found.putIfAbsent(finding.other().id(), finding));
        return List.copyOf(found.values());
    }

    /** Months are often alike, so only a file with all rows of the other is suspect. A time of modification states no period. */
    private boolean isOtherPeriod(Version version, Version other, Shared shared) {
        return rules.areOfTwoDates(version, other)
                && version.facts().date().isPresent()
                && shared.equal().size()
                        < Math.min(version.stored().rows(), other.stored().rows());
    }

    private static boolean areEqual(Version version, Version other, Shared shared) {
        return shared.equal().size()
                == Math.max(version.stored().rows(), other.stored().rows());
    }

    /** Without a key, what an answer "update" did not concern: further rows with other figures, and rows without a pair. */
    private List<Finding> beyondUpdates(Pending pending, Version version) throws IOException {
        if (!rules.key().isEmpty()
                || (version.decision().links().isEmpty()
                        && !pending.mayBeLinked(version.decision().line()))) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        for (Version other : pending.all(each -> each.status() == Status.ACCEPTED && isUpdated(version, each))) {
            judge(pending, version, rows.compare(version, other, rules.updates()), false)
                    .ifPresent(found::add);
            if (unpaired.areOpen(pending, version, other)) {
                found.add(Finding.of(Topic.OVERLAP, other, 0, rules.policy().ofConflict(), Answer.UPDATE));
            }
        }
        return found;
    }

    private static long withMostKeys(Pending pending, Version version, List<Shared> others) {
        return others.stream()
                .filter(shared -> isMost(shared.mine(), version, pending.get(shared.other())))
                .count();
    }

    private static boolean isUpdated(Version version, Version other) {
        return Links.is(Answer.UPDATE, version, other);
    }

    private List<Shared> byKey(Pending pending, Version version, Function<String, Optional<Version>> others)
            throws IOException {
        if (rules.key().isEmpty()) {
            return List.of();
        }
        if (!rules.hasSeries()) {
            List<Shared> some = rows.find(version, By.KEY, others, PROBED_FILES);
            if (areLineNumbers(pending, version, some)) {
                return List.of();
            }
            if (some.size() < PROBED_FILES) {
                return some;
            }
        }
        return rows.find(version, By.KEY, others, Integer.MAX_VALUE);
    }

    /** Before series, a key was unique only within a file. It identifies nothing if two other files have it for other rows. */
    private static boolean areLineNumbers(Pending pending, Version version, List<Shared> some) {
        RowSet seen = RowSet.NONE;
        for (Shared shared : some) {
            Version other = pending.get(shared.other());
            if (isMost(shared.mine().minus(shared.equal()).intersect(seen), version, other)) {
                return true;
            }
            seen = seen.plus(shared.mine().minus(shared.equal()));
        }
        return false;
    }

    private Optional<Finding> judge(Pending pending, Version version, Shared shared, boolean resembles)
            throws IOException {
        Version other = pending.get(shared.other());
        long count = shared.mine().size();
        if (Links.between(version, other).filter(link -> link.rows() >= count).isPresent()) {
            return Optional.empty();
        }
        boolean isDoubled = !shared.mine().minus(pending.ended(version.id())).isEmpty()
                && !shared.theirs().minus(pending.ended(other.id())).isEmpty();
        long smaller = Math.min(version.stored().rows(), other.stored().rows());
        boolean wasNoticed = resembles
                && !rules.hasSeries()
                && smaller * MAX_RATIO
                        >= Math.max(version.stored().rows(), other.stored().rows());
        return isDoubled || wasNoticed || (isUpdated(version, other) && !rules.displacesByTime())
                ? Optional.of(Finding.of(
                                Topic.REPEATS,
                                other,
                                count,
                                wasNoticed
                                        ? rules.policy().ofResemblance()
                                        : rules.policy().ofConflict(),
                                recommend(pending, version, other, shared))
                        .withRevision(rules, version))
                : Optional.empty();
    }

    private Answer recommend(Pending pending, Version version, Version other, Shared shared) throws IOException {
        if (rules.areOfTwoDates(version, other)) {
            boolean hasGrown = shared.equal().size() == other.stored().rows()
                    && version.stored().rows() > other.stored().rows()
                    && rules.isLater(version, other);
            if (hasGrown) {
                return Answer.REPLACE;
            }
            return areEqual(version, other, shared) && !recursMonthly(pending, version, other)
                    ? Answer.REFUSE
                    : Answer.ADD;
        }
        Optional<Span> span = version.facts().span();
        boolean isApart = Rules.areOfTwoSenders(version, other)
                || span.flatMap(own -> other.facts().span().filter(old -> !old.overlaps(own)))
                        .isPresent();
        if (isApart && shared.equal().isEmpty() && shared.mine().size() > 1) {
            return Answer.ADD;
        }
        if (rules.corrects(version, other, shared.mine().size())) {
            return standsFor(version, other, shared.theirs()) ? Answer.REPLACE : Answer.UPDATE;
        }
        if (rules.corrects(other, version, shared.mine().size())) {
            return standsFor(other, version, shared.mine()) ? Answer.REFUSE : Answer.UPDATE;
        }
        boolean isWithin = span.flatMap(own -> other.facts().span().filter(old -> !old.covers(own)))
                .isEmpty();
        boolean isOutdated = version.modified().isBefore(other.modified())
                && isWithin
                && 2 * shared.mine().size() > version.stored().rows();
        if (Rules.areOfTwoSenders(version, other)
                || shared.equal().size() == version.stored().rows()
                || isOutdated) {
            return Answer.REFUSE;
        }
        return standsFor(version, other, shared.theirs()) ? Answer.REPLACE : Answer.UPDATE;
    }

    /** Rents are equal month after month. Sales are not, as a third file of the sender shows, so an equal month was saved by mistake. */
    private boolean recursMonthly(Pending pending, Version version, Version other) throws IOException {
        if (version.facts().date().isEmpty()
                || Rules.areOfTwoSenders(version, other)
                || Math.abs(ChronoUnit.DAYS.between(rules.day(version), rules.day(other))) < DAYS_OF_MONTH) {
            return false;
        }
        Optional<Version> third = pending
                .all(each -> pending.counts(each)
                        && each.stored().rows() > 0
                        && each.sender().equals(version.sender())
                        && !each.id().equals(version.id())
                        && !each.id().equals(other.id()))
                .stream()
                .max(Comparator.comparing(rules::day).thenComparing(Version::id));
        return third.isEmpty()
                || isMost(rows.compare(version, third.get(), By.VALUES).equal(), version, third.get());
    }

    /** Whether a version has most rows of another, and all of its time. */
    private static boolean standsFor(Version version, Version other, RowSet repeated) {
        boolean leavesRows = version.facts()
                .span()
                .flatMap(own -> other.facts().span().filter(old -> !own.covers(old)))
                .isPresent();
        return 2 * repeated.size() > other.stored().rows() && !leavesRows;
    }

    private static boolean isMost(RowSet pairs, Version one, Version other) {
        return 2 * pairs.size() > Math.min(one.stored().rows(), other.stored().rows());
    }
}
