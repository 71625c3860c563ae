package io.landfall.history.decision;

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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds two forms of one period with nearly the same figures, of which one has a new sender in its title: that may be another name. */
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
        List<Finding> found = new ArrayList<>();
        for (Version other : counting) {
            if (RelationRules.areOfTwoSenders(version, other)
                    && (hasNewSender.test(version) || hasNewSender.test(other))
                    && version.mayShareTime(other)
                    && isRelevant.test(other)
                    && Links.between(version, other).isEmpty()
                    && areTwins(figures(version), figures(other))) {
                found.add(finding(version, other));
            }
        }
        return found;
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

    private Finding finding(Version version, Version other) {
        Senders senders = rules.contract().senders();
        Message text = Message.of("doubt.twin")
                .with("file", other.name())
                .with("sender", senders.nameOf(version.sender()))
                .with("other", senders.nameOf(other.sender()));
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
