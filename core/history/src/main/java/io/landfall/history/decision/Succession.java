package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what new content means for the earlier versions of its path. If {@code sales.csv} is saved again with most of its rows,
 * that is an edit. With the stock of another day, it is a further export. With other rows, the name is used again.
 */
final class Succession {
    private final RelationRules rules;
    private final VersionRows rows;
    private final Displacement displacement;

    Succession(RelationRules rules, VersionRows rows, Displacement displacement) {
        this.rules = rules;
        this.rows = rows;
        this.displacement = displacement;
    }

    /**
     * How a version relates to one that it might replace.
     *
     * @param kept how many rows of that one it has, equal or changed
     * @param loss what speaks against replacing it
     */
    record Relation(Version before, boolean isEdit, long kept, Optional<Finding> loss) {}

    /** Whether a version is an edit of another even if it kept none of its rows. */
    boolean isEditAnyway(Version version, Version before) throws IOException {
        return relate(version, before, /* mayKeepRows= */ false).isEdit();
    }

    Relation relate(Version version, Version before) throws IOException {
        return relate(version, before, /* mayKeepRows= */ true);
    }

    private Relation relate(Version version, Version before, boolean mayKeepRows) throws IOException {
        long had = before.stored().rows();
        if (had == 0
                || version.stored().file().wasCollected()
                || version.stored().sha256().equals(before.stored().sha256())) {
            return new Relation(before, true, had, Optional.empty());
        }
        Optional<Span> now = version.facts().span();
        Optional<Span> then = before.facts().span();
        // The hours of two snapshots of one day mean nothing.
        Optional<Span> earlier = then.filter(any ->
                !rules.is(SeriesRules.Kind.SNAPSHOTS) || !rules.day(version).equals(rules.day(before)));
        boolean isApart = RelationRules.areOfTwoSenders(version, before)
                || rules.areOfTwoDates(version, before)
                || now.flatMap(span -> earlier.filter(old -> !old.overlaps(span)))
                        .isPresent();
        long kept = isApart || !mayKeepRows ? 0 : kept(version, before);
        boolean hasSpan = now.flatMap(span ->
                        then.filter(old -> rules.is(SeriesRules.Kind.CUMULATIVE) ? span.covers(old) : span.equals(old)))
                .isPresent();
        boolean isMostly = 2 * kept > Math.min(had, version.stored().rows())
                || version.stored().rows() == 0;
        if (isApart || !(hasSpan || isMostly)) {
            return new Relation(
                    before,
                    false,
                    kept,
                    Optional.of(Finding.of(
                            Topic.NAME_REUSED,
                            before,
                            had,
                            DoubtKind.CONFLICT,
                            kept > 0 ? Answer.UPDATE : Answer.ADD)));
        }
        if (now.flatMap(span -> earlier.filter(old -> hasMovedOn(span, old))).isPresent()) {
            long behind = rows.within(
                            before,
                            new Span(
                                    then.orElseThrow().first(),
                                    now.orElseThrow().first().minusNanos(1_000)))
                    .minus(rows.compare(version, before, rules.pairsBy()).theirs())
                    .size();
            if (behind > 0) {
                return new Relation(
                        before,
                        true,
                        kept,
                        Optional.of(Finding.of(Topic.MOVED_ON, before, behind, DoubtKind.CONFLICT, Answer.UPDATE)));
            }
        }
        return new Relation(
                before,
                true,
                kept,
                isClearlyFewer(kept, had)
                        ? Optional.of(
                                Finding.of(Topic.FEWER_ROWS, before, had - kept, DoubtKind.CONFLICT, Answer.REPLACE))
                        : Optional.empty());
    }

    static boolean hasMovedOn(Span now, Span before) {
        return now.first().isAfter(before.first()) && now.last().isAfter(before.last());
    }

    static boolean isClearlyFewer(long rows, long before) {
        return 10 * (before - rows) > before;
    }

