package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.format.value.RowLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Proves the lines around the payments of an account, which may look just like them: the turnover of each side, and two balances that
 * differ by the payments. A total and a lost first row differ by them too, so balances also need both turnovers, or their names.
 */
final class AccountProofs {

    private static final int MAX_COLUMNS = 4;

    /** Two turnovers and a closing balance. */
    private static final int MAX_LINES = 3;

    private static final double HALF_CENT = 0.005;

    /** Payments of fewer digits add up to each other by chance. */
    private static final double MIN_DIGITS = 1e3;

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
    }

    private void prove(int column, int from, int to, Optional<LeftLine> opening, List<LeftLine> below) {
        double in = 0;
        double out = 0;
        for (int slot = from; slot < to; slot++) {
            double figure = Double.isNaN(rows.figures()[column][slot]) ? 0 : rows.figures()[column][slot];
            boolean isOut = rows.hasSides() ? rows.isDebit(slot) : figure < 0;
            in += isOut ? 0 : figure;
            out += !isOut ? 0 : rows.hasSides() ? figure : -figure;
        }
        double larger = Math.max(in, out);
        if (larger <= 0 || larger < MIN_DIGITS * Cells.lastPlace(larger) || Math.abs(in - out) < HALF_CENT) {
            return;
        }
        List<LeftLine> open = new ArrayList<>(below);
        List<LeftLine> proven = new ArrayList<>();
        List.of(in, out).forEach(turnover -> take(open, column, turnover).ifPresent(proven::add));
        // A side without payments may have no line.
        boolean hasTurnovers = in == 0 || out == 0
                ? rows.hasSides() && proven.stream().anyMatch(line -> line.figures[column] != 0)
                : proven.size() == 2;
        double net = in - out;
        Optional<LeftLine> closing = opening.flatMap(line -> take(open, column, line.figures[column] + net)
                .or(() -> take(open, column, line.figures[column] - net)));
        if (closing.isPresent() && (hasTurnovers || (isCalled(opening.orElseThrow()) && isCalled(closing.get())))) {
            Stream.concat(proven.stream(), Stream.of(opening.orElseThrow(), closing.get()))
                    .forEach(AccountProofs::accept);
        } else if (hasTurnovers && in != 0 && out != 0 && to - from > 2) {
            Stream.concat(proven.stream(), take(open, column, net).stream()).forEach(AccountProofs::accept);
        }
    }

    private static void accept(LeftLine line) {
        if (!line.is(Verdict.PROVEN)) {
            line.verdict = Verdict.PROVEN;
            line.run = Optional.empty();
        }
    }

    /** Removes the first line that has a figure, with either sign. */
    private static Optional<LeftLine> take(List<LeftLine> lines, int column, double figure) {
        Optional<LeftLine> found = lines.stream()
                .filter(line -> Math.abs(Math.abs(line.figures[column]) - Math.abs(figure)) < HALF_CENT)
                .findFirst();
        found.ifPresent(lines::remove);
        return found;
    }

    private static boolean isCalled(LeftLine line) {
        return line.row.texts().stream().anyMatch(RowLabels::mentionsBalance);
    }
}
