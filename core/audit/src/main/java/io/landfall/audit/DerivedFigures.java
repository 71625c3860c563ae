package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    private static final int MANY_FIGURES = 6;

    /** A figure of five digits. */
    private static final double LONG_FIGURE = 1e4;

    private static final int MAX_RATE = 27;
    private static final List<Integer> USUAL_RATES = List.of(7, 10, 19, 20, 22);

    /** The last row may be compared with the one a year before. */
    private static final int QUARTERS = 4;

    private static final int MONTHS = 12;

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
                    .filter(at -> lines.get(at).isUnlike || lines.get(at).isCalledDerived || isInSummary(at))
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

    /** Whether a line is below all rows, and below a proven line. */
    private boolean isInSummary(int at) {
        return at > 0
                && lines.get(at - 1).place == rows.slots()
                && lines.get(at - 1).is(Verdict.PROVEN);
    }

    private boolean isDerived(int at) {
        LeftLine line = lines.get(at);
        // A program may write anything for the deviation of a column of zeros.
        int[] stated = line.stated()
                .limit(MAX_COLUMNS)
                .filter(column -> line.stated().count() < MANY_FIGURES || hasFigures(column))
                .toArray();
        if (stated.length == 0) {
            return false;
        }
        double[] digits = IntStream.of(stated)
                .mapToDouble(column -> digits(at, column, stated.length))
                .toArray();
        long matched = DoubleStream.of(digits).filter(Double::isFinite).count();
        // A small figure that matches by chance must not excuse a long one.
        int longest = IntStream.range(0, stated.length)
                .boxed()
                .max(Comparator.comparingDouble(
                        each -> Math.abs(line.figures[stated[each]]) / Cells.lastPlace(line.figures[stated[each]])))
                .orElseThrow();
        boolean agrees = (matched >= MANY_FIGURES && 4 * matched >= 3L * stated.length)
                || (2 * matched >= stated.length && Double.isFinite(digits[longest]));
        return agrees && DoubleStream.of(digits).filter(Double::isFinite).sum() >= needed(at);
    }

    private boolean hasFigures(int column) {
        return Arrays.stream(rows.figures()[column], 0, rows.slots()).anyMatch(figure -> Math.abs(figure) > 0);
    }

    /** The digits that prove a line. Its words and its place make a match likelier, and a look like that of the rows less likely. */
    private double needed(int at) {
        LeftLine line = lines.get(at);
        boolean followsTotal =
                isInSummary(at) && (line.isUnlike || line.stated().count() == 1);
        if (line.isUnlike && line.isCalledDerived) {
            return line.look.namesStatistic() ? -1.5 : -0.5;
        }
        return followsTotal ? 0.5 : line.isUnlike ? BEYOND_CHANCE : 2 * BEYOND_CHANCE;
    }

    private double digits(int at, int column, int stated) {
        LeftLine line = lines.get(at);
        double figure = line.figures[column];
        // To repeat the figure of one row proves nothing.
        if (!line.isUnlike
                && !isInSummary(at)
                && Arrays.stream(rows.figures()[column], 0, rows.slots()).anyMatch(each -> each == figure)) {
            return Double.NEGATIVE_INFINITY;
        }
        return DoubleStream.of(
                        digits(figure, ofRows(at, column, stated)),
                        digits(figure, ofLines(at, column)) - 0.5,
                        isInSummary(at) ? digits(figure, ofTotals(at, column)) + 1 : Double.NEGATIVE_INFINITY)
                .max()
                .orElseThrow();
    }

    /** The usual taxes on the two lines above, and their sum. Invoices have round figures, which match a longer list too easily. */
    private List<Double> ofTotals(int at, int column) {
        double above = lines.get(at - 1).figures[column];
        double before = at > 1 && isInSummary(at - 1) ? lines.get(at - 2).figures[column] : Double.NaN;
        return DoubleStream.concat(
                        DoubleStream.of(above + before),
                        USUAL_RATES.stream()
                                .flatMapToDouble(
                                        rate -> DoubleStream.of(above * rate / 100, above * rate / (100 + rate))))
                .boxed()
                .toList();
    }

    /** How unlikely it is that a figure is one of these by chance, as a power of ten. Minus infinity if it is none. */
    private static double digits(double figure, List<Double> derived) {
        double size = Math.abs(figure);
        double place = Cells.lastPlace(figure);
        // A tax may be the sum of rounded taxes.
        double tolerance =
                0.51 * Math.min(1, Math.max(place, size > LONG_FIGURE ? 0.2 : size > 100 ? 0.02 : 0)) + 1e-9 * size;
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
                derived.addAll(place - from > 1 ? statistics(source, from, place) : List.of());
            }
        }
        boolean mayBeBalance = stated <= 2
                && (place == 0
                        || place == rows.slots()
                        || lines.get(at).row.texts().stream()
                                .anyMatch(text -> Vocabulary.occursIn(Meaning.CARRIED, text)
                                        || Vocabulary.occursIn(Meaning.BALANCE, text)));
        for (int slot = Math.max(0, place - 1); mayBeBalance && slot <= Math.min(place, rows.slots() - 1); slot++) {
            double balance = rows.figures()[column][slot];
            derived.add(balance);
            for (int other = 0; other < Math.min(MAX_COLUMNS, rows.figureFields.length); other++) {
                derived.addAll(List.of(balance - rows.figures()[other][slot], balance + rows.figures()[other][slot]));
            }
        }
        double[] figures = rows.figures()[column];
        for (int back :
                place > 0 && lines.get(at).isCalledDerived ? List.of(1, QUARTERS, MONTHS) : List.<Integer>of()) {
            double change = place > back ? figures[place - 1] / figures[place - 1 - back] - 1 : Double.NaN;
            derived.addAll(List.of(change, 100 * change));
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
                    Math.sqrt(squares / (count - 1)),
                    100 * Math.sqrt(squares / (count - 1)) / (sum / count));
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
                .flatMap(sums -> Stream.concat(sums.values().stream(), net(List.copyOf(sums.values()))))
                .toList();
    }

    /** Two texts may be the sides of an account. */
    private static Stream<Double> net(List<Double> sums) {
        return sums.size() == 2 ? Stream.of(sums.get(0) - sums.get(1)) : Stream.empty();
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
            } else if (Math.abs(near.place - lines.get(at).place) == rows.slots()
                    && near.isUnlike
                    && near.look.label() == TotalLabel.NONE
                    && lines.get(at).look.label() == TotalLabel.NONE
                    && !inColumn.isEmpty()) {
                // An opening and a closing balance differ by the sum of the rows. So do a total and a lost row.
                derived.addAll(List.of(near.figures[column] + inColumn.get(0), near.figures[column] - inColumn.get(0)));
            }
        }
        wholes.addAll(inColumn);
        boolean isTotal = lines.get(at).look.label() != TotalLabel.NONE;
        for (double base : wholes) {
            boolean isInColumn = inColumn.contains(base);
            derived.add(base);
            for (int rate = 1;
                    rate <= MAX_RATE && (isInColumn || lines.get(at).stated().count() == 1);
                    rate++) {
                double tax = base * rate / 100;
                derived.addAll(List.of(tax, tax * 100 / (100 + rate)));
                // A total that is a little off would match one of these.
                derived.addAll(
                        isTotal && Math.abs(base) < LONG_FIGURE * Cells.lastPlace(lines.get(at).figures[column])
                                ? List.of()
                                : List.of(base + tax, base * 100 / (100 + rate)));
            }
            for (double other : isInColumn ? wholes : List.<Double>of()) {
                derived.addAll(List.of(
                        base + other, base - other, base / other, 100 * base / other, 100 * base / other - 100));
            }
        }
        return derived;
    }
}
