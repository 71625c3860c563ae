package io.landfall.history.decision;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.Optional;

/**
 * Without a key, an update can't recognise every corrected row, such as one with another date. Such a row may count twice wherever
 * both versions are left with rows without a pair in the time that they share.
 */
final class UnpairedRows {
    private final RelationRules rules;
    private final VersionRows rows;

    UnpairedRows(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** How many rows of two versions may count twice. */
    long between(Pending pending, String id, String otherId) throws IOException {
        Version version = pending.get(id);
        Version other = pending.get(otherId);
        if (!rules.key().isEmpty() || id.equals(otherId) || !pending.counts(version) || !pending.counts(other)) {
            return 0;
        }
        VersionRows.Shared pairs = rows.compare(version, other, rules.updatesBy());
        if (Links.leaveRows(version, other, pairs.mine().size())) {
            pairs = rows.compare(version, other, By.VALUES);
        }
        return Math.min(left(pending, version, pairs.mine(), other), left(pending, other, pairs.theirs(), version));
    }

    private long left(Pending pending, Version version, RowSet paired, Version other) throws IOException {
        Optional<Span> span = other.facts().span();
        RowSet shared = span.isEmpty() || version.facts().span().isEmpty() || rules.is(SeriesRules.Kind.SNAPSHOTS)
                ? RowSet.ALL
                : rows.within(version, span.get());
        return shared.minus(paired)
                .minus(pending.ended(version.id()))
                .sizeAmong(version.stored().rows());
    }

    /** Records that a person lets them count. An edit asks again. */
    void accept(Pending pending, String id, String otherId) throws IOException {
        long count = between(pending, id, otherId);
        if (count > 0) {
            pending.put(Links.add(pending.get(id), pending.get(otherId), Doubt.Answer.STORE, count));
        }
    }

    /** Whether there are more of them than a person has accepted. */
    boolean areOpen(Pending pending, Version version, Version other) throws IOException {
        long count = between(pending, version.id(), other.id());
        return count > 0 && !Links.accepts(version, other, count) && !Links.accepts(other, version, count);
    }
}
