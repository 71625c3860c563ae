package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps the ended rows up to date: those that another accepted version displaces by key or by time, as the year to date of March
 * does with that of February. That depends on the two versions alone, so the order of arrival changes nothing, and an undo frees the rows.
 */
final class Displacement {
    private final RelationRules rules;
    private final VersionRows rows;

    Displacement(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** Some rows of one version that another displaces. */
    record Loss(Version winner, Version loser, RowSet rows) {}

    void set(Pending pending, String id, Status status, String successor) throws IOException {
        Version version = pending.get(id);
        put(pending, version.with(version.decision().to(status, successor)));
    }

    /** Stores a version whose status, rows or links have changed. */
    void put(Pending pending, Version version) throws IOException {
        Optional<Version> old = pending.accepted(version.id());
        Set<String> freed = new LinkedHashSet<>();
        if (old.isPresent()) {
            lossesCausedBy(pending, old.get())
                    .forEach(loss -> freed.add(loss.loser().id()));
            if (version.status() != Status.ACCEPTED
                    || !version.stored().equals(old.get().stored())) {
                uncertainLosers(pending, old.get()).forEach(loser -> freed.add(loser.id()));
                acceptedBeside(pending, version).forEach(loser -> freed.add(loser.id()));
            }
        }
        pending.put(version);
        if (version.status() == Status.ACCEPTED) {
            update(pending, version, pending::counts);
            if (old.isEmpty()) {
                doubtIfDamaged(pending, version);
            }
        } else {
            pending.end(version, RowSet.NONE);
        }
        for (String loser : freed) {
            recalculate(pending, pending.get(loser));
        }
    }

    /** The versions whose rows one may displace although {@link #lossesCausedBy} has not found it, since either could not be read. */
    List<Version> uncertainLosers(Pending pending, Version version) {
        if (!rows.isDamaged(version) && rows.unreadable(version).isEmpty()) {
            return List.of();
        }
        return pending.all(other -> other.status() == Status.ACCEPTED
                && !other.id().equals(version.id())
                && !pending.ended(other.id()).isEmpty()
                && (rows.isDamaged(version) || rows.isDamaged(other)));
    }

    /** The versions with ended rows that a person may have accepted while this one could not be read. */
    private static List<Version> acceptedBeside(Pending pending, Version winner) {
        if (!pending.mayBeLinked(winner.decision().line())) {
            return List.of();
        }
        return pending.all(loser -> loser.status() == Status.ACCEPTED
                && !loser.id().equals(winner.id())
                && !pending.ended(loser.id()).isEmpty()
                && Links.accepts(loser, winner, 0));
    }

    private void doubtIfDamaged(Pending pending, Version version) {
        if (rows.isDamaged(version)) {
            Doubts.markAmber(pending, version.id(), List.of(Finding.uncompared(version)));
        }
    }

    /**
     * Finds the ended rows of an accepted version anew.
     *
     * @return false if some stay ended only because rows could not be read; the version is amber then
     */
    boolean recalculate(Pending pending, Version version) throws IOException {
        return update(pending, version, loser -> false);
    }

    /** Repeats comparisons that failed on unreadable rows. A doubt has only its first topic, so one about several versions may hide these. */
    void retryComparisons(Pending pending, String id) throws IOException {
        Optional<Version> doubted = pending.accepted(id)
                .filter(version -> version.decision()
                        .doubt()
                        .filter(doubt -> doubt.topic() == Doubt.Topic.UNCOMPARED
                                || doubt.others().size() > 1)
                        .isPresent());
        if (doubted.isPresent()) {
            update(pending, doubted.get(), pending::counts);
        }
    }

    private boolean update(Pending pending, Version version, Predicate<Version> losers) throws IOException {
        RowSet own = pending.lost(version.id());
        if (rules.displacesByKey(version.stored().file())) {
            own = own.plus(rows.repeatedKeys(version, rules.firstKeyCounts()));
        }
        for (Loss loss : losses(pending, version, true, losers)) {
            if (loss.loser().id().equals(version.id())) {
                own = own.plus(loss.rows());
            } else {
                pending.end(loss.loser(), pending.ended(loss.loser().id()).plus(loss.rows()));
            }
        }
        RowSet before = pending.ended(version.id());
        pending.end(version, own);
        List<Version> unread =
                before.minus(pending.ended(version.id())).isEmpty() ? List.of() : unreadableRivals(pending, version);
        for (Version other : unread) {
            pending.end(version, own.plus(before));
            pending.put(Links.withoutAcceptance(pending.get(version.id()), other));
            Doubts.markAmber(pending, version.id(), List.of(Finding.uncompared(other)));
        }
        return unread.isEmpty();
    }

    /** The version itself if it could not be read, or else those that could not and may displace its rows. */
    private List<Version> unreadableRivals(Pending pending, Version version) {
        if (rows.isDamaged(version)) {
            return List.of(version);
        }
        return rows.unreadable(version).stream()
                .flatMap(then -> pending.find(then.id()).stream())
                .filter(other -> pending.counts(other) && rows.isDamaged(other))
                .filter(other -> (displacesByRow(version, other) && winsRow(other, version))
                        || (rules.isLater(other, version)
                                && sharingTime(pending, version).contains(other)))
                .toList();
    }

    List<Loss> lossesCausedBy(Pending pending, Version version) throws IOException {
        return losses(
                pending, version, false, loser -> !pending.ended(loser.id()).isEmpty());
    }

    List<Loss> lossesOf(Pending pending, Version version) throws IOException {
        return losses(pending, version, true, loser -> false);
    }

    private List<Loss> losses(Pending pending, Version version, boolean includesOwn, Predicate<Version> losers)
            throws IOException {
        List<Loss> losses = new ArrayList<>();
        if (rules.keysMayEndRows()
                || !version.decision().links().isEmpty()
                || pending.mayBeLinked(version.decision().line())) {
            Predicate<Version> wanted = other ->
                    displacesByRow(version, other) && (winsRow(version, other) ? losers.test(other) : includesOwn);
            for (Shared shared : rows.find(
                    version, rules.updatesBy(), id -> pending.accepted(id).filter(wanted), Integer.MAX_VALUE)) {
                Version other = pending.get(shared.other());
                losses.add(
                        winsRow(version, other)
                                ? byRow(pending, version, other, shared.theirs())
                                : byRow(pending, other, version, shared.mine()));
            }
        }
        for (Version other : sharingTime(pending, version)) {
            boolean wins = rules.isLater(version, other);
            if (wins ? losers.test(other) : includesOwn) {
                losses.add(
                        wins
                                ? new Loss(version, other, byTime(version, other))
                                : new Loss(other, version, byTime(other, version)));
            }
        }
        losses.removeIf(loss -> loss.rows().isEmpty());
        return losses;
    }

    /** An answer "update" ends no more rows than it showed, even if a later release finds more pairs without a key. */
    private Loss byRow(Pending pending, Version winner, Version loser, RowSet paired) throws IOException {
        if (!rules.key().isEmpty() || !Links.leaveRows(winner, loser, paired.size())) {
            return new Loss(winner, loser, paired);
        }
        RowSet equal = rows.compare(loser, winner, By.VALUES).mine();
        return new Loss(winner, loser, equal.plus(paired.intersect(pending.ended(loser.id()))));
    }

    /** Whether the contract decides between the equal keys of two versions. */
    boolean byKey(Version one, Version other) {
        return (rules.displacesByKey(one.stored().file())
                        || rules.displacesByKey(other.stored().file()))
                && rules.shareKeys(one, other)
                && (!rules.keyIsPerSender() || one.sender().equals(other.sender()));
    }

    private boolean displacesByRow(Version one, Version other) {
        return !one.id().equals(other.id()) && (byKey(one, other) || Links.is(Doubt.Answer.UPDATE, one, other));
    }

    private boolean winsRow(Version one, Version other) {
        boolean isByOrder =
                byKey(one, other) || (rules.displacesByTime() && one.sender().equals(other.sender()));
        return isByOrder ? rules.keyWins(one, other) : Links.outranks(one, other);
    }

    /** The other accepted versions of its sender that share its time, if the series relates them by that. */
    List<Version> sharingTime(Pending pending, Version version) {
        if (!rules.displacesByTime() || !standsForItsTime(version)) {
            return List.of();
        }
        return pending.all(other -> other.status() == Status.ACCEPTED
                && other.sender().equals(version.sender())
                && shareTime(version, other)
                && standsForItsTime(other)
                && !other.id().equals(version.id()));
    }

    /** Messages of a topic land in pieces that are cut anywhere, so no piece has all rows of its time. */
    private static boolean standsForItsTime(Version version) {
        return version.stored().rows() > 0 && !version.name().startsWith(FileRef.TOPIC);
    }

    private boolean shareTime(Version one, Version other) {
        if (rules.is(SeriesRules.Kind.SNAPSHOTS)) {
            return rules.day(one).equals(rules.day(other));
        }
        return rules.contract().overview().time().isEmpty()
                || one.spans(other, Span::overlaps).orElse(false);
    }

    private RowSet byTime(Version later, Version earlier) throws IOException {
        if (Links.is(Doubt.Answer.ADD, later, earlier)) {
            // In a complete series the answer was about the first day, unless the two have no row in common.
            boolean isRelated = rules.isComplete()
                    && !rows.compare(later, earlier, rules.pairsBy()).mine().isEmpty();
            return isRelated ? afterFirstDay(later, earlier) : RowSet.NONE;
        }
        boolean updates = Links.is(Doubt.Answer.UPDATE, later, earlier);
        if (rules.is(SeriesRules.Kind.SNAPSHOTS) || later.facts().span().isEmpty()) {
            return updates ? RowSet.NONE : RowSet.ALL;
        }
        Span span = later.facts().span().get();
        if (rules.isComplete()) {
            return updates ? rows.within(earlier, span) : afterFirstDay(later, earlier);
        }
        if (earlier.facts().span().filter(span::covers).isPresent()) {
            boolean isPartial = updates
                    && Succession.isClearlyFewer(
                            rows.within(later, earlier.facts().span().get()).size(),
                            earlier.stored().rows());
            return isPartial ? RowSet.NONE : RowSet.ALL;
        }
        return updates ? rows.within(earlier, span) : RowSet.NONE;
    }

    /** The first day may be partial, so only its repeated rows end. */
    private RowSet afterFirstDay(Version later, Version earlier) throws IOException {
        RowSet repeated = rows.compare(later, earlier, rules.pairsBy()).theirs();
        Optional<Span> rest = later.facts()
                .span()
                .map(span -> new Span(span.first().toLocalDate().plusDays(1).atStartOfDay(), span.last()))
                .filter(span -> !span.first().isAfter(span.last()));
        return rest.isPresent() ? repeated.plus(rows.within(earlier, rest.get())) : repeated;
    }
}
