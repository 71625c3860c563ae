package io.landfall.history.decision;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.series.Revision;
import java.io.IOException;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds where a version does not fit its series, such as a year to date that shrinks, or where it would end rows of another sender. */
final class Overlaps {
    private final RelationRules rules;
    private final VersionRows rows;
    private final Displacement displacement;
    private final Succession succession;

    Overlaps(RelationRules rules, VersionRows rows, Displacement displacement, Succession succession) {
        this.rules = rules;
        this.rows = rows;
        this.displacement = displacement;
        this.succession = succession;
    }

    /** Compares an accepted version with those that share its time, if both count or the other is relevant. */
    List<Finding> inTime(Pending pending, Version version, Predicate<Version> isRelevant) throws IOException {
        List<Finding> found = new ArrayList<>();
        for (Version other : displacement.sharingTime(pending, version)) {
            boolean bothCount = pending.counts(version) && pending.counts(other);
            if (!version.stored().file().wasCollected()
                    && (bothCount || isRelevant.test(other))
                    && Links.between(version, other).isEmpty()) {
                answerToConflict(pending, version, other, bothCount)
                        .map(answer ->
                                Finding.of(Topic.OVERLAP, other, other.stored().rows(), DoubtKind.LOSS, answer))
                        .map(finding -> finding.recommended() == Answer.UPDATE && isNextExport(version, other)
                                ? finding.withoutRecommendation()
                                : finding)
                        .ifPresent(found::add);
            }
        }
        for (Finding finding : List.copyOf(found)) {
            if (finding.recommended() == Answer.REPLACE && hasMovedStart(pending, version, finding.other())) {
                found.remove(finding);
                withDisplaced(pending, finding.other())
                        .forEach(old -> found.add(Finding.movedStart(old, finding.other())));
            }
        }
        return found;
    }

    /** A version and the exports that it has displaced. They would count again if it alone were replaced. */
    private Stream<Version> withDisplaced(Pending pending, Version version) {
        return Stream.concat(
                Stream.of(version),
                displacement.sharingTime(pending, version).stream()
                        .filter(old -> !pending.counts(old)
                                && rules.isLater(version, old)
                                && version.spans(old, Span::covers).orElse(false)));
    }

    /** Whether the later of two cumulative versions has all days of the other, and further ones. What it lacks may be cancelled. */
    private boolean isNextExport(Version version, Version other) {
        if (rules.isLater(other, version)) {
            return isNextExport(other, version);
        }
        return rules.is(SeriesRules.Kind.CUMULATIVE)
                && version.spans(
                                other,
                                (span, old) -> span.covers(old) && span.last().isAfter(old.last()))
                        .orElse(false);
    }

    /** Finds where the order of the series would let {@code stock.csv} count in place of {@code stock corrected.csv} of the same day. */
    List<Finding> correctedCopies(Pending pending, Version version, Predicate<Version> isRelevant) throws IOException {
        List<Finding> found = new ArrayList<>();
        for (Version other : rivals(pending, version)) {
            boolean wins = rules.isLater(version, other);
            Version winner = wins ? version : other;
            Version loser = wins ? other : version;
            if (rules.day(version).equals(rules.day(other))
                    && isRelevant.test(other)
                    && Links.between(version, other).isEmpty()
                    && Revision.corrects(loser, winner)) {
                long kept = succession.kept(loser, winner);
                if (2 * kept > winner.stored().rows()) {
                    found.add(Finding.of(
                                    Topic.OVERLAP, other, kept, DoubtKind.LOSS, wins ? Answer.REFUSE : Answer.REPLACE)
                            .withRevision(rules, version));
                }
            }
        }
        return found;
    }

    /** The versions that a new one may have displaced, or that displace it. */
    private List<Version> rivals(Pending pending, Version version) throws IOException {
        if (!rules.is(SeriesRules.Kind.OVERLAPPING)
                || rules.isComplete()
                || version.stored().file().wasCollected()) {
            return displacement.sharingTime(pending, version);
        }
        Set<String> ids = new TreeSet<>(pending.touched());
        if (!pending.ended(version.id()).isEmpty()) {
            displacement
                    .lossesOf(pending, version)
                    .forEach(loss -> ids.add(loss.winner().id()));
        }
        ids.remove(version.id());
        return ids.stream().flatMap(id -> pending.accepted(id).stream()).toList();
    }

