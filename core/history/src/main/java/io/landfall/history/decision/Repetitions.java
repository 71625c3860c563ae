package io.landfall.history.decision;

import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.series.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds rows that would count twice, as in {@code march.csv} and {@code march new.csv}: by key, by values, or by dates and texts. */
final class Repetitions {
    /** So many files are enough to see that keys are numbers of lines. */
    private static final int PROBED_FILES = 4;

    /** 1.1 compared 16 rows of each file, so it did not ask about a file that is smaller than another by more than this factor. */
    private static final int MAX_RATIO = 16;

    /** A list that is so many times longer than another may have its rows by chance. */
    private static final int MIN_RATIO_OF_CHANCE = 10;

    private final RelationRules rules;
    private final VersionRows rows;
    private final UnpairedRows unpaired;
    private final Identities identities;
    private final RepetitionAdvice advice;

    Repetitions(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
        this.unpaired = new UnpairedRows(rules, rows);
        this.identities = new Identities(rules, rows);
        this.advice = new RepetitionAdvice(rules, rows);
    }

    /** One finding for each other version. A relevant one is reported for a mere resemblance, even if no row counts twice. */
    List<Finding> find(Pending pending, Version version, Predicate<Version> isRelevant) throws IOException {
        if (!rules.asksAboutRepeats(version.stored().file())) {
            return List.of();
        }
        Function<String, Optional<Version>> others = id -> pending.accepted(id)
                .filter(other -> pending.counts(other)
                        || isUpdated(version, other)
                        || (!rules.hasSeries() && isRelevant.test(other)))
                .filter(other -> !id.equals(version.id())
                        && !rules.areTwoForms(version, other)
                        && (!rules.hasReadings() || mayBeOneRecording(version, other))
                        && (!rules.is(SeriesRules.Kind.SNAPSHOTS)
                                || rules.day(version).equals(rules.day(other))));
        List<Shared> byKey =
                byKey(pending, version, id -> others.apply(id).filter(other -> rules.shareKeys(version, other)));
        // For 1.1 a file counted even if others had displaced all its rows.
        boolean isOneFile = !rules.hasSeries()
                && countWithMostKeys(pending, version, byKey) == 1
                && countWithMostKeys(pending, version, rows.find(version, By.KEY, pending::accepted, PROBED_FILES))
                        <= 1;
        Map<String, Finding> found = new TreeMap<>();
        for (Shared shared : byKey) {
            Version other = pending.get(shared.other());
            boolean isOwn = version.sender().isEmpty() || version.sender().equals(other.sender());
            boolean resembles = isMost(isOneFile && isOwn ? shared.mine() : shared.equal(), version, other);
            Optional<Finding> finding = findingFor(pending, version, shared, resembles && isRelevant.test(other));
            if (finding.isPresent()) {
                found.put(other.id(), checkKey(version, shared, finding.get()).withRevision(rules, version));
            }
        }
        if (rules.key().isEmpty() || rules.keyIsPerSender() || (!rules.hasSeries() && byKey.isEmpty())) {
            for (Shared shared : rows.find(version, By.VALUES, others, Integer.MAX_VALUE)) {
                byValues(pending, version, shared, isRelevant)
                        .ifPresent(finding -> found.putIfAbsent(shared.other(), finding));
            }
        }
        for (Finding finding : byIdentities(pending, version, others)) {
            // Without a series, only equal rows let a file wait.
            found.merge(finding.other().id(), finding, (equal, revised) -> rules.hasSeries() ? revised : equal);
        }
        beyondUpdates(pending, version, isRelevant)
                .forEach(finding -> found.putIfAbsent(finding.other().id(), finding));
        List<Finding> all = List.copyOf(found.values());
        return all.stream().allMatch(finding -> isChance(pending, version, finding, all.size() > 1))
                ? all.stream().map(Finding::byChance).toList()
                : onlyAboutOriginal(version, all);
    }

