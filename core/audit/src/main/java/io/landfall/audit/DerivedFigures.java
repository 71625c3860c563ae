package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Proves lines that are unlike the rows to be means, counts, shares, taxes or balances. It lists the figures that follow from the rows and
 * from the proven lines nearby. The more of them are near a figure, the less a match says.
 */
final class DerivedFigures {

    /** So many lines above and below may be what a line is derived from. */
    private static final int NEAR = 4;

    private static final int MAX_LINES = 2_000;
    private static final int MAX_COLUMNS = 40;
    private static final int MAX_GROUPS = 100;
    private static final int MAX_RATE = 27;

    /** The digits that a line without a word such as "mean" needs. */
    private static final double BEYOND_CHANCE = 2;

    private final ReadRows rows;
    private final List<LeftLine> lines;
    private final Map<List<Integer>, List<Double>> statistics = new HashMap<>();
    private final Map<Integer, List<Double>> groups = new HashMap<>();

    DerivedFigures(ReadRows rows, List<LeftLine> lines) {
        this.rows = rows;
        this.lines = lines.stream()
                .filter(line -> line.stated().findAny().isPresent())
                .toList();
    }

    /** A tax may stand above or below the total that it is a part of, so the lines are tried twice. */
    void prove() {
        for (int round = 0; round < 2; round++) {
            int[] open = IntStream.range(0, lines.size())
                    .filter(at -> lines.get(at).is(Verdict.OPEN))
                    .filter(at -> lines.get(at).isUnlike || Looks.hasDerivedWord(lines.get(at).row))
                    .limit(MAX_LINES)
                    .toArray();
            for (int at : open) {
                if (isDerived(at)) {
                    lines.get(at).verdict = Verdict.PROVEN;
                    lines.get(at).run = Optional.empty();
                }
            }
        }
    }

    private boolean isDerived(int at) {
        LeftLine line = lines.get(at);
        int[] stated = line.stated().limit(MAX_COLUMNS).toArray();
        double[] digits = IntStream.of(stated)
                .mapToDouble(column -> DoubleStream.of(
                                digits(line.figures[column], ofRows(at, column, stated.length)),
                                digits(line.figures[column], ofLines(at, column)) - 0.5)
                        .max()
                        .orElseThrow())
                .filter(Double::isFinite)
                .toArray();
        double needed = !line.isUnlike ? 2 * BEYOND_CHANCE : Looks.hasDerivedWord(line.row) ? -0.5 : BEYOND_CHANCE;
        return digits.length > 0
                && 2 * digits.length >= stated.length
                && DoubleStream.of(digits).sum() >= needed;
    }

    /** How unlikely it is that a figure is one of these by chance, as a power of ten. Minus infinity if it is none. */
    private static double digits(double figure, List<Double> derived) {
        double size = Math.abs(figure);
        double place = Cells.lastPlace(figure);
        double tolerance = 0.51 * Math.min(1, Math.max(place, size > 100 ? 0.02 : 0)) + 1e-9 * size;
        double[] near = derived.stream()
                .mapToDouble(Math::abs)
                .filter(each -> each > size / 2 && each < size * 2)
                .distinct()
                .toArray();
        return DoubleStream.of(near).anyMatch(each -> Math.abs(each - size) <= tolerance)
                ? Math.log10(size / Math.max(place, tolerance) / near.length)
                : Double.NEGATIVE_INFINITY;
    }

    /** What follows from all rows, or from the group above the line. A line with few figures may have them in any column. */
    private List<Double> ofRows(int at, int column, int stated) {
        int place = lines.get(at).place;
        int from = 0;
        for (int above = at - 1; above >= 0 && from == 0; above--) {
            from = lines.get(above).place < place ? lines.get(above).place : 0;
        }
        List<Double> derived = new ArrayList<>(groups.computeIfAbsent(column, this::sumsByText));
        for (int source = 0; source < Math.min(MAX_COLUMNS, rows.figureFields.length); source++) {
            if (source == column || stated <= 2) {
                derived.addAll(statistics(source, 0, rows.slots()));
                derived.addAll(statistics(source, from, place));
            }
        }
        for (int slot = Math.max(0, place - 1); stated <= 2 && slot <= Math.min(place, rows.slots() - 1); slot++) {
            double balance = rows.figures()[column][slot];
            derived.add(balance);
            for (int other = 0; other < Math.min(MAX_COLUMNS, rows.figureFields.length); other++) {
                derived.addAll(List.of(balance - rows.figures()[other][slot], balance + rows.figures()[other][slot]));
            }
        }
        return derived;
    }

