package io.landfall.history.decision;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.series.Revision;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Weighs the rows that have the same identity in two versions. With other figures they are a revision, of another sender,
 * or of another date. Rows can't show which, but names may.
 */
final class Identities {
    /** What more files share identifies no row, and comparing all of them would take quadratic time. */
    private static final int MAX_RIVALS = 16;

    /** Fewer pairs may be chance, unless no other row is left. */
    static final int MIN_PAIRS = 3;

    /** In fewer rows, goods may all differ by chance. */
    private static final int MIN_DISTINCT_ROWS = 10;

    private final RelationRules rules;
    private final VersionRows rows;
    private final Map<String, Name> names = new HashMap<>();

    private record Name(Revision revision, List<String> source, List<String> periods) {}

    Identities(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** Without a key: the pairs with those versions whose rows one may revise, beyond chance. A marked correction may have none. */
    List<Shared> revised(Pending pending, Version version, Function<String, Optional<Version>> others)
            throws IOException {
        boolean isCompared = rules.hasSeries()
                || (rules.contract().looksForConflicts()
                        && version.facts().span().isPresent());
        if (!isCompared || !rules.key().isEmpty() || rules.hasReadings()) {
            return List.of();
        }
        Function<String, Optional<Version>> open = id -> others.apply(id).filter(other -> mayRevise(version, other));
        if (rules.hasSeries()) {
            return revisedAmong(pending, version, open);
        }
        // The first search shows which files of other sources are near, so that nothing more is read if there are none.
        Set<String> unrelated = new HashSet<>();
        List<Shared> found = revisedAmong(
                pending,
                version,
                id -> open.apply(id).filter(other -> {
                    boolean isRelated = areOfOneSource(version, other);
                    if (!isRelated && mayShowOrders(version, other)) {
                        unrelated.add(id);
                    }
                    return isRelated;
                }));
        if (!unrelated.isEmpty() && rows.hasDistinctTexts(version)) {
            for (Shared shared :
                    revisedAmong(pending, version, id -> unrelated.contains(id) ? open.apply(id) : Optional.empty())) {
                if (shared.mine().size() >= MIN_PAIRS
                        && areOrders(
                                version,
                                pending.get(shared.other()),
                                shared.mine().size())) {
                    found.add(shared);
                }
            }
        }
        return found;
    }

    private List<Shared> revisedAmong(Pending pending, Version version, Function<String, Optional<Version>> wanted)
            throws IOException {
        List<Shared> rivals = new ArrayList<>(rows.find(version, By.LABELS, wanted, MAX_RIVALS));
        boolean isCrowded = rivals.size() >= MAX_RIVALS;
        if (isCrowded) {
            rivals.addAll(earlierRivals(pending, version, wanted, rivals));
            Set<String> known = rivals.stream().map(Shared::other).collect(Collectors.toSet());
            rivals.addAll(rows.closest(version, id -> known.contains(id) ? Optional.empty() : wanted.apply(id)));
        }
        List<Shared> found = new ArrayList<>();
        for (Shared shared : rivals) {
            Version other = pending.get(shared.other());
            long pairs = shared.mine().size();
            if (pairs == 0
                    || (!shared.mine().equals(shared.equal())
                            && (isBeyondChance(version, other, pairs)
                                    || (!isCrowded && areOrders(version, other, pairs))))) {
                found.add(shared);
            }
        }
        return found;
    }

    /** Behind the latest rivals, those that stand out without being read: by their names, or by having the same size and span. */
    private List<Shared> earlierRivals(
            Pending pending, Version version, Function<String, Optional<Version>> wanted, List<Shared> latest)
            throws IOException {
        Set<String> known = latest.stream().map(Shared::other).collect(Collectors.toSet());
        Predicate<Version> fits =
                other -> other.stored().rows() == version.stored().rows()
                        && other.facts().span().equals(version.facts().span());
        boolean isRare = known.stream().map(pending::get).noneMatch(fits);
        Set<String> ids = pending
                .all(other ->
                        !known.contains(other.id()) && ((isRare && fits.test(other)) || areMarked(version, other)))
                .stream()
                .map(Version::id)
                .filter(id -> !id.equals(version.id()))
                .collect(Collectors.toSet());
        return ids.isEmpty()
                ? List.of()
                : rows.find(
                        version, By.LABELS, id -> ids.contains(id) ? wanted.apply(id) : Optional.empty(), MAX_RIVALS);
    }

    /** A contract without a series may take the same goods from any number of unnamed senders. */
    private boolean areOfOneSource(Version one, Version other) {
        Name mine = name(one);
        Name theirs = name(other);
        return (!one.sender().isEmpty() && one.sender().equals(other.sender()))
                || (mine.source().equals(theirs.source())
                        && (!mine.periods().equals(theirs.periods())
                                || mine.revision()
                                        .stem()
                                        .equals(theirs.revision().stem())))
                || areMarked(one, other);
    }

    private boolean areMarked(Version one, Version other) {
        return name(one).revision().hasOtherMarks(name(other).revision()) && Revision.areMarked(one, other);
    }

    /** Paths, series and answers relate some versions already. The files of a log that meet within a second stay unread. */
    private boolean mayRevise(Version version, Version other) {
        return !RelationRules.areOfTwoSenders(version, other)
                && !(rules.displacesByTime() && version.sender().equals(other.sender()))
                && !rules.areOfTwoDates(version, other)
                && !version.path().equals(other.path())
                && Links.between(version, other).isEmpty()
                && RelationRules.sharedBoundary(version, other)
                        .filter(time -> !time.toLocalTime().equals(LocalTime.MIDNIGHT))
                        .isEmpty()
                && !(rules.areUndated(version, other) && nameTwoPeriods(version, other));
    }

    private boolean isBeyondChance(Version version, Version other, long pairs) throws IOException {
        long mine = version.stored().rows();
        long theirs = other.stored().rows();
        if (areMarked(version, other)
                || corrects(version, other, pairs)
                || corrects(other, version, pairs)
                || (pairs == Math.min(mine, theirs) && Math.max(mine, theirs) > 1)) {
            return true;
        }
        long possible = pairs > 1 ? possiblePairs(version, other) : Long.MAX_VALUE;
        return pairs >= possible
                || (pairs >= MIN_PAIRS
                        && (2 * pairs > possible
                                || (!areSideBySide(version, other) && namesEachRow(version) && namesEachRow(other))));
    }

    /** Two accounts may number the rows of a month alike. */
    private boolean areSideBySide(Version one, Version other) {
        return !periods(one).isEmpty()
                && periods(one).equals(periods(other))
                && !name(one).source().equals(name(other).source());
    }

    /** Goods recur from day to day, and orders don't. */
    private boolean namesEachRow(Version version) throws IOException {
        return spansDays(version) && rows.hasDistinctTexts(version);
    }

    /** Whether texts identify rows as order numbers do: none recurs within a file, and most that both have are of one date. */
    private boolean areOrders(Version one, Version other, long pairs) throws IOException {
        return mayShowOrders(one, other)
                && rows.hasDistinctTexts(one)
                && rows.hasDistinctTexts(other)
                && 2 * pairs > rows.sharedTexts(one, other);
    }

    /** Without reading: whether either file is so long that goods would recur in it. */
    private boolean mayShowOrders(Version one, Version other) {
        return (isLong(one) || isLong(other)) && one.mayShareTime(other) && !areSideBySide(one, other);
    }

    private static boolean isLong(Version version) {
        return version.stored().rows() >= MIN_DISTINCT_ROWS && spansDays(version);
    }

    private static boolean spansDays(Version version) {
        return version.facts()
                .span()
                .filter(span -> span.last().isAfter(span.first().plusDays(1)))
                .isPresent();
    }

    /** The number of rows in the time that two versions share, in the one that has fewer. */
    long possiblePairs(Version one, Version other) throws IOException {
        Optional<Span> mine = one.facts().span();
        Optional<Span> theirs = other.facts().span();
        if (one.facts().recorded().isPresent() && other.facts().recorded().isPresent()) {
            return Math.min(readingsDuring(one, other), readingsDuring(other, one));
        }
        return mine.isEmpty() || theirs.isEmpty() || !mine.get().overlaps(theirs.get())
                ? Math.min(one.stored().rows(), other.stored().rows())
                : Math.min(
                        rows.within(one, theirs.get()).size(),
                        rows.within(other, mine.get()).size());
    }

    /** An estimate for runs that count their time since 1970, as if the readings were evenly spaced. */
    private static long readingsDuring(Version run, Version other) {
        Span own = run.facts().recorded().orElseThrow();
        Span theirs = other.facts().recorded().orElseThrow();
        Duration shared = Duration.between(
                Collections.max(List.of(own.first(), theirs.first())),
                Collections.min(List.of(own.last(), theirs.last())));
        double share = (shared.toMillis() + 1.0)
                / (Duration.between(own.first(), own.last()).toMillis() + 1);
        return 1 + Math.round(share * (run.stored().rows() - 1));
    }

    /** Whether the names show that one of two versions revises the other: as a corrected copy, or as a later export. */
    boolean areNamedAsRevision(Version version, Version other, long pairs) {
        boolean goesOn = version.spans(other, (span, old) -> span.last().isAfter(old.last()))
                .orElse(false);
        return corrects(version, other, pairs)
                || corrects(other, version, pairs)
                || (goesOn
                        && haveOneSource(version, other)
                        && (nameTwoPeriods(version, other)
                                || Succession.isClearlyFewer(
                                        pairs, version.stored().rows())));
    }

    /** Where only identities relate two files, their names must be alike. */
    boolean corrects(Version one, Version other, long pairs) {
        return rules.isCorrectedCopy(one, other, pairs) && Revision.mayHaveOneSource(one, other);
    }

    static boolean haveOneSource(Version one, Version other) {
        return Revision.source(one.name()).equals(Revision.source(other.name()));
    }

    /** Whether only the names have periods, and not the same. Equal rows may then be those that each month has. */
    boolean mayBeOfTwoPeriods(Version one, Version other) {
        return rules.areUndated(one, other) && !periods(one).equals(periods(other));
    }

    /** "May" and "May 2026" may be one period. */
    private boolean nameTwoPeriods(Version one, Version other) {
        return Collections.indexOfSubList(periods(one), periods(other)) < 0
                && Collections.indexOfSubList(periods(other), periods(one)) < 0;
    }

    private List<String> periods(Version version) {
        return name(version).periods();
    }

    private Name name(Version version) {
        return names.computeIfAbsent(
                version.name(), path -> new Name(Revision.of(path), Revision.source(path), Revision.periods(path)));
    }

    /** Whether most rows with equal keys have other texts, as when two accounts number their rows alike. */
    boolean contradictKey(Version version, Version other, Shared byKey) throws IOException {
        return rules.hasSeries()
                && rules.hasTextBesidesKey()
                && byKey.mine().size() >= MIN_PAIRS
                && 2 * byKey.equal().size() < byKey.mine().size()
                && 2 * rows.compare(version, other, By.LABELS).mine().size()
                        < byKey.mine().size();
    }

    /** Whether most rows of the smaller version agree with one of the other in most columns. */
    boolean areAlike(Version one, Version other) throws IOException {
        boolean isLarger = one.stored().rows() >= other.stored().rows();
        return !rows.resembling(isLarger ? one : other, List.of(isLarger ? other : one))
                .isEmpty();
    }
}