    /**
     * Whether a short list and a long one of another name share a row by chance, as a small branch sells what a large one does. Rows
     * without dates do if they are very few, or if several long lists have them and count side by side.
     */
    private boolean isChance(Pending pending, Version version, Finding finding, boolean hasSeveral) {
        Version other = finding.other();
        long mine = version.stored().rows();
        long theirs = other.stored().rows();
        return rules.is(SeriesRules.Kind.ADDITIONS)
                && rules.key().isEmpty()
                && finding.topic() == Topic.REPEATS
                && !rules.hasDatedRows()
                && Math.max(mine, theirs) > MIN_RATIO_OF_CHANCE * Math.min(mine, theirs)
                && (finding.rows() < Identities.MIN_PAIRS || (hasSeveral && mine < theirs && pending.counts(other)))
                && !Revision.mayHaveOneSource(version, other)
                && !Revision.of(version.name()).hasOtherMarks(Revision.of(other.name()));
    }

    /** "May corrected" may repeat both May and June. Only the finding about May stays, so that the answer "replace" does not end June. */
    private List<Finding> onlyAboutOriginal(Version version, List<Finding> all) {
        List<Finding> ofOtherDates = all.stream()
                .filter(finding -> rules.areOfTwoDates(version, finding.other()))
                .toList();
        List<Finding> own =
                all.stream().filter(finding -> !ofOtherDates.contains(finding)).toList();
        return own.stream().anyMatch(finding -> identities.corrects(version, finding.other(), finding.rows()))
                ? own.stream()
                        .map(finding -> ofOtherDates.stream()
                                .filter(dated -> dated.recommended() != Answer.ADD)
                                .findFirst()
                                .map(finding::despite)
                                .orElse(finding))
                        .toList()
                : all;
    }

    private static boolean mayBeOneRecording(Version version, Version other) {
        return !RelationRules.areOfTwoSenders(version, other)
                && version.facts()
                        .recorded()
                        .flatMap(own -> other.facts().recorded().map(own::overlaps))
                        .orElse(version.facts().span().isPresent()
                                && other.facts().span().isPresent());
    }

    /** Equal keys mean nothing if the rows contradict them. Both files should then count, unless their rows or their names are alike. */
    private Finding checkKey(Version version, Shared shared, Finding finding) throws IOException {
        Version other = finding.other();
        if (finding.recommended() == Answer.ADD
                || identities.areNamedAsRevision(version, other, finding.rows())
                || !identities.contradictKey(version, other, shared)) {
            return finding;
        }
        boolean isOwn = shared.equal().isEmpty()
                && (RelationRules.areOfTwoSenders(version, other) || !Identities.haveOneSource(version, other))
                && !identities.areAlike(version, other);
        Finding both = finding.contradictingKey();
        return isOwn ? both : both.withoutRecommendation();
    }

    private Optional<Finding> byValues(Pending pending, Version version, Shared shared, Predicate<Version> isRelevant)
            throws IOException {
        Version other = pending.get(shared.other());
        long count = shared.mine().size();
        boolean isMost = isMost(shared.mine(), version, other);
        // Readings of two rigs are equal at times, such as when both are off.
        long possible = rules.hasReadings() ? identities.possiblePairs(version, other) : count;
        boolean countsTime = version.facts().recorded().isPresent();
        boolean repeats = rules.hasReadings()
                ? (shared.dated() || countsTime) && 2 * count > possible
                : isMost || (shared.dated() && !RelationRules.areOfTwoSenders(version, other));
        if (!repeats || arePricesOfTwoSenders(version, other) || isOtherPeriod(version, other, shared)) {
            return Optional.empty();
        }
        boolean isUnclear = Succession.isClearlyFewer(count, possible)
                || (count < Math.min(version.stored().rows(), other.stored().rows())
                        && (countsTime || identities.mayBeOfTwoPeriods(version, other)));
        return findingFor(pending, version, shared, isMost && isRelevant.test(other))
                .map(finding -> finding.withRevision(rules, version))
                .map(finding -> isUnclear && !identities.areNamedAsRevision(version, other, count)
                        ? finding.withoutRecommendation()
                        : finding);
    }

    /** Two shops may have the very same prices, and no total suffers if one list is a copy after all. */
    private boolean arePricesOfTwoSenders(Version version, Version other) {
        return rules.is(SeriesRules.Kind.SNAPSHOTS)
                && RelationRules.areOfTwoSenders(version, other)
                && rules.contract().overview().sums().isEmpty()
                && !OverviewColumns.numbers(rules.contract().columns()).isEmpty();
    }