    /** How many rows of the earlier version remain. The effect, which the commit needs anyway, misses rows that moved to another month. */
    long kept(Version version, Version before) throws IOException {
        Effect effect =
                rows.effect(List.of(new Selection(before, RowSet.ALL)), List.of(new Selection(version, RowSet.ALL)));
        long kept = before.stored().rows() - effect.removed();
        return isClearlyFewer(kept, before.stored().rows())
                ? Math.max(
                        kept,
                        rows.compare(version, before, rules.pairsBy()).theirs().size())
                : kept;
    }

    /** Ends the waiting versions that a new one edits, and moves renamed ones to their copies. This holds even if the new one waits. */
    void clearPath(Pending pending, Version version) throws IOException {
        for (Version waiting :
                redated(pending, version, Status.WAITING).stream().toList()) {
            displacement.set(pending, waiting.id(), Status.EDITED, "");
        }
        for (Version before : predecessors(pending, version, Set.of(Status.ACCEPTED, Status.WAITING))) {
            Optional<Place> copy = pending.copyOf(before);
            if (copy.isEmpty() && before.status() == Status.ACCEPTED) {
                continue;
            }
            Relation relation = relate(version, before);
            if (copy.isPresent()
                    && (!relation.isEdit()
                            || 2 * relation.kept() < before.stored().rows())) {
                pending.put(before.movedTo(copy.get().file()));
            } else if (before.status() == Status.WAITING
                    && !isOtherCorrection(pending, version, before)
                    && (!rules.hasSeries()
                            || (relation.isEdit()
                                    && relation.loss()
                                            .filter(loss -> loss.topic() == Topic.MOVED_ON)
                                            .isEmpty()))) {
                displacement.set(pending, before.id(), relation.isEdit() ? Status.EDITED : Status.OVERWRITTEN, "");
            }
        }
    }

    /** A correction that waits must not vanish because the file is edited, or its accepted rows are read again. */
    private static boolean isOtherCorrection(Pending pending, Version version, Version waiting) {
        return WaitingCorrections.differ(version, waiting)
                && (version.rereads(waiting)
                        ? WaitingCorrections.base(pending, waiting).isPresent()
                        : WaitingCorrections.isCorrection(pending, waiting));
    }

    /** Ends what a version replaces at its path. */
    List<Finding> succeed(Pending pending, Version version) throws IOException {
        List<Relation> relations = new ArrayList<>();
        for (Version before : predecessors(pending, version, Set.of(Status.ACCEPTED))) {
            relations.add(relate(version, before));
        }
        Optional<Relation> edited = relations.stream()
                .filter(Relation::isEdit)
                .max(Comparator.comparing((Relation relation) -> relation.before()
                                .stored()
                                .sha256()
                                .equals(version.stored().sha256()))
                        .thenComparingLong(Relation::kept)
                        .thenComparing(Relation::before, rules.order()));
        if (edited.isPresent()) {
            Version before = edited.get().before();
            displacement.set(
                    pending,
                    before.id(),
                    edited.get().loss().isPresent() ? Status.OVERWRITTEN : Status.EDITED,
                    version.id());
            List<Version> emptied = before.stored().rows() == 0 ? doubtedLosses(pending, before) : List.of();
            if (emptied.isEmpty()) {
                pending.put(Links.inherit(pending, version, before));
            } else {
                joinLine(pending, version, emptied);
            }
            return withEarlierLosses(pending, version, edited.get());
        }
        Optional<Version> redated = redated(pending, version, Status.ACCEPTED);
        if (redated.isPresent()) {
            Version wrong = redated.get();
            return List.of(
                    haveSameTotals(version, wrong)
                            ? Finding.ofSuccessor(
                                    wrong, Message.of("doubt.redated").with("file", Finding.named(wrong)))
                            : Finding.ofSuccessor(
                                            wrong,
                                            Message.of("doubt.name-reused").with("file", Finding.named(wrong)))
                                    .withoutRecommendation());
        }
        // A path that has several versions was asked about before.
        if (relations.size() != 1
                || pending.at(version.path()).stream()
                                .filter(other -> other.status() == Status.ACCEPTED)
                                .count()
                        > 1) {
            return List.of();
        }
        if (rules.hasSeries()) {
            Finding reused = relations.get(0).loss().orElseThrow();
            return List.of(isNextPeriod(version, reused.other()) ? reused : reused.withoutRecommendation());
        }
        displacement.set(pending, relations.get(0).before().id(), Status.OVERWRITTEN, version.id());
        joinLine(pending, version, doubtedLosses(pending, relations.get(0).before()));
        return withEarlierLosses(pending, version, relations.get(0));
    }