    private Optional<Answer> answerToConflict(Pending pending, Version version, Version other, boolean bothCount)
            throws IOException {
        Version later = rules.isLater(version, other) ? version : other;
        Version earlier = rules.isLater(version, other) ? other : version;
        long had = earlier.stored().rows();
        if (version.sender().isEmpty()
                && (rules.isForm() || rules.contract().senders().all().size() > 1)
                && !version.path().equals(other.path())
                && !bothCount
                && 2 * rows.compare(later, earlier, rules.pairsBy()).equal().size() <= had) {
            return Optional.of(Answer.ADD); // they may be of two senders
        }
        if (rules.is(SeriesRules.Kind.SNAPSHOTS)) {
            return answerForSnapshots(later, earlier, later.id().equals(version.id()));
        }
        if (later.facts().span().isEmpty()) {
            return Succession.isClearlyFewer(later.stored().rows(), had)
                    ? Optional.of(Answer.UPDATE)
                    : Optional.empty();
        }
        Span span = later.facts().span().get();
        Span before = earlier.facts().span().orElseThrow();
        if (rules.isComplete() && removesTooMany(later, earlier, span, before)) {
            return Optional.of(Answer.REFUSE);
        }
        boolean asks;
        if (rules.isComplete()) {
            asks = bothCount && rules.key().isEmpty() && differOnFirstDay(pending, later, earlier, span);
            if (asks && shareOnlyADay(later, earlier, span, before)) {
                return Optional.of(Answer.ADD);
            }
        } else if (bothCount && hasMovedStart(pending, later, earlier)) {
            return Optional.of(later.id().equals(version.id()) ? Answer.REPLACE : Answer.REFUSE);
        } else {
            asks = span.covers(before)
                    ? Succession.isClearlyFewer(rows.within(later, before).size(), had)
                    : bothCount;
        }
        return asks
                ? Optional.of(rules.isForm() && span.equals(before) ? Answer.REPLACE : Answer.UPDATE)
                : Optional.empty();
    }

    private boolean hasMovedStart(Pending pending, Version later, Version earlier) throws IOException {
        return rules.is(SeriesRules.Kind.CUMULATIVE)
                && !rules.isForm()
                && MovedStart.isBetween(earlier, later, () -> pending.all(any -> true))
                && !Succession.isClearlyFewer(
                        rows.within(later, earlier.facts().span().orElseThrow()).size(),
                        earlier.stored().rows());
    }

    /** A month that runs past midnight shares a day with the next one, and no row. An update would only remove rows. */
    private boolean shareOnlyADay(Version later, Version earlier, Span span, Span before) throws IOException {
        return before.last().toLocalDate().equals(span.first().toLocalDate())
                && rows.compare(later, earlier, rules.updatesBy()).mine().isEmpty();
    }

    /** One mistyped date widens a span over days that the file is not about. */
    private boolean removesTooMany(Version later, Version earlier, Span span, Span before) throws IOException {
        long removed = rows.within(earlier, span)
                .minus(rows.within(earlier, new Span(span.first(), span.first()).wholeDays()))
                .size();
        return removed > 1 && removed > 2 * rows.within(later, before).size();
    }

    /** For two snapshots of one day, if the later lacks many items. Without a key, an update misses items that a file lists twice. */
    private Optional<Answer> answerForSnapshots(Version later, Version earlier, boolean asksLater) throws IOException {
        long kept = succession.kept(later, earlier);
        if (!Succession.isClearlyFewer(kept, earlier.stored().rows())) {
            return Optional.empty();
        }
        if (rules.key().isEmpty() && kept == 0) {
            return Optional.of(Answer.ADD);
        }
        if (!rules.key().isEmpty()
                || kept
                        == rows.compare(later, earlier, rules.updatesBy())
                                .theirs()
                                .size()) {
            return Optional.of(Answer.UPDATE);
        }
        return Optional.of(asksLater && 2 * kept > earlier.stored().rows() ? Answer.REPLACE : Answer.REFUSE);
    }

    /** Without a key, a corrected row of the first day looks like a new row beside one that was cut off. */
    private boolean differOnFirstDay(Pending pending, Version later, Version earlier, Span span) throws IOException {
        Span day = new Span(span.first(), span.first().toLocalDate().atTime(LocalTime.MAX));
        return !rows.within(earlier, day).minus(pending.ended(earlier.id())).isEmpty()
                && !rows.within(later, day)
                        .minus(pending.ended(later.id()))
                        .minus(rows.compare(later, earlier, rules.pairsBy()).mine())
                        .isEmpty();
    }