    /** A copy whose name shows its original is about no further file with the same items. One answer would end them all. */
    private List<Finding> byIdentities(Pending pending, Version version, Function<String, Optional<Version>> others)
            throws IOException {
        List<Finding> named = new ArrayList<>();
        List<Finding> all = new ArrayList<>();
        for (Shared shared : identities.revised(pending, version, others)) {
            Version other = pending.get(shared.other());
            long pairs = shared.mine().size();
            long equal = shared.equal().size();
            if (pairs == 0) {
                if (pending.counts(version) && pending.counts(other)) {
                    all.add(Finding.unpaired(other));
                }
                continue;
            }
            boolean isClear = identities.areNamedAsRevision(version, other, pairs)
                    || (2 * equal >= pairs && !identities.mayBeOfTwoPeriods(version, other));
            findingFor(pending, version, shared, false)
                    .map(finding -> finding.revising(equal).withRevision(rules, version))
                    .ifPresent(finding -> {
                        all.add(isClear ? finding : finding.withoutRecommendation());
                        if (isClear) {
                            named.add(finding);
                        }
                    });
        }
        return named.stream().anyMatch(finding -> identities.corrects(version, finding.other(), finding.rows()))
                ? named
                : all;
    }

    /** Whether two files state different dates, and neither has all rows of the other. Months often share some rows. */
    private boolean isOtherPeriod(Version version, Version other, Shared shared) {
        return rules.areOfTwoDates(version, other)
                && version.facts().date().isPresent()
                && shared.equal().size()
                        < Math.min(version.stored().rows(), other.stored().rows());
    }

    /** What an answer "update" did not concern: edits of updated rows, and without a key further pairs, and rows without a pair. */
    private List<Finding> beyondUpdates(Pending pending, Version version, Predicate<Version> isRelevant)
            throws IOException {
        if (version.decision().links().isEmpty()
                && !pending.mayBeLinked(version.decision().line())) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        for (Version other : pending.all(each -> each.status() == Status.ACCEPTED && isUpdated(version, each))) {
            if (rules.key().isEmpty()) {
                Shared shared = rows.compare(version, other, rules.updatesBy());
                if (isRelevant.test(other)
                        || !Links.leaveRows(version, other, shared.mine().size())) {
                    findingFor(pending, version, shared, false)
                            .ifPresent(finding -> found.add(finding.withRevision(rules, version)));
                }
            }
            if (isRelevant.test(other)) {
                hiddenEdit(pending, version, other).ifPresent(found::add);
            }
            if (unpaired.areOpen(pending, version, other)) {
                found.add(Finding.of(Topic.OVERLAP, other, 0, DoubtKind.CONFLICT, Answer.UPDATE));
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** An edit of rows that another version has updated would not count. Letting it win is safe unless that undoes other updates. */
    private Optional<Finding> hiddenEdit(Pending pending, Version edit, Version other) throws IOException {
        Optional<Version> before = pending.at(edit.path()).stream()
                .filter(old -> old.decision().successor().equals(edit.id())
                        && old.decision().line().equals(edit.decision().line()))
                .max(Version.BY_TURN);
        if (before.isEmpty() || !rules.is(SeriesRules.Kind.ADDITIONS) || !Links.outranks(other, edit)) {
            return Optional.empty();
        }
        Shared shared = rows.compare(edit, other, rules.updatesBy());
        RowSet differing = shared.mine().minus(shared.equal());
        long edited = differing
                .minus(rows.compare(edit, before.get(), By.VALUES).mine())
                .size();
        boolean isSafe = edited == differing.size()
                && !rules.isCorrectedCopy(other, edit, shared.mine().size());
        return Optional.of(Finding.hiddenEdit(other, edited))
                .filter(any -> edited > 0)
                .map(finding -> isSafe ? finding : finding.withoutRecommendation());
    }

    private static long countWithMostKeys(Pending pending, Version version, List<Shared> others) {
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

    private Optional<Finding> findingFor(Pending pending, Version version, Shared shared, boolean resembles)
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
                        wasNoticed ? DoubtKind.RESEMBLANCE : DoubtKind.CONFLICT,
                        advice.recommend(pending, version, other, shared)))
                : Optional.empty();
    }

    static boolean isMost(RowSet pairs, Version one, Version other) {
        return 2 * pairs.size() > Math.min(one.stored().rows(), other.stored().rows());
    }
}
