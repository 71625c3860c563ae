package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The preset {@code landfall.delivery}: of the files of one delivery, the one that was modified last replaces the others. */
final class Deliveries {
    private final RelationRules rules;
    private final Displacement displacement;
    private final Succession succession;

    Deliveries(RelationRules rules, Displacement displacement, Succession succession) {
        this.rules = rules;
        this.displacement = displacement;
        this.succession = succession;
    }

    private enum Identity {
        SAME,
        UNCLEAR,
        OTHER
    }

    /** Ends the other versions of an accepted version's delivery, or the version itself if one of them is later. */
    List<Finding> replace(Pending pending, Version version, Set<String> spared) throws IOException {
        List<Version> same = related(pending, version).stream()
                .filter(other -> isSame(version, other) && !spared.contains(other.id()))
                .toList();
        Optional<Version> later =
                same.stream().filter(other -> rules.isLater(other, version)).max(rules.order());
        if (later.isPresent()) {
            displacement.set(pending, version.id(), Status.REPLACED, later.get().id());
            Doubts.markAmber(
                    pending,
                    later.get().id(),
                    succession.relate(later.get(), version).loss().stream().toList());
            return List.of();
        }
        return end(pending, version, same);
    }

    /** Ends the other versions of its delivery, later ones too, because a person has ordered that this one counts. */
    List<Finding> replaceByOrder(Pending pending, Version version) throws IOException {
        List<Version> same = related(pending, version).stream()
                .filter(other -> isSame(version, other))
                .toList();
        return end(pending, version, same);
    }

    private List<Finding> end(Pending pending, Version version, List<Version> same) throws IOException {
        List<Finding> found = new ArrayList<>();
        for (Version other : same) {
            displacement.set(pending, other.id(), Status.REPLACED, version.id());
            found.addAll(succession.withEarlierLosses(pending, version, succession.relate(version, other)));
        }
        return found;
    }

    /** The versions that may be of its delivery. */
    List<Finding> unclear(Pending pending, Version version, Predicate<Version> isRelevant) {
        return related(pending, version).stream()
                .filter(isRelevant)
                .map(other -> Finding.of(
                        Doubt.Topic.OVERLAP,
                        other,
                        other.stored().rows(),
                        other.sender().isEmpty() && !version.sender().isEmpty()
                                ? DoubtKind.CONFLICT
                                : DoubtKind.RESEMBLANCE,
                        Doubt.Answer.REPLACE))
                .toList();
    }

    private List<Version> related(Pending pending, Version version) {
        if (!rules.hasDeliveries() || version.stored().file().wasCollected()) {
            return List.of();
        }
        return pending.all(other -> other.status() == Status.ACCEPTED
                && identity(version, other) != Identity.OTHER
                && !other.id().equals(version.id())
                && !RelationRules.areOfTwoSenders(version, other)
                && Links.between(version, other).isEmpty());
    }

    private boolean isSame(Version version, Version other) {
        return identity(version, other) == Identity.SAME
                && version.sender().equals(other.sender())
                && (!version.sender().isEmpty()
                        || rules.contract().senders().all().isEmpty());
    }

    private Identity identity(Version version, Version other) {
        if (version.facts().delivery().isEmpty() || other.facts().delivery().isEmpty()) {
            return Identity.OTHER;
        }
        Version.DeliveryValues now = version.facts().delivery().get();
        Version.DeliveryValues before = other.facts().delivery().get();
        if (now.hash() != before.hash()
                || now.period().isPresent() != before.period().isPresent()) {
            return Identity.OTHER;
        }
        Identity byTime = now.period().isEmpty()
                ? Identity.SAME
                : identity(now.period().get(), before.period().orElseThrow());
        return byTime == Identity.SAME && now.many() ? Identity.UNCLEAR : byTime;
    }

    /** Without expected periods, times count by months, and a file must cover most of the other, so that weeks stay apart. */
    private Identity identity(Span now, Span before) {
        Optional<DeliveryRules> expected = rules.contract().arrival().deliveries();
        Function<LocalDateTime, LocalDate> start = time ->
                expected.orElse(DeliveryRules.MONTHLY).on(time.toLocalDate()).from();
        Duration overlap = Duration.between(
                Collections.max(List.of(now.first(), before.first())),
                Collections.min(List.of(now.last(), before.last())));
        boolean coversMost = overlap.multipliedBy(2).compareTo(Duration.between(before.first(), before.last())) >= 0;
        if (!start.apply(now.first()).equals(start.apply(before.first()))
                || !start.apply(now.last()).equals(start.apply(before.last()))) {
            return coversMost ? Identity.UNCLEAR : Identity.OTHER;
        }
        if (expected.isPresent() || coversMost) {
            return Identity.SAME;
        }
        return overlap.isNegative() ? Identity.OTHER : Identity.UNCLEAR;
    }
}