    /**
     * The version whose date a new one corrects: it has the same totals, and an earlier date or the same day of another year.
     * Equal totals in a later month prove nothing, since rents repeat every month.
     */
    private Optional<Version> redated(Pending pending, Version version, Status status) throws IOException {
        if (!rules.hasSeries()
                || version.stored().file().wasCollected()
                || version.stored().rows() == 0) {
            return Optional.empty();
        }
        Optional<Version> last = pending.at(version.path()).stream()
                .filter(other -> other.status() == status && !other.id().equals(version.id()))
                .max(Version.BY_TURN)
                .filter(other -> !pending.isInFolder(other)
                        && (pending.isInFolder(version) || pending.isDeleted(version))
                        && Links.between(version, other).isEmpty()
                        && !WaitingCorrections.isCorrection(pending, other));
        Optional<LocalDate> now = lastDay(version);
        Optional<LocalDate> then = last.flatMap(Succession::lastDay);
        if (now.isEmpty() || then.isEmpty() || now.equals(then)) {
            return Optional.empty();
        }
        boolean isMended = now.get().isBefore(then.get())
                || now.get().withYear(then.get().getYear()).equals(then.get());
        if (!isMended) {
            return Optional.empty();
        }
        // The file may have been edited again before anyone answered.
        Version wrong = last.orElseThrow();
        Optional<Version> mended = endedEdits(pending, version)
                .filter(edit -> edit.modified().isAfter(wrong.modified()) && !edit.mayShareTime(wrong))
                .min(Comparator.comparing(Version::modified));
        return haveSameTotals(version, wrong) || (mended.isPresent() && haveSameTotals(mended.get(), wrong))
                ? last
                : Optional.empty();
    }

    /** The other contents of a version's path and time that were edited or left out. */
    static Stream<Version> endedEdits(Pending pending, Version version) {
        return pending.at(version.path()).stream()
                .filter(other -> other.status() == Status.EDITED || other.status() == Status.LEFT_OUT)
                .filter(other -> !other.id().equals(version.id()) && version.mayShareTime(other));
    }

    private static Optional<LocalDate> lastDay(Version version) {
        return version.facts()
                .date()
                .or(() -> version.facts().span().map(Span::last))
                .map(LocalDateTime::toLocalDate);
    }

    private boolean haveSameTotals(Version version, Version other) throws IOException {
        if (version.stored().rows() != other.stored().rows()) {
            return false;
        }
        List<Effect.Difference> totals = rows.totals(List.of(new Selection(version, RowSet.ALL)));
        return !totals.isEmpty() && totals.equals(rows.totals(List.of(new Selection(other, RowSet.ALL))));
    }

    /** Whether a version follows the one that it has overwritten, or has another sender. Only then is keeping both recommended. */
    private boolean isNextPeriod(Version version, Version before) throws IOException {
        boolean isLater = version.spans(before, Succession::hasMovedOn)
                .or(() -> lastDay(version).flatMap(now -> lastDay(before).map(now::isAfter)))
                .orElse(false);
        return RelationRules.areOfTwoSenders(version, before) || (isLater && !haveSameTotals(version, before));
    }

