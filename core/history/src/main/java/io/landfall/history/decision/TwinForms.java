package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.history.decision.VersionRows.FormFigure;
import io.landfall.reading.title.TitleColumns;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds two forms of one period that may be of one sender under two names. Either they have nearly the same figures and one name is
 * new, or a form of one name has replaced one of the other, and a closed period has prevented the merge.
 */
final class TwinForms {
    /** Equal figures with fewer significant digits in all may be chance. */
    private static final int MIN_DIGITS = 20;

    private final RelationRules rules;
    private final VersionRows rows;
    private final Map<Version.Stored, Set<FormFigure>> figures = new HashMap<>();

    TwinForms(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** The relevant versions counted before this change, or the open doubt is about them. */
    List<Finding> find(Pending pending, Version version, Predicate<Version> isRelevant) throws IOException {
        if (!rules.isForm() || TitleColumns.ofSender(rules.contract()).isEmpty() || !pending.counts(version)) {
            return List.of();
        }
        List<Version> counting = pending.all(pending::counts);
        Map<String, Long> forms =
                counting.stream().collect(Collectors.groupingBy(Version::sender, Collectors.counting()));
        Predicate<Version> hasNewSender = one -> forms.getOrDefault(one.sender(), 0L) == 1;
        Set<String> unmerged = unmerged(pending, version.sender());
        List<Finding> found = new ArrayList<>();
        for (Version other : counting) {
            if (!RelationRules.areOfTwoSenders(version, other)
                    || !version.mayShareTime(other)
                    || !isRelevant.test(other)
                    || Links.between(version, other).isPresent()) {
                continue;
            }
            if (unmerged.contains(other.sender())) {
                found.add(finding(version, other, true));
            } else if ((hasNewSender.test(version) || hasNewSender.test(other))
                    && areTwins(figures(version), figures(other))) {
                found.add(finding(version, other, false));
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** The senders with whom one has exchanged a form, unless a person has let forms of both count. */
    private static Set<String> unmerged(Pending pending, String sender) {
        Set<String> others = new HashSet<>();
        for (Version old : pending.all(version -> version.status() == Decision.Status.REPLACED)) {
            pending.find(old.decision().successor())
                    .filter(next -> RelationRules.areOfTwoSenders(old, next)
                            && !next.path().equals(old.path()))
                    .map(next -> List.of(old.sender(), next.sender()))
                    .filter(pair -> pair.contains(sender))
                    .ifPresent(others::addAll);
        }
        if (!others.isEmpty()) {
            List<Version> own = pending.all(version -> version.sender().equals(sender));
            pending.all(other -> own.stream().anyMatch(version -> Links.is(Doubt.Answer.ADD, version, other)))
                    .forEach(other -> others.remove(other.sender()));
        }
        return others;
    }

    private Set<FormFigure> figures(Version version) throws IOException {
        Set<FormFigure> known = figures.get(version.stored());
        if (known == null) {
            known = rows.figures(version);
            figures.put(version.stored(), known);
        }
        return known;
    }

    /** One corrected figure alters its totals too, so a third may differ. */
    private static boolean areTwins(Set<FormFigure> one, Set<FormFigure> other) {
        List<FormFigure> shared = one.stream().filter(other::contains).toList();
        int digits = shared.stream()
                .map(FormFigure::value)
                .distinct()
                .mapToInt(value -> value.precision())
                .sum();
        return 3 * shared.size() >= 2 * Math.max(one.size(), other.size()) && digits >= MIN_DIGITS;
    }

    private Finding finding(Version version, Version other, boolean areUnmerged) {
        Senders senders = rules.contract().senders();
        String sender = senders.nameOf(version.sender());
        String known = senders.nameOf(other.sender());
        Message text = areUnmerged
                ? Message.of("doubt.unmerged")
                        .with("file", other.name())
                        .with("sender", sender)
                        .with("other", known)
                : Message.of("doubt.twin")
                        .with("file", other.name())
                        .with("sender", sender)
                        .with("other", known);
        return new Finding(
                        Doubt.Topic.REPEATS,
                        other,
                        other.stored().rows(),
                        DoubtKind.CONFLICT,
                        Doubt.Answer.REPLACE,
                        text)
                .withoutRecommendation();
    }
}
