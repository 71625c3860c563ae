package io.landfall.history.decision;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Calculates the effect of what a fork has changed. Questions, previews and commits all get theirs here. */
final class Effects {
    private final RelationRules rules;
    private final VersionRows rows;

    Effects(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** The rows that stop counting, and those that start. */
    record Turn(List<Selection> ending, List<Selection> beginning) {}

    Effect of(Pending before, Pending fork) throws IOException {
        Turn turn = turn(before, fork);
        if (turn.ending().isEmpty() && turn.beginning().isEmpty()) {
            return Effect.NONE;
        }
        return withLastDates(
                rows.effect(turn.ending(), turn.beginning()),
                before,
                fork,
                slice -> CalendarPeriod.on(
                        CalendarPeriod.Length.MONTH,
                        YearMonth.parse(slice.month()).atDay(1)));
    }

    static Turn turn(Pending before, Pending fork) {
        List<Selection> ending = new ArrayList<>();
        List<Selection> beginning = new ArrayList<>();
        for (String id : new TreeSet<>(fork.touched())) {
            Version now = fork.get(id);
            Version old = before.find(id).orElse(now);
            RowSet staying = old.stored().file().equals(now.stored().file())
                            && old.sender().equals(now.sender())
                    ? before.counting(id).intersect(fork.counting(id))
                    : RowSet.NONE;
            select(ending, old, before.counting(id).minus(staying));
            select(beginning, now, fork.counting(id).minus(staying));
        }
        return new Turn(ending, beginning);
    }

    private static void select(List<Selection> selections, Version version, RowSet rows) {
        if (rows.sizeAmong(version.stored().rows()) > 0) {
            selections.add(new Selection(version, rows));
        }
    }

    /** The total of snapshots is that of each sender's last date in a period. The first slice of that period gets it. */
    Effect withLastDates(Effect effect, Pending before, Pending fork, Function<Effect.Slice, CalendarPeriod> periodOf)
            throws IOException {
        if (!rules.is(SeriesRules.Kind.SNAPSHOTS)) {
            return effect;
        }
        Set<List<String>> totalled = new HashSet<>();
        List<Effect.Slice> slices = new ArrayList<>();
        boolean inexact = effect.inexact();
        for (Effect.Slice slice : effect.slices()) {
            CalendarPeriod period = periodOf.apply(slice);
            Effect ofLast = totalled.add(List.of(slice.sender(), period.id()))
                    ? rows.effect(last(before, slice, period), last(fork, slice, period))
                    : Effect.NONE;
            inexact |= ofLast.inexact();
            slices.add(new Effect.Slice(
                    slice.sender(),
                    slice.month(),
                    slice.span(),
                    slice.added(),
                    slice.changed(),
                    slice.removed(),
                    ofLast.totals()));
        }
        return new Effect(slices, inexact);
    }

    private List<Selection> last(Pending pending, Effect.Slice slice, CalendarPeriod period) {
        List<Version> all = pending.all(version -> version.sender().equals(slice.sender())
                && version.stored().rows() > 0
                && period.covers(rules.day(version), rules.day(version))
                && pending.counts(version));
        Optional<LocalDate> day = all.stream().map(rules::day).max(Comparator.naturalOrder());
        return all.stream()
                .filter(version -> day.equals(Optional.of(rules.day(version))))
                .map(version -> new Selection(version, pending.counting(version.id())))
                .toList();
    }
}