    /** The later versions against which differing rows of a version lose, or equal ones that then count for another sender. */
    List<Finding> late(Pending pending, Version version, Predicate<Version> isRelevant) throws IOException {
        if (!rules.is(SeriesRules.Kind.OVERLAPPING)
                || rules.key().isEmpty()
                || version.stored().file().wasCollected()
                || pending.ended(version.id()).isEmpty()) {
            return List.of();
        }
        Predicate<Version> wanted = other -> rules.isLater(other, version)
                && displacement.byKey(version, other)
                && isRelevant.test(other)
                && (!rules.isComplete() || !other.sender().equals(version.sender()));
        List<Finding> found = new ArrayList<>();
        for (Shared shared :
                rows.find(version, rules.pairsBy(), id -> pending.accepted(id).filter(wanted), Integer.MAX_VALUE)) {
            long differing = shared.mine().minus(shared.equal()).size();
            Version other = pending.get(shared.other());
            long keys = shared.mine().size();
            if (differing > 0 && !Links.accepts(version, other, differing)) {
                found.add(Finding.of(Topic.LATE, other, differing, DoubtKind.REMARK, Answer.STORE));
            } else if (differing == 0
                    && RelationRules.areOfTwoSenders(version, other)
                    && !Links.accepts(version, other, keys)
                    && !Links.accepts(other, version, keys)) {
                Message text =
                        Message.of("doubt.foreign").with("file", other.name()).with("rows", keys);
                found.add(new Finding(Topic.LATE, other, keys, DoubtKind.REMARK, Answer.STORE, text));
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** The counting versions that the comparisons so far could not read; the version itself if it is doubted for that. */
    List<Finding> uncompared(Pending pending, Version version) {
        Stream<Version> own = version.decision().doubt().stream()
                .filter(doubt -> doubt.others().contains(version.id()) && rows.isDamaged(version))
                .map(any -> version);
        return Stream.concat(
                        own,
                        rows.unreadable(version).stream()
                                .filter(other -> !other.id().equals(version.id())))
                .flatMap(damaged ->
                        pending
                                .find(damaged.id())
                                .filter(now -> now.stored()
                                        .file()
                                        .equals(damaged.stored().file()))
                                .stream())
                .filter(other -> pending.counts(other) || other.id().equals(version.id()))
                .filter(other -> !Links.accepts(version, other, 0))
                .map(Finding::uncompared)
                .toList();
    }

    /** Finds rows whose sender column names another sender, and rows whose key would end a row of another sender. */
    List<Finding> foreign(Pending pending, Version version) throws IOException {
        // Senders put files into their folder, and correct any file of theirs.
        boolean isBySender = !version.sender().isEmpty()
                && (!version.stored().corrections().isEmpty()
                        || rules.contract().senders().ofFolder(version.name()).isPresent());
        List<Finding> found = new ArrayList<>();
        if (isBySender && rules.contract().senders().haveMarks()) {
            long marked = rows.marks(version).entrySet().stream()
                    .filter(mark -> !mark.getKey().equals(version.sender()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            found.add(new Finding(
                    Topic.FOREIGN,
                    version,
                    marked,
                    DoubtKind.LOSS,
                    Answer.REFUSE,
                    Message.of("doubt.marks").with("rows", marked)));
        }
        if (rules.keysSpanSenders()
                && (isBySender || rules.hasSeries())
                && !version.stored().file().wasCollected()) {
            Predicate<Version> wanted = other -> !other.sender().equals(version.sender())
                    && !other.id().equals(version.id())
                    && (rules.hasSeries()
                            ? displacement.byKey(version, other)
                                    && rules.keyWins(version, other)
                                    && pending.counts(other)
                            : !other.path().equals(version.path()));
            for (Shared shared : rows.find(
                    version, rules.pairsBy(), id -> pending.accepted(id).filter(wanted), Integer.MAX_VALUE)) {
                found.add(Finding.of(
                        Topic.FOREIGN,
                        pending.get(shared.other()),
                        shared.mine().size(),
                        DoubtKind.LOSS,
                        Answer.REFUSE));
            }
        }
        found.removeIf(finding -> finding.rows() == 0 || Links.accepts(version, finding.other(), finding.rows()));
        return found;
    }
}
