package io.landfall.history.decision;

import static java.time.temporal.ChronoUnit.DAYS;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Ends the version of a file that was moved to another sender, or renamed to another date. Its bytes are a new version there. A move
 * keeps the time of modification, which distinguishes it from an equal list of the next month whose predecessor was archived.
 */
final class Moves {
    /** A scan may see the new name before it sees the old one go. A file that goes later than this was archived. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(10);

    private final RelationRules rules;
    private final Displacement displacement;
    private final Succession succession;

    Moves(RelationRules rules, Displacement displacement, Succession succession) {
        this.succession = succession;
        this.rules = rules;
        this.displacement = displacement;
    }

    /** Ends the version that an arriving one was moved from. The finding stands for a move that a person must confirm. */
    Optional<Finding> follow(Pending pending, Version version) throws IOException {
        Optional<Version> origin = origin(pending, version);
        if (origin.isEmpty()) {
            return leftBehind(pending, version);
        }
        Version old = origin.get();
        if (isCertain(version, old)) {
            displacement.set(pending, old.id(), Status.REPLACED, version.id());
            return leftBehind(pending, version);
        }
        boolean isSavedAnew = !version.modified().equals(old.modified());
        return old.status() == Status.ACCEPTED && (!isSavedAnew || mayBeMended(version, old))
                ? Optional.of(moved(version, old))
                : leftBehind(pending, version);
    }

    private Finding moved(Version version, Version old) {
        boolean isCorrected = !old.stored().corrections().isEmpty();
        Finding moved = Finding.ofSuccessor(
                old,
                isCorrected
                        ? Message.of("doubt.moved-uncorrected").with("file", old.name())
                        : Message.of("doubt.moved").with("file", old.name()));
        return isCorrected || isOfLaterDay(version, old) ? moved.withoutRecommendation() : moved;
    }

    /** The version that an accepted one may have been moved from, and that still counts. Archiving both ends no open doubt. */
    Optional<Finding> doubted(Pending pending, Version version) throws IOException {
        List<String> asked = version.decision()
                .doubt()
                .filter(doubt -> !doubt.options().isEmpty())
                .map(Doubt::others)
                .orElse(List.of());
        Optional<Finding> moved = twins(pending, version).stream()
                .filter(old -> (pending.isInFolder(version) || asked.contains(old.id()))
                        && mayHaveMoved(pending, version, old))
                .max(Comparator.comparing(old -> old.stored().sealedAt()))
                .map(old -> moved(version, old).withoutRecommendation());
        return moved.isPresent() || version.decision().doubt().isEmpty()
                ? moved
                : leftBehind(pending, version).filter(finding -> asksToSucceed(version, finding.other()));
    }

    private static boolean asksToSucceed(Version version, Version old) {
        return version.decision()
                .doubt()
                .filter(doubt -> doubt.topic() == Doubt.Topic.NAME_REUSED
                        && doubt.others().contains(old.id()))
                .isPresent();
    }

    private boolean mayHaveMoved(Pending pending, Version version, Version old) {
        return version.stored().sealedAt().isAfter(old.stored().sealedAt())
                && pending.counts(old)
                && (mayBeMended(version, old) || asksToSucceed(version, old))
                && !pending.isInFolder(old)
                && Links.between(version, old).isEmpty();
    }

    /**
     * Other content of a file that still counts under a former name. Either the move was not accepted before the file was edited, or an
     * edit was not accepted before the file was moved. Both can happen several times.
     */
    private Optional<Finding> leftBehind(Pending pending, Version version) throws IOException {
        Deque<Version> due = new ArrayDeque<>(beforeMove(pending, version));
        Set<String> seen = new HashSet<>(Set.of(version.id()));
        while (!due.isEmpty()) {
            Version former = due.remove();
            if (!seen.add(former.id()) || Links.between(version, former).isPresent()) {
                continue;
            }
            if (former.status() != Status.ACCEPTED) {
                due.addAll(succession.countingFor(pending, former));
                due.addAll(beforeMove(pending, former));
                // The question stays if the former name is used again.
                pending.at(former.path()).stream()
                        .filter(old -> asksToSucceed(version, old) && !pending.isInFolder(old))
                        .forEach(due::add);
            } else if (pending.counts(former)
                    && !former.stored().sha256().equals(version.stored().sha256())) {
                Message text = Message.of("doubt.moved-edited").with("file", former.name());
                return Optional.of(Finding.ofSuccessor(former, text).withoutRecommendation());
            }
        }
        return Optional.empty();
    }

