package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.total.UnitTotals;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects an effect. The result does not depend on the order or the portions in which it is given. */
final class Slices {
    private final RowShape shape;
    private final Map<String, Map<Integer, Open>> bySender = new TreeMap<>();

    Slices(RowShape shape) {
        this.shape = shape;
    }

    /** The rows that may be pairs: those of a sender, and of snapshots those of one day. */
    record Group(String sender, Optional<LocalDate> day) {
        Bounds times(Bounds ofRows) {
            return day.map(date -> Bounds.of(new Span(date.atStartOfDay(), date.atStartOfDay())))
                    .orElse(ofRows);
        }
    }

    private static final class Open {
        private Bounds times = Bounds.NONE;
        private long begun;
        private long ended;
        private long changed;
        private final Map<String, Map<String, BigDecimal>> sums = new HashMap<>();
    }

    private Open slice(Group group, int month) {
        return bySender.computeIfAbsent(group.sender(), any -> new TreeMap<>())
                .computeIfAbsent(
                        group.day().isEmpty()
                                ? month
                                : Micros.month(group.times(Bounds.NONE).first()),
                        any -> new Open());
    }

    /** Takes the rows that have no equal on the other side. */
    void count(Group group, List<RowSummary.Month> months, boolean begins) {
        for (RowSummary.Month month : months) {
            Open slice = slice(group, Micros.month(month.times().last()));
            slice.times = slice.times.plus(group.times(month.times()));
            slice.begun += begins ? month.rows() : 0;
            slice.ended += begins ? 0 : month.rows();
        }
    }

    /** So many of the counted rows of each side are pairs. */
    void pair(Group group, int month, long rows) {
        slice(group, month).changed += rows;
    }

    void add(Group group, List<RowSummary.Month> months, boolean begins) {
        for (RowSummary.Month month : months) {
            for (RowSummary.Sum sum : month.sums()) {
                slice(group, Micros.month(month.times().last()))
                        .sums
                        .computeIfAbsent(sum.column(), any -> new TreeMap<>())
                        .merge(sum.unit(), begins ? sum.amount() : sum.amount().negate(), BigDecimal::add);
            }
        }
    }

    Effect effect() {
        List<Effect.Slice> slices = new ArrayList<>();
        bySender.forEach((sender, months) -> months.forEach((month, open) -> {
            List<Effect.Difference> totals = shape.sums().stream()
                    .flatMap(measure ->
                            differences(measure.column(), open.sums.getOrDefault(measure.column(), Map.of())))
                    .toList();
            if (open.begun + open.ended > 0 || !totals.isEmpty()) {
                slices.add(new Effect.Slice(
                        sender,
                        Micros.monthName(month),
                        open.times.span(),
                        open.begun - open.changed,
                        open.changed,
                        open.ended - open.changed,
                        totals));
            }
        }));
        return new Effect(slices);
    }

    private Stream<Effect.Difference> differences(String column, Map<String, BigDecimal> byUnit) {
        TotalRules rules = TotalRules.of(shape.rules().contract());
        List<UnitTotals.Part> parts =
                rules.units(List.copyOf(byUnit.entrySet())).parts();
        return parts.stream()
                .filter(part -> part.total().signum() != 0
                        && !rules.neverAdds(part.spellings().get(0)))
                .map(part -> {
                    BigDecimal amount = part.total().stripTrailingZeros();
                    return new Effect.Difference(
                            column,
                            shape.rules().contract().titleOf(column),
                            part.spellings().get(0),
                            amount.setScale(
                                    Math.max(amount.scale(), shape.type(column).scale()), RoundingMode.UNNECESSARY));
                });
    }
}
