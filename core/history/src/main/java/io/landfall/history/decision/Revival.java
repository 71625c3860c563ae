package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Version;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lets versions count again when the amber one that ended them goes, or is kept beside them. */
final class Revival {
    private final Displacement displacement;
    private final Succession succession;
    private final Deliveries deliveries;

    Revival(RelationRules rules, Displacement displacement, Succession succession) {
        this.displacement = displacement;
        this.succession = succession;
        this.deliveries = new Deliveries(rules, displacement, succession);
    }

    /**
     * Of several edits of one file only the last comes back, and it is doubted again for what it lacks of the others. A delivery that
     * has come again meanwhile stays replaced.
     *
     * @return those that count now
     */
    List<Version> revive(Pending pending, List<Version> ended) throws IOException {
        for (Version version : ended.stream().sorted(Version.BY_TURN.reversed()).toList()) {
            boolean isOverwritten = version.status() == Status.OVERWRITTEN;
            Optional<Version> edit = edits(pending, version, Status.ACCEPTED).stream()
                    .findFirst()
                    .or(() -> isOverwritten ? replacedEdit(pending, version) : Optional.empty());
            if (edit.isEmpty()) {
                displacement.set(pending, version.id(), Status.ACCEPTED, "");
                settleDelivery(pending, version, List.of());
            } else if (isOverwritten) {
                leaveBehind(pending, edit.get(), version);
            }
        }
        return ended.stream()
                .flatMap(version -> pending.accepted(version.id()).stream())
                .toList();
    }

    /**
     * If a version was overwritten and counts again, only the latest file of its delivery stays.
     *
     * @param together what comes back with it, as it was before; its own edits among these stay too
     */
    void settleDelivery(Pending pending, Version before, List<Version> together) throws IOException {
        if (before.status() == Status.OVERWRITTEN
                && pending.accepted(before.id()).isPresent()) {
            Set<String> spared = together.stream()
                    .filter(other -> areOneFile(other, before))
                    .map(Version::id)
                    .collect(Collectors.toSet());
            Doubts.markAmber(pending, before.id(), deliveries.replace(pending, pending.get(before.id()), spared));
        }
    }

    /** The last of the others that is a later edit of an overwritten version, for the same time. */
    static Optional<Version> laterEdit(Version version, List<Version> others) {
        return others.stream()
                .filter(other -> version.status() == Status.OVERWRITTEN
                        && areOneFile(other, version)
                        && Version.BY_TURN.compare(other, version) > 0
                        && !hasMovedOn(other, version))
                .max(Version.BY_TURN);
    }

    /** Without a span, a version has moved on if its next edit also brings many new keys. */
    boolean isUndatedWindow(Version version, List<Version> others) throws IOException {
        Optional<Version> next = others.stream()
                .filter(other -> areOneFile(other, version) && Version.BY_TURN.compare(other, version) > 0)
                .min(Version.BY_TURN);
        return version.facts().span().isEmpty()
                && next.isPresent()
                && Succession.isClearlyFewer(
                        succession.kept(next.get(), version),
                        next.get().stored().rows());
    }

    private static boolean hasMovedOn(Version later, Version earlier) {
        return later.spans(earlier, Succession::hasMovedOn).orElse(false);
    }

    /** A version stays overwritten by an edit. What counts for that edit is doubted if it lacks the version's rows. */
    void leaveBehind(Pending pending, Version edit, Version lost) throws IOException {
        Optional<Version> counting = Interventions.inPlaceOf(pending, edit);
        if (counting.isPresent()) {
            String id = counting.get().id();
            Decision overwritten = lost.decision().to(Status.OVERWRITTEN, id);
            pending.put(lost.with(overwritten.linked(edit.decision().line(), overwritten.links())));
            Doubts.markAmber(
                    pending,
                    id,
                    succession.relate(counting.get(), lost).loss().stream().toList());
        }
    }

    /** An undo or a held change has no doubts in it. So what it leaves overwritten, or passes on, is doubted anew at its successor. */
    void doubtSuccessor(Pending pending, Version before, Version now) throws IOException {
        Optional<Version> counting = Interventions.inPlaceOf(pending, now);
        if (now.status() == Status.ACCEPTED || counting.isEmpty()) {
            return;
        }
        String id = counting.get().id();
        boolean wasOverwritten = before.status() == Status.OVERWRITTEN;
        boolean isPassedOn =
                wasOverwritten && !Interventions.inPlaceOf(pending, before).equals(counting);
        if (now.status() == Status.OVERWRITTEN || isPassedOn) {
            pending.put(now.with(now.decision().to(now.status(), id)));
            Doubts.markAmber(
                    pending,
                    id,
                    succession.relate(counting.get(), now).loss().stream().toList());
        } else if (wasOverwritten) {
            Decision decision = counting.get().decision();
            pending.put(counting.get().with(decision.doubting(decision.doubt().map(doubt -> doubt.without(now.id())))));
        }
    }

    /** A later edit of it that another file has replaced. */
    private static Optional<Version> replacedEdit(Pending pending, Version version) {
        return edits(pending, version, Status.REPLACED).stream()
                .filter(edit -> Version.BY_TURN.compare(edit, version) > 0)
                .filter(edit -> pending.find(edit.decision().successor())
                        .filter(next -> !areOneFile(next, version))
                        .isPresent())
                .max(Version.BY_TURN);
    }

    private static List<Version> edits(Pending pending, Version version, Status status) {
        return pending.all(other -> other.status() == status && areOneFile(other, version));
    }

    static boolean areOneFile(Version first, Version second) {
        return first.decision().line().equals(second.decision().line());
    }
}