    /** The versions from which this one was moved, or one of its earlier edits. */
    private List<Version> beforeMove(Pending pending, Version version) {
        return Stream.concat(Stream.of(version), Succession.endedEdits(pending, version))
                .flatMap(moved ->
                        sameBytes(pending, moved).filter(old -> isCertain(moved, old) && !pending.isInFolder(old)))
                .toList();
    }

    /** Ends a version that has left the folder just after its bytes were accepted under another name. If it is unclear, that is amber. */
    void leave(Pending pending, Version old, Instant now) throws IOException {
        for (Version twin : twins(pending, old)) {
            Instant sealed = twin.stored().sealedAt();
            if (twin.status() == Status.ACCEPTED
                    && sealed.isAfter(old.stored().sealedAt())
                    && now.isBefore(sealed.plus(MAX_DELAY))
                    && twin.modified().equals(old.modified())
                    && origin(pending, twin).equals(Optional.of(old))) {
                if (isCertain(twin, old)) {
                    displacement.set(pending, old.id(), Status.REPLACED, twin.id());
                    break;
                }
                Doubts.markAmber(pending, twin.id(), List.of(moved(twin, old)));
            }
        }
        for (Version twin : twins(pending, old)) {
            if (twin.status() != Status.ACCEPTED || !pending.isInFolder(twin)) {
                continue;
            }
            if (mayHaveMoved(pending, twin, pending.get(old.id()))) {
                Doubts.markAmber(pending, twin.id(), List.of(moved(twin, old)));
            } else if (isCertain(twin, old)) {
                Doubts.markAmber(
                        pending, twin.id(), leftBehind(pending, twin).stream().toList());
            }
        }
    }

    /** Has the doubts reviewed that a version raised by leaving the folder. */
    void comeBack(Pending pending, Version version) {
        twins(pending, version).stream()
                .filter(twin -> twin.status() == Status.ACCEPTED
                        && twin.decision().doubt().isPresent())
                .forEach(pending::put);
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
        return sameBytes(pending, version).filter(Interventions::isActive).toList();
    }

    private Stream<Version> sameBytes(Pending pending, Version version) {
        if (!rules.hasSeries() || !rules.skipsCopies() || version.stored().rows() == 0) {
            return Stream.empty();
        }
        return pending.withBytes(version.stored().sha256()).stream()
                .filter(twin -> twin.status() != Status.ERASED && !twin.path().equals(version.path()));
    }

    /** A file that is older than its new date may be last month's list, copied from an archive. */
    private boolean isCertain(Version version, Version old) {
        return version.modified().equals(old.modified())
                && old.stored().corrections().isEmpty()
                && !(isOfLaterDay(version, old)
                        && rules.day(version).isAfter(LocalDate.ofInstant(version.modified(), ZoneOffset.MAX)));
    }

    /**
     * Whether equal bytes may be one file under a mended name. A later date is that of the next period, unless the old file was
     * already saved around that date, and the new one followed within half a period.
     */
    private boolean mayBeMended(Version version, Version old) {
        if (rules.areTwoForms(version, old) && !version.modified().equals(old.modified())) {
            return false;
        }
        if (!isOfLaterDay(version, old)) {
            return true;
        }
        long period = DAYS.between(rules.day(old), rules.day(version));
        long late = DAYS.between(rules.day(version), LocalDate.ofInstant(old.modified(), ZoneOffset.UTC));
        Duration delay =
                Duration.between(old.stored().sealedAt(), version.stored().sealedAt());
        return -period < 2 * late && late < period && delay.multipliedBy(2).compareTo(Duration.ofDays(period)) < 0;
    }

    private boolean isOfLaterDay(Version version, Version old) {
        return version.facts().date().isPresent() && rules.day(version).isAfter(rules.day(old));
    }
}
