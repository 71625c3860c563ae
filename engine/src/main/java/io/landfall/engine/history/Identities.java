package io.landfall.engine.history;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.engine.history.VersionRows.By;
import io.landfall.engine.history.VersionRows.Shared;
import java.io.IOException;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Weighs the rows that have the same identity in two versions of a series. With other figures they are a revision, of another sender,
 * or of another date. Rows can't show which, but names may.
 */
final class Identities {
    /** What more files share identifies no row, and comparing all of them would take quadratic time. */
    private static final int MAX_RIVALS = 16;

    /** Fewer pairs may be chance, unless no other row is left. */
    private static final int MIN_PAIRS = 3;

    private final Rules rules;
    private final VersionRows rows;
    private final Map<String, List<String>> periodsByName = new HashMap<>();

    Identities(Rules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** Without a key: the pairs with those versions whose rows one may revise, beyond chance. */
    List<Shared> revised(Pending pending, Version version, Function<String, Optional<Version>> others)
            throws IOException {
        if (!rules.hasSeries() || !rules.key().isEmpty() || rules.hasReadings()) {
            return List.of();
        }
        List<Shared> found = new ArrayList<>();
        for (Shared shared : rows.find(
                version, By.LABELS, id -> others.apply(id).filter(other -> mayRevise(version, other)), MAX_RIVALS)) {
            if (!shared.mine().equals(shared.equal())
                    && isBeyondChance(
                            version, pending.get(shared.other()), shared.mine().size())) {
                found.add(shared);
            }
        }
        return found;
    }

    /** Paths, series and answers relate some versions already. The files of a log that meet within a second stay unread. */
    private boolean mayRevise(Version version, Version other) {
        return !Rules.areOfTwoSenders(version, other)
                && !(rules.displacesByTime() && version.sender().equals(other.sender()))
                && !rules.areOfTwoDates(version, other)
                && !version.path().equals(other.path())
                && Links.between(version, other).isEmpty()
                && Rules.meeting(version, other)
                        .filter(time -> !time.toLocalTime().equals(LocalTime.MIDNIGHT))
                        .isEmpty()
                && !(rules.areUndated(version, other) && nameTwoPeriods(version, other));
    }

    private boolean isBeyondChance(Version version, Version other, long pairs) throws IOException {
        long mine = version.stored().rows();
        long theirs = other.stored().rows();
        if (corrects(version, other, pairs)
                || corrects(other, version, pairs)
                || (pairs == Math.min(mine, theirs) && Math.max(mine, theirs) > 1)) {
            return true;
        }
        long possible = pairs > 1 ? possiblePairs(version, other) : Long.MAX_VALUE;
        return pairs >= possible || (pairs >= MIN_PAIRS && 2 * pairs > possible);
    }

    /** The number of rows in the time that two versions share, in the one that has fewer. */
    long possiblePairs(Version one, Version other) throws IOException {
        Optional<Span> mine = one.facts().span();
        Optional<Span> theirs = other.facts().span();
        return mine.isEmpty() || theirs.isEmpty() || !mine.get().overlaps(theirs.get())
                ? Math.min(one.stored().rows(), other.stored().rows())
                : Math.min(
                        rows.within(one, theirs.get()).size(),
                        rows.within(other, mine.get()).size());
    }

    /** Whether the names show that one of two versions revises the other: as a corrected copy, or as a later export. */
    boolean areNamedAsRevision(Version version, Version other, long pairs) {
        boolean goesOn = version.facts()
                .span()
                .flatMap(span -> other.facts().span().filter(old -> span.last().isAfter(old.last())))
                .isPresent();
        return corrects(version, other, pairs)
                || corrects(other, version, pairs)
                || (goesOn
                        && haveOneSource(version, other)
                        && (nameTwoPeriods(version, other)
                                || Succession.isClearlyFewer(
                                        pairs, version.stored().rows())));
    }

    /** "Harbour final" is no copy of "Station", if only identities relate the two. */
    boolean corrects(Version one, Version other, long pairs) {
        List<String> mine = Revision.source(one.name());
        List<String> theirs = Revision.source(other.name());
        return rules.corrects(one, other, pairs) && (mine.containsAll(theirs) || theirs.containsAll(mine));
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
        return periodsByName.computeIfAbsent(version.name(), Revision::periods);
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
