package io.landfall.history.decision;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the likeliest answer about two versions that share rows. */
final class RepetitionAdvice {
    private static final int DAYS_OF_MONTH = 28;

    private final RelationRules rules;
    private final VersionRows rows;

    RepetitionAdvice(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    Answer recommend(Pending pending, Version version, Version other, Shared shared) throws IOException {
        if (rules.areOfTwoDates(version, other)) {
            boolean hasGrown = shared.equal().size() == other.stored().rows()
                    && version.stored().rows() > other.stored().rows()
                    && rules.isLater(version, other);
            if (hasGrown) {
                return Answer.REPLACE;
            }
            return areEqual(version, other, shared) && !recursMonthly(pending, version, other)
                    ? Answer.REFUSE
                    : Answer.ADD;
        }
        Optional<Span> span = version.facts().span();
        boolean isApart = RelationRules.areOfTwoSenders(version, other)
                || span.flatMap(own -> other.facts().span().filter(old -> !old.overlaps(own)))
                        .isPresent();
        if (isApart && shared.equal().isEmpty() && shared.mine().size() > 1) {
            return Answer.ADD;
        }
        if (rules.isCorrectedCopy(version, other, shared.mine().size())) {
            return standsFor(version, other, shared.theirs()) ? Answer.REPLACE : Answer.UPDATE;
        }
        if (rules.isCorrectedCopy(other, version, shared.mine().size())) {
            return standsFor(other, version, shared.mine()) ? Answer.REFUSE : Answer.UPDATE;
        }
        boolean isWithin = span.flatMap(own -> other.facts().span().filter(old -> !old.covers(own)))
                .isEmpty();
        boolean isOutdated = version.modified().isBefore(other.modified())
                && isWithin
                && 2 * shared.mine().size() > version.stored().rows();
        if (RelationRules.areOfTwoSenders(version, other)
                || shared.equal().size() == version.stored().rows()
                || isOutdated) {
            return Answer.REFUSE;
        }
        return standsFor(version, other, shared.theirs()) ? Answer.REPLACE : Answer.UPDATE;
    }

    /** Rents are equal month after month. Sales are not, as a third file of the sender shows, so an equal month was saved by mistake. */
    private boolean recursMonthly(Pending pending, Version version, Version other) throws IOException {
        if (version.facts().date().isEmpty()
                || RelationRules.areOfTwoSenders(version, other)
                || Math.abs(ChronoUnit.DAYS.between(rules.day(version), rules.day(other))) < DAYS_OF_MONTH) {
            return false;
        }
        Optional<Version> third = pending
                .all(each -> pending.counts(each)
                        && each.stored().rows() > 0
                        && each.sender().equals(version.sender())
                        && !each.id().equals(version.id())
                        && !each.id().equals(other.id()))
                .stream()
                .max(Comparator.comparing(rules::day).thenComparing(Version::id));
        return third.isEmpty()
                || Repetitions.isMost(
                        rows.compare(version, third.get(), By.VALUES).equal(), version, third.get())
                || haveOneTotal(version, third.get());
    }

    /** Where a column was added, no row is equal, but the total is. */
    private boolean haveOneTotal(Version version, Version other) throws IOException {
        Optional<?> total = firstTotal(version);
        return total.isPresent() && total.equals(firstTotal(other));
    }

    private Optional<?> firstTotal(Version version) throws IOException {
        return rows.effect(List.of(), List.of(new VersionRows.Selection(version, RowSet.ALL))).totals().stream()
                .findFirst();
    }

    /** Whether a version has most rows of another, and all of its time. */
    private static boolean standsFor(Version version, Version other, RowSet repeated) {
        boolean leavesRows = time(version)
                .flatMap(own -> time(other).filter(old -> !own.covers(old)))
                .isPresent();
        return 2 * repeated.size() > other.stored().rows() && !leavesRows;
    }

    private static Optional<Span> time(Version version) {
        return version.facts().recorded().or(version.facts()::span);
    }

    private static boolean areEqual(Version version, Version other, Shared shared) {
        return shared.equal().size()
                == Math.max(version.stored().rows(), other.stored().rows());
    }
}
