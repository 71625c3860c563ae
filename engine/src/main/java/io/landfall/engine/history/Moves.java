package io.landfall.engine.history;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ends the version of a file that was moved to another sender, or renamed to another date. Its bytes are a new version there. A move
 * keeps the time of modification, which tells it from an equal list of the next month whose predecessor was archived.
 */
final class Moves {
    /** A scan may see the new name before it sees the old one go. A file that goes later than this was archived. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(10);

    private final Rules rules;
    private final Displacement displacement;

    Moves(Rules rules, Displacement displacement) {
        this.rules = rules;
        this.displacement = displacement;
    }

    /** Ends the version that an arriving one was moved from. The finding stands for a move that a person must confirm. */
    Optional<Finding> follow(Pending pending, Version version) throws IOException {
        Optional<Version> origin = origin(pending, version);
        if (origin.isEmpty()) {
            return ofRefusedMove(pending, version);
        }
        Version old = origin.get();
        if (isCertain(version, old)) {
            displacement.set(pending, old.id(), Status.REPLACED, version.id());
            return Optional.empty();
        }
        boolean isSavedAnew = !version.modified().equals(old.modified());
        if (old.status() != Status.ACCEPTED
                || (isSavedAnew && (isOfLaterDay(version, old) || rules.areTwoForms(version, old)))) {
            return Optional.empty();
        }
        boolean isCorrected = !old.stored().corrections().isEmpty();
        Finding moved = Finding.ofSuccessor(
                rules,
                old,
                isCorrected
                        ? Message.of("doubt.moved-uncorrected").with("file", old.name())
                        : Message.of("doubt.moved").with("file", old.name()));
        return Optional.of(isCorrected || isOfLaterDay(version, old) ? moved.withoutRecommendation() : moved);
    }

    /** If a file was left out where it had been moved to, it still counts for its old sender when it is edited. */
    private Optional<Finding> ofRefusedMove(Pending pending, Version edit) {
        return pending.at(edit.path()).stream()
                .filter(moved ->
                        moved.status() == Status.LEFT_OUT && !moved.id().equals(edit.id()))
                .flatMap(moved -> twins(pending, moved).stream().filter(old -> isCertain(moved, old)))
                .filter(old -> pending.counts(old)
                        && !pending.isInFolder(old)
                        && Succession.mayShareTime(edit, old)
                        && Links.between(edit, old).isEmpty())
                .findFirst()
                .map(old -> Finding.ofSuccessor(
                                rules, old, Message.of("doubt.moved-edited").with("file", old.name()))
                        .withoutRecommendation());
    }

    /** Ends a version that has left the folder just after its bytes were accepted under another name. */
    void leave(Pending pending, Version old, Instant now) throws IOException {
        for (Version twin : twins(pending, old)) {
            Instant sealed = twin.stored().sealedAt();
            if (twin.status() == Status.ACCEPTED
                    && sealed.isAfter(old.stored().sealedAt())
                    && now.isBefore(sealed.plus(MAX_DELAY))
                    && isCertain(twin, old)
                    && origin(pending, twin).equals(Optional.of(old))) {
                displacement.set(pending, old.id(), Status.REPLACED, twin.id());
                return;
            }
        }
    }

    /** Whether a version has ended for another with its bytes. It is compared again if its file returns. */
    boolean wasMovedAway(Pending pending, Version version) {
        return rules.hasSeries()
                && version.status() == Status.REPLACED
                && pending.find(version.decision().successor())
                        .filter(next -> !next.path().equals(version.path())
                                && next.stored()
                                        .sha256()
                                        .equals(version.stored().sha256()))
                        .isPresent();
    }

    /** Of equal lists, only that of the same date or else the latest may be the origin. The others were there before the move. */
    private Optional<Version> origin(Pending pending, Version version) {
        List<Version> twins = twins(pending, version);
        return twins.stream()
                .filter(twin -> twin.facts().date().equals(version.facts().date()) && !pending.isInFolder(twin))
                .findFirst()
                .or(() -> twins.stream()
                        .max(Comparator.comparing(twin -> twin.stored().sealedAt())))
                .filter(twin -> !pending.isInFolder(twin)
                        && pending.isInFolder(version)
                        && Links.between(version, twin).isEmpty());
    }

    private List<Version> twins(Pending pending, Version version) {
        if (!rules.hasSeries() || !rules.skipsCopies() || version.stored().rows() == 0) {
            return List.of();
        }
        return pending.withBytes(version.stored().sha256()).stream()
                .filter(twin -> Interventions.isActive(twin) && !twin.path().equals(version.path()))
                .toList();
    }

    /** A file that is older than its new date may be last month's list, copied from an archive. */
    private boolean isCertain(Version version, Version old) {
        return version.modified().equals(old.modified())
                && old.stored().corrections().isEmpty()
                && !(isOfLaterDay(version, old)
                        && rules.day(version).isAfter(LocalDate.ofInstant(version.modified(), ZoneOffset.MAX)));
    }

    private boolean isOfLaterDay(Version version, Version old) {
        return version.facts().date().isPresent() && rules.day(version).isAfter(rules.day(old));
    }
}