    private List<Double> statistics(int column, int from, int to) {
        return statistics.computeIfAbsent(List.of(column, from, to), any -> {
            double[] values = Arrays.stream(rows.figures()[column], from, to)
                    .filter(Double::isFinite)
                    .sorted()
                    .toArray();
            int count = values.length;
            if (count == 0) {
                return List.of();
            }
            double sum = DoubleStream.of(values).sum();
            double positive = DoubleStream.of(values).filter(value -> value > 0).sum();
            double squares = DoubleStream.of(values)
                    .map(value -> Math.pow(value - sum / count, 2))
                    .sum();
            return List.of(
                    sum,
                    positive,
                    sum - positive,
                    2 * positive - sum,
                    sum / count,
                    sum / (to - from),
                    (double) count,
                    (double) (to - from == rows.slots() ? rows.count() : to - from),
                    values[0],
                    values[count - 1],
                    (values[count / 2] + values[(count - 1) / 2]) / 2,
                    Math.sqrt(squares / count),
                    Math.sqrt(squares / (count - 1)));
        });
    }

    /** The sums of the rows that share a text, wherever they stand. */
    private List<Double> sumsByText(int column) {
        Map<Integer, Map<String, Double>> byField = new HashMap<>();
        for (ReadRows.Values row : rows.first().values()) {
            double figure = row.numbers()[rows.figureFields[column]];
            for (int field = 0; field < row.texts().length && !Double.isNaN(figure); field++) {
                byField.computeIfAbsent(field, any -> new HashMap<>()).merge(row.texts()[field], figure, Double::sum);
            }
        }
        return byField.values().stream()
                .filter(sums -> sums.size() <= Math.min(MAX_GROUPS, rows.count() / 2))
                .flatMap(sums -> sums.values().stream())
                .toList();
    }

    /** What follows from the sums of all rows, and from the lines nearby: taxes, differences, shares and changes. */
    private List<Double> ofLines(int at, int column) {
        List<Double> inColumn = new ArrayList<>(
                statistics(column, 0, rows.slots()).stream().limit(1).toList());
        List<Double> wholes = new ArrayList<>();
        List<Double> derived = new ArrayList<>();
        for (int other = Math.max(0, at - NEAR); other < Math.min(lines.size(), at + NEAR + 1); other++) {
            LeftLine near = lines.get(other);
            if (near.is(Verdict.PROVEN) && near.place == lines.get(at).place) {
                inColumn.add(near.figures[column]);
                near.stated().limit(MAX_COLUMNS).forEach(each -> wholes.add(near.figures[each]));
            } else if (other != at && near.isUnlike && !inColumn.isEmpty()) {
                // An opening and a closing balance differ by the sum of the rows.
                derived.addAll(List.of(near.figures[column] + inColumn.get(0), near.figures[column] - inColumn.get(0)));
            }
        }
        wholes.addAll(inColumn);
        for (double base : wholes) {
            boolean isInColumn = inColumn.contains(base);
            derived.add(base);
            for (int rate = 1;
                    rate <= MAX_RATE && (isInColumn || lines.get(at).stated().count() == 1);
                    rate++) {
                double tax = base * rate / 100;
                derived.addAll(List.of(tax, base + tax, tax * 100 / (100 + rate), base * 100 / (100 + rate)));
            }
            for (double other : isInColumn ? wholes : List.<Double>of()) {
                derived.addAll(List.of(
                        base + other, base - other, base / other, 100 * base / other, 100 * base / other - 100));
            }
        }
        return derived;
    }
}
