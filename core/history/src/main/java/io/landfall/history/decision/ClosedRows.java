package io.landfall.history.decision;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Closing.Move;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what a fork does to the rows of closed periods, exact to the day. Rows without a date are in no period. */
final class ClosedRows {
    private final RelationRules rules;
    private final VersionRows rows;
    private final Effects effects;
    private final TotalRules totals;

    ClosedRows(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
        this.effects = new Effects(rules, rows);
        this.totals = TotalRules.of(rules.contract());
    }

    boolean areTouched(Pending before, Pending fork) throws IOException {
        return !moves(before, fork).isEmpty();
    }

    /** Of the periods that are closed before the fork. It reads nothing if no version reaches into one. */
    List<Move> moves(Pending before, Pending fork) throws IOException {
        if (before.closed().isEmpty()) {
            return List.of();
        }
        Effects.Turn turn = Effects.turn(before, fork);
        List<CalendarPeriod> near = before.closed().stream()
                .filter(period -> Stream.concat(turn.ending().stream(), turn.beginning().stream())
                        .anyMatch(each -> reaches(each.version(), period)))
                .toList();
        if (!near.isEmpty() && comparesTimes()) {
            // The commit needs this effect anyway, and it clears an export that only repeats the closed periods.
            Effect whole = rows.effect(turn.ending(), turn.beginning());
            near = near.stream()
                    .filter(period -> whole.inexact() || period.mayHave(whole))
                    .toList();
        }
        List<Move> moves = new ArrayList<>();
        for (CalendarPeriod period : near) {
            Effect effect = rows.effect(within(turn.ending(), period), within(turn.beginning(), period));
            if (!effect.slices().isEmpty()) {
                moves.add(new Move(period, effects.withLastDates(effect, before, fork, slice -> period)));
            }
        }
        return Collections.unmodifiableList(moves);
    }

    /** All rows that count in a period, as if they were added, with all their totals. */
    Effect content(Pending pending, CalendarPeriod period) throws IOException {
        List<Selection> counting = totals.taken(pending.all(pending::counts), days(period)).stream()
                .map(version -> new Selection(version, pending.counting(version.id())))
                .toList();
        List<Selection> taken = within(counting, period);
        Effect added = rows.effect(List.of(), taken);
        Effect.Slice all = new Effect.Slice("", "", Optional.empty(), added.added(), 0, 0, rows.totals(taken));
        return new Effect(List.of(all), added.inexact());
    }

    /** Rows are equal whatever their time, if that is not among their own cells. */
    private boolean comparesTimes() {
        DatasetContract contract = rules.contract();
        String time = totals.time().orElse("");
        return !contract.reading().fromSheet().contains(time)
                && !contract.reading().fromGroup().containsKey(time)
                && !contract.series().flatMap(SeriesRules::dateColumn).equals(totals.time());
    }

    boolean reaches(Version version, CalendarPeriod period) {
        return totals.touches(version, days(period));
    }

    private static Days days(CalendarPeriod period) {
        return new Days(period.first(), period.last());
    }

    /** Any row of a version that can't be read may be in the period. */
    private List<Selection> within(List<Selection> selections, CalendarPeriod period) throws IOException {
        List<Selection> found = new ArrayList<>();
        for (Selection each : selections) {
            Version version = each.version();
            if (reaches(version, period)) {
                RowSet dated = totals.isSnapshots() ? RowSet.ALL : rows.within(version, period.span());
                RowSet taken =
                        rows.isDamaged(version) ? each.rows() : each.rows().intersect(dated);
                if (!taken.isEmpty()) {
                    found.add(new Selection(version, taken));
                }
            }
        }
        return found;
    }
}