    /** The accepted versions of its path that count in place of an edit, since that waits, was left out, or was taken back. */
    List<Version> countingFor(Pending pending, Version edit) throws IOException {
        if (edit.status() == Status.ACCEPTED) {
            return List.of();
        }
        List<Version> found =
                new ArrayList<>(redated(pending, edit, Status.ACCEPTED).stream().toList());
        for (Version before : predecessors(pending, edit, Set.of(Status.ACCEPTED))) {
            if (!pending.isInFolder(before) && relate(edit, before).isEdit()) {
                found.add(before);
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** Whether a version is an edit of an accepted one of its path, other than these. */
    boolean editsAnyBesides(Pending pending, Version version, List<Version> others) throws IOException {
        for (Version before : predecessors(pending, version, Set.of(Status.ACCEPTED))) {
            if (others.stream().noneMatch(other -> other.id().equals(before.id()))
                    && relate(version, before).isEdit()) {
                return true;
            }
        }
        return false;
    }

    /** A line is a version with its edits. Puts a version into that of the last ended one that it edits, so that the two never both count. */
    private void joinLine(Pending pending, Version version, List<Version> ended) throws IOException {
        for (Version before : editable(pending, version, ended)) {
            if (relate(version, before).isEdit()) {
                join(pending, version, before);
                return;
            }
        }
    }

    static void join(Pending pending, Version edit, Version before) {
        if (Interventions.sameLine(pending, before).isEmpty()) {
            pending.put(Links.inherit(pending, edit, before));
        }
    }

    /** The ended versions whose line a version might join, the last first. None if an answer refers to its own line. */
    List<Version> editable(Pending pending, Version version, List<Version> ended) {
        if (!version.decision().line().equals(version.id())
                || version.decision().links().stream().anyMatch(link -> link.answer() != Answer.STORE)
                || (version.status() != Status.WAITING && pending.mayBeLinked(version.id()))) {
            return List.of();
        }
        return ended.stream()
                .filter(other -> other.status() == Status.EDITED || other.status() == Status.OVERWRITTEN)
                .filter(other ->
                        other.path().equals(version.path()) && other.stored().rows() > 0)
                .filter(other -> version.mayShareTime(other) && !isFurtherExport(version, other))
                .sorted(Version.BY_TURN.reversed())
                .toList();
    }

    /** An open doubt about lost rows passes to the successor. */
    List<Finding> withEarlierLosses(Pending pending, Version version, Relation relation) throws IOException {
        List<Finding> found = new ArrayList<>(relation.loss().stream().toList());
        for (Version lost : doubtedLosses(pending, relation.before())) {
            pending.put(lost.with(lost.decision().to(lost.status(), version.id())));
            relate(version, lost).loss().ifPresent(found::add);
        }
        return found;
    }

    /** The versions that an amber one has ended, and that its doubt is about. */
    static List<Version> doubtedLosses(Pending pending, Version version) {
        return version.decision().doubt().stream()
                .flatMap(doubt -> doubt.others().stream())
                .flatMap(id -> pending.find(id).stream())
                .filter(other -> other.decision().successor().equals(version.id()))
                .toList();
    }

    private List<Version> predecessors(Pending pending, Version version, Set<Status> wanted) {
        List<Version> found = pending.at(version.path());
        boolean isInFolder = pending.place(version.path())
                .filter(place -> place.version().equals(version.id()))
                .isPresent();
        found.removeIf(other -> other.id().equals(version.id())
                || !wanted.contains(other.status())
                || isFurtherExport(version, other)
                || (!isInFolder && other.modified().isAfter(version.modified()))
                || (!version.decision().line().equals(other.decision().line())
                        && Links.between(version, other).isPresent()));
        return found;
    }

    private boolean isFurtherExport(Version version, Version before) {
        if (version.stored().sha256().equals(before.stored().sha256())
                && !(rules.is(SeriesRules.Kind.SNAPSHOTS)
                        && version.facts().date().isEmpty())) {
            return false;
        }
        if (rules.is(SeriesRules.Kind.SNAPSHOTS)) {
            return !rules.day(version).equals(rules.day(before));
        }
        return rules.is(SeriesRules.Kind.OVERLAPPING)
                && version.date(ZoneOffset.UTC).isAfter(before.date(ZoneOffset.UTC));
    }
}
