package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A correction that needs an answer is a version that waits beside the accepted one with the same bytes. */
public final class WaitingCorrections {
    private static final Set<Status> ENDED =
            Set.of(Status.EDITED, Status.OVERWRITTEN, Status.REPLACED, Status.LEFT_OUT);

    private WaitingCorrections() {}

    /** The version to which further corrections of an accepted one are added: one that waits beside it, or else itself. */
    public static Version latest(Version accepted, List<Version> atPath) {
        return atPath.stream()
                .filter(other -> waitsBeside(other, accepted))
                .max(Comparator.comparing((Version other) -> differ(other, accepted))
                        .thenComparing(other -> other.stored().sealedAt()))
                .orElse(accepted);
    }

    /** One with rows of another sender is replaced by the next correction, as in release 1.1. */
    private static boolean waitsBeside(Version version, Version accepted) {
        return version.status() == Status.WAITING
                && accepted.status() == Status.ACCEPTED
                && version.rereads(accepted)
                && version.decision()
                        .doubt()
                        .filter(doubt -> doubt.topic() == Doubt.Topic.FOREIGN)
                        .isEmpty();
    }

    static boolean differ(Version one, Version other) {
        return !one.stored().corrections().equals(other.stored().corrections());
    }

    /** The accepted version that a waiting one corrects or reads again. */
    static Optional<Version> base(Pending pending, Version version) {
        return pending.at(version.path()).stream()
                .filter(other -> waitsBeside(version, other))
                .findFirst();
    }

    static boolean isCorrection(Pending pending, Version version) {
        return base(pending, version).filter(old -> differ(old, version)).isPresent();
    }

    /**
     * A corrected key or date may bring back the uncorrected record of an earlier export, or displace another record.
     *
     * @param trial a fork in which the corrected version counts in place of the old one
     */
    static List<Finding> sideEffects(Pending before, Pending trial, Version old, Version corrected) {
        if (!differ(old, corrected)
                || corrected.stored().corrections().isEmpty()
                || old.stored().rows() != corrected.stored().rows()
                || !old.stored().contract().equals(corrected.stored().contract())) {
            return List.of();
        }
        return trial.touched().stream()
                .filter(id -> !id.equals(corrected.id()) || id.equals(old.id()))
                .filter(id -> !before.counting(id).equals(trial.counting(id.equals(old.id()) ? corrected.id() : id)))
                .map(before::get)
                .map(other -> new Finding(
                        Doubt.Topic.CORRECTED,
                        other,
                        0,
                        DoubtKind.LOSS,
                        Doubt.Answer.REFUSE,
                        Message.of("cell.doubt.displaces").with("file", other.name())))
                .toList();
    }

    /** Moves a renamed version, together with those that wait beside it or that it waits beside. */
    static void move(Pending pending, Version version, FileRef to) {
        Version accepted = base(pending, version).orElse(version);
        for (Version each : pending.at(version.path())) {
            if (each.id().equals(accepted.id()) || waitsBeside(each, accepted)) {
                pending.put(each.movedTo(to));
            }
        }
    }

    /** Ends what waited beside the versions that a fork has ended. A correction waits on if the same bytes still count. */
    static void endOutdated(Pending before, Pending fork) {
        for (String id : fork.touched()) {
            before.accepted(id)
                    .filter(any -> ENDED.contains(fork.get(id).status()))
                    .ifPresent(old -> endBeside(fork, old));
        }
    }

    private static void endBeside(Pending fork, Version old) {
        fork.accepted(fork.get(old.id()).decision().successor())
                .filter(next -> next.rereads(old))
                .ifPresent(next -> passPlace(fork, old, next));
        for (Version waiting : fork.at(old.path())) {
            Optional<Version> base = base(fork, waiting);
            if (waitsBeside(waiting, old) && !(base.isPresent() && differ(waiting, old))) {
                fork.put(waiting.with(waiting.decision().to(Status.EDITED, "")));
                passPlace(fork, waiting, base.orElse(old));
            }
        }
    }

    private static void passPlace(Pending fork, Version from, Version to) {
        fork.place(from.path())
                .filter(place -> place.version().equals(from.id()))
                .ifPresent(place ->
                        fork.put(new Place(place.file(), place.unit(), place.outcome(), to.id(), place.gone())));
    }
}
