package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.Doubts.Case;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Carries out an answer to the question about a version. */
final class Answering {
    private final RelationRules rules;
    private final VersionRows rows;
    private final Displacement displacement;
    private final Revival revival;
    private final UnpairedRows unpaired;

    Answering(RelationRules rules, VersionRows rows, Displacement displacement, Revival revival) {
        this.rules = rules;
        this.rows = rows;
        this.displacement = displacement;
        this.revival = revival;
        this.unpaired = new UnpairedRows(rules, rows);
    }

    /** A fork in which the answer is carried out. */
    Pending answered(Pending pending, Case open, Answer answer) throws IOException {
        Pending fork = pending.fork();
        if (answer == Answer.REFUSE) {
            leaveOut(fork, fork.get(open.id()));
            return fork;
        }
        fork.merge(open.trial());
        List<Finding> deferred = answer == Answer.REPLACE ? List.of() : open.deferred();
        List<Version> others = open.findings().stream()
                .filter(finding -> !deferred.contains(finding))
                .map(finding -> fork.get(finding.other().id()))
                .toList();
        List<Version> earlierEdits = new ArrayList<>();
        List<Version> kept = new ArrayList<>();
        for (Finding finding : open.findings()) {
            Version other = fork.get(finding.other().id());
            if (finding.topic() == Topic.CORRECTED || deferred.contains(finding)) {
                continue;
            }
            if (finding.isOnlyAccepted()) {
                fork.put(Links.add(fork.get(open.id()), other, Answer.STORE, finding.rows()));
            } else if (answer == Answer.REPLACE
                    || (answer == Answer.UPDATE && finding.isOfSuccessor())
                    || (finding.topic() == Topic.FEWER_ROWS
                            && open.others().stream()
                                    .anyMatch(id -> open.trial().accepted(id).isPresent()))) {
                // Beside a repetition, the answer is about that; a shorter or redated edit still replaces the version
                // before.
                displacement.set(fork, other.id(), Status.REPLACED, open.id());
            } else if (Revival.laterEdit(other, others).isPresent()
                    && !(answer == Answer.UPDATE && !rules.key().isEmpty() && revival.isUndatedWindow(other, others))) {
                earlierEdits.add(other);
            } else {
                kept.add(other);
            }
        }
        keepWindows(fork, kept);
        for (Version other : kept) {
            keepBoth(fork, open.id(), fork.get(other.id()), answer);
        }
        for (Version other : kept) {
            revival.settleDelivery(fork, other, kept);
        }
        earlierEdits.sort(Version.BY_TURN.reversed());
        for (Version earlier : earlierEdits) {
            revival.leaveBehind(
                    fork,
                    fork.get(Revival.laterEdit(earlier, others).orElseThrow().id()),
                    earlier);
        }
        if (answer == Answer.UPDATE) {
            for (String other : open.others()) {
                unpaired.accept(fork, open.id(), other);
            }
            updateEndedRows(fork, open.id());
        }
        Version version = fork.get(open.id());
        fork.put(version.with(version.decision().doubting(Optional.empty())));
        if (version.status() == Status.ACCEPTED) {
            Doubts.markAmber(fork, open.id(), deferred);
        }
        return fork;
    }

    /** Accepts the findings about an amber version as they are. */
    void confirm(Pending pending, String id, List<Finding> findings) throws IOException {
        for (Finding finding : findings) {
            Version other = finding.other();
            if (other.status() != Status.ACCEPTED) {
                displacement.set(pending, other.id(), Status.REPLACED, id);
            } else if (finding.isOnlyAccepted()) {
                pending.put(Links.add(pending.get(id), other, Answer.STORE, finding.rows()));
            } else if (Links.between(pending.get(id), other).isPresent()) {
                pending.put(Links.widen(pending.get(id), other, finding.rows()));
                pending.put(Links.widen(pending.get(other.id()), pending.get(id), finding.rows()));
                unpaired.accept(pending, id, other.id());
            } else if (pending.counts(other) && pending.counts(pending.get(id))) {
                keepBoth(pending, id, other, Answer.ADD);
            }
        }
    }

    /** Edits of one file that come back together have moved on in time, so each updates the one before. */
    private void keepWindows(Pending fork, List<Version> kept) throws IOException {
        Map<String, Version> lastOfLine = new HashMap<>();
        for (Version window : kept.stream()
                .filter(version -> version.status() != Status.ACCEPTED)
                .distinct()
                .sorted(Version.BY_TURN)
                .toList()) {
            Version before = lastOfLine.put(window.decision().line(), window);
            if (before != null) {
                Decision accepted = window.decision().to(Status.ACCEPTED, "");
                displacement.put(fork, window.with(accepted.linked(window.id(), accepted.links())));
                keepBoth(fork, window.id(), fork.get(before.id()), Answer.UPDATE);
            }
        }
    }

    /** What an amber version has ended counts again. */
    private void leaveOut(Pending fork, Version version) throws IOException {
        displacement.set(fork, version.id(), Status.LEFT_OUT, "");
        if (version.status() == Status.ACCEPTED) {
            revival.revive(fork, fork.all(other -> other.decision().successor().equals(version.id())));
        }
    }

    private void keepBoth(Pending fork, String id, Version other, Answer answer) throws IOException {
        Version version = fork.get(id);
        if (version.decision().line().equals(other.decision().line())) {
            Version split = version.decision().line().equals(id) ? other : version;
            displacement.put(
                    fork,
                    split.with(
                            split.decision().linked(split.id(), split.decision().links())));
        }
        if (other.status() != Status.ACCEPTED) {
            displacement.set(fork, other.id(), Status.ACCEPTED, "");
        }
        long shared = Math.max(
                rows.compare(version, other, answer == Answer.UPDATE ? rules.updatesBy() : rules.pairsBy())
                        .mine()
                        .size(),
                rows.compare(version, other, By.VALUES).mine().size());
        // Corrected rows update their original, also if that came second.
        if (answer == Answer.UPDATE && rules.isCorrectedCopy(other, version, shared)) {
            displacement.put(fork, Links.add(fork.get(other.id()), fork.get(id), answer, shared));
        } else {
            displacement.put(fork, Links.add(fork.get(id), fork.get(other.id()), answer, shared));
        }
    }

    /** Rows that were updated before are updated by this version too, so that they stay ended if the version in between goes. */
    private void updateEndedRows(Pending fork, String id) throws IOException {
        Version version = fork.get(id);
        if (rules.displacesByTime()) {
            return;
        }
        Predicate<Version> wanted = other -> !other.id().equals(id)
                && !fork.ended(other.id()).isEmpty()
                && rules.shareKeys(version, other)
                && !rules.areOfTwoDates(version, other)
                && Links.between(version, other).isEmpty();
        for (VersionRows.Shared shared : rows.find(
                version, rules.updatesBy(), other -> fork.accepted(other).filter(wanted), Integer.MAX_VALUE)) {
            if (shared.theirs().minus(fork.ended(shared.other())).isEmpty()) {
                fork.put(Links.add(
                        fork.get(id),
                        fork.get(shared.other()),
                        Answer.UPDATE,
                        shared.mine().size()));
                unpaired.accept(fork, id, shared.other());
            }
        }
    }
}
