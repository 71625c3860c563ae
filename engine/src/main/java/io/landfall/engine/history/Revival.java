package io.landfall.engine.history;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lets versions count again when the amber one that ended them goes, or is kept beside them. */
final class Revival {
    private final Displacement displacement;
    private final Succession succession;
    private final Deliveries deliveries;

    Revival(Rules rules, Displacement displacement, Succession succession) {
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
        List<Version> lastFirst = new ArrayList<>(ended);
        lastFirst.sort(Comparator.comparing(Version::modified).reversed());
        for (Version version : lastFirst) {
            boolean isOverwritten = version.status() == Status.OVERWRITTEN;
            Optional<Version> edit =
                    edits(pending, version, Status.ACCEPTED).stream().findFirst();
            if (edit.isPresent()) {
                if (isOverwritten) {
                    doubt(pending, edit.get(), version);
                }
            } else if (!isOverwritten || !hasReplacedEdit(pending, version)) {
                displacement.set(pending, version.id(), Status.ACCEPTED, "");
                settleDelivery(pending, version);
            }
        }
        return ended.stream()
                .flatMap(version -> pending.accepted(version.id()).stream())
                .toList();
    }

    /** If a version was overwritten and counts again, only the latest file of its delivery stays. */
    void settleDelivery(Pending pending, Version before) throws IOException {
        if (before.status() == Status.OVERWRITTEN
                && pending.accepted(before.id()).isPresent()) {
            Doubts.note(pending, before.id(), deliveries.replace(pending, pending.get(before.id())));
        }
    }

    /** Whether it is overwritten, and one of the others is a later edit of it for the same time. */
    static boolean isEarlierEdit(Version version, List<Version> others) {
        return version.status() == Status.OVERWRITTEN
                && others.stream()
                        .anyMatch(other -> other.decision()
                                        .line()
                                        .equals(version.decision().line())
                                && other.modified().isAfter(version.modified())
                                && !hasMovedOn(other, version));
    }

    private static boolean hasMovedOn(Version later, Version earlier) {
        return later.facts()
                .span()
                .flatMap(now -> earlier.facts().span().filter(before -> Succession.hasMovedOn(now, before)))
                .isPresent();
    }

    private void doubt(Pending pending, Version edit, Version lost) throws IOException {
        pending.put(lost.with(lost.decision().to(Status.OVERWRITTEN, edit.id())));
        Doubts.note(
                pending,
                edit.id(),
                succession.relate(edit, lost).loss().stream().toList());
    }

    /** Whether another file has replaced a later edit of it. */
    private static boolean hasReplacedEdit(Pending pending, Version version) {
        return edits(pending, version, Status.REPLACED).stream()
                .filter(edit -> !edit.modified().isBefore(version.modified()))
                .flatMap(edit -> pending.find(edit.decision().successor()).stream())
                .anyMatch(next ->
                        !next.decision().line().equals(version.decision().line()));
    }

    private static List<Version> edits(Pending pending, Version version, Status status) {
        return pending.all(other -> other.status() == status
                && other.decision().line().equals(version.decision().line()));
    }
}
