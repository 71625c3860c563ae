package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.format.value.Rounding;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.TotalLabel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Proves the lines around the payments of an account, which may look just like them: the turnover of each side, and two balances that
 * differ by the payments. A total and a lost first row differ by them too, so balances also need the turnovers, or their names.
 */
final class AccountProofs {

    private static final int MAX_COLUMNS = 4;

    /** Two turnovers and a closing balance. */
    private static final int MAX_LINES = 3;

    private static final double HALF_CENT = 0.005;

    /** The digits that two or three sums need together. */
    private static final double BEYOND_CHANCE = 7;

    private final ReadRows rows;

    /** The lines by the number of slots above them. */
    private final TreeMap<Integer, List<LeftLine>> byPlace;

    AccountProofs(ReadRows rows, List<LeftLine> lines) {
        this.rows = rows;
        this.byPlace = lines.stream()
                .filter(line -> DoubleStream.of(line.figures).anyMatch(Double::isFinite))
                .collect(Collectors.groupingBy(line -> line.place, TreeMap::new, Collectors.toList()));
    }

    void prove() {
        for (int to : byPlace.tailMap(0, false).keySet()) {
            int from = Optional.ofNullable(byPlace.lowerKey(to)).orElse(0);
            List<LeftLine> above = byPlace.getOrDefault(from, List.of());
            List<LeftLine> below = byPlace.getOrDefault(to, List.of());
            for (int column = 0; column < Math.min(MAX_COLUMNS, rows.figureFields.length); column++) {
                prove(
                        column,
                        from,
                        to,
                        above.stream().reduce((earlier, later) -> later),
                        below.subList(0, Math.min(MAX_LINES, below.size())));
            }
        }
        for (int column = 0; column < Math.min(MAX_COLUMNS, rows.figureFields.length); column++) {
            new TurnoverProofs(rows, column, byPlace).proven().forEach(AccountProofs::accept);
        }
        Optional.ofNullable(byPlace.get(rows.slots())).ifPresent(last -> proveTotal(last.get(last.size() - 1)));
    }

    /** Someone may have added up the whole column, with the balances. That neither proves them, nor makes them payments. */
    private void proveTotal(LeftLine line) {
        boolean hasCalledEnds = Stream.of(0, rows.slots())
                .allMatch(
                        place -> byPlace.getOrDefault(place, List.of()).stream().anyMatch(AccountProofs::isCalled));
        List<LeftLine> balances = byPlace.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.isOfAccount || (hasCalledEnds && isCalled(each)))
                .toList();
        boolean hasAll = !balances.isEmpty()
                && line.stated()
                        .anyMatch(column -> Math.abs(DoubleStream.concat(
                                                        Arrays.stream(rows.figures()[column], 0, rows.slots()),
                                                        balances.stream().mapToDouble(each -> each.figures[column]))
                                                .filter(Double::isFinite)
                                                .sum()
                                        - line.figures[column])
                                < HALF_CENT);
        if (hasAll && (line.isUnlike || line.look.label() != TotalLabel.NONE)) {
            accept(line);
        }
    }

    private void prove(int column, int from, int to, Optional<LeftLine> opening, List<LeftLine> below) {
        DoubleSummaryStatistics in = new DoubleSummaryStatistics();
        DoubleSummaryStatistics out = new DoubleSummaryStatistics();
        for (int slot = from; slot < to; slot++) {
            double figure = rows.figures()[column][slot];
            if (Math.abs(figure) > 0) {
                ((rows.hasSides() ? rows.isDebit(slot) : figure < 0) ? out : in).accept(figure);
            }
        }
        List<LeftLine> open = new ArrayList<>(below);
        List<LeftLine> proven = new ArrayList<>();
        Set<Double> sums = new HashSet<>();
        boolean hasTurnovers = true;
        for (DoubleSummaryStatistics side : List.of(in, out)) {
            Optional<LeftLine> line = take(open, column, side.getSum(), each -> !isCalled(each));
            line.ifPresent(proven::add);
            hasTurnovers &= line.isPresent() || side.getCount() == 0;
            // Payments recur, so one of them, or twice the same, is no sum.
            line.filter(any -> side.getMin() < side.getMax())
                    .ifPresent(each -> sums.add(Math.abs(each.figures[column])));
        }
        double net = Math.abs(in.getSum()) - Math.abs(out.getSum());
        double start = opening.map(line -> line.figures[column]).orElse(0.0);
        Optional<LeftLine> closing =
                take(open, column, start + net, any -> true).or(() -> take(open, column, start - net, any -> true));
        closing.ifPresent(line -> sums.add(Math.abs(line.figures[column])));
        boolean areCalled = opening.filter(AccountProofs::isCalled).isPresent()
                && closing.filter(AccountProofs::isCalled).isPresent();
        if (areCalled
                || (hasTurnovers
                        && sums.size() > 1
                        && sums.stream().mapToDouble(Rounding::digits).sum() >= BEYOND_CHANCE)) {
            closing.ifPresent(proven::add);
            opening.filter(line -> closing.isPresent()).ifPresent(proven::add);
            proven.forEach(AccountProofs::accept);
        }
    }

    private static void accept(LeftLine line) {
        line.isOfAccount = true;
        if (!line.is(Verdict.PROVEN)) {
            line.verdict = Verdict.PROVEN;
            line.run = Optional.empty();
        }
    }

    /** Removes the first line that has a figure, with either sign. */
    private static Optional<LeftLine> take(List<LeftLine> lines, int column, double figure, Predicate<LeftLine> test) {
        Optional<LeftLine> found = lines.stream()
                .filter(test)
                .filter(line -> Math.abs(Math.abs(line.figures[column]) - Math.abs(figure)) < HALF_CENT)
                .findFirst();
        found.ifPresent(lines::remove);
        return found;
    }

    private static boolean isCalled(LeftLine line) {
        return line.row.texts().stream().anyMatch(RowLabels::namesBalance);
    }
}
