package io.landfall.reading.line;

import io.landfall.format.record.Row;
import io.landfall.format.value.RowLabels;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.sum.Figures;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Compares the lines that are called like a statistic with the rows above them. "Max" is also a name, and "Growth" a fund. */
final class Statistics {
    /** Fewer digits are such a figure by chance. */
    private static final int MIN_DIGITS = 3;

    /** The most lines with other names among the statistics at the end. */
    private static final int MAX_BLOCK = 4;

    private Statistics() {}

    /** Among the last lines, a label may have further words. */
    static void signWords(Body body) {
        List<Line> lines = body.lines;
        if (body.count(Sign.STATISTIC_WORD) > Math.max(2 * MAX_BLOCK, 0.4 * lines.size())) {
            // The table lists statistics.
            lines.forEach(line -> line.set(Sign.STATISTIC_WORD, false));
            return;
        }
        int others = 0;
        for (int at = lines.size() - 1; at >= Math.max(2, lines.size() - Body.LAST_ROWS) && others < MAX_BLOCK; at--) {
            Line line = lines.get(at);
            if (line.has(Sign.VALUES)
                    && !line.has(Sign.TOTAL_WORD)
                    && body.holds(line)
                    && RowLabels.mentionsStatistic(body.label(line))) {
                line.set(Sign.STATISTIC_WORD, true);
                line.set(Sign.TOTAL_AMONG_WORDS, false);
            }
            others += line.isUsual() ? 1 : 0;
        }
        body.where(line -> line.has(Sign.STATISTIC_WORD) && line.has(Sign.VALUES))
                .forEach(line -> signNeighbours(lines, line));
        for (int at = Math.max(2, lines.size() - Body.LAST_ROWS); at < lines.size(); at++) {
            signAlike(body, lines.get(at - 1), lines.get(at));
        }
    }

    /** A target may stand above a median, and have marks such as "n/a" for its names, as that has. */
    private static void signAlike(Body body, Line above, Line statistic) {
        if (statistic.has(Sign.STATISTIC_WORD)
                && above.isUsual()
                && hasOnlyALabel(body, statistic)
                && hasOnlyALabel(body, above)
                && body.frame.below().stream()
                                .filter(row -> hasOnlyALabel(body, row))
                                .count()
                        <= MAX_BLOCK) {
            above.set(Sign.BESIDE_STATISTIC, true);
            above.set(Sign.ONLY_A_LABEL, true);
            statistic.set(Sign.ONLY_A_LABEL, true);
        }
    }

    private static boolean hasOnlyALabel(Body body, Line line) {
        return body.holds(line) && hasOnlyALabel(body, body.row(line));
    }

    private static boolean hasOnlyALabel(Body body, Row row) {
        List<Integer> naming = body.shape.identifying();
        return naming.size() > 2
                && body.shape.hasValue(row)
                && naming.stream()
                                .filter(field -> CellKind.of(row, field) != CellKind.EMPTY)
                                .count()
                        <= Math.max(1, naming.size() / 4);
    }

    /** Compares each such line with the group above it, and the last ones also with all rows. */
    static void signFigures(Body body) {
        List<Line> lines = body.lines;
        int from = 0;
        int end = 0;
        int block = lines.size();
        for (Line line : lines) {
            boolean isLast = line.index >= lines.size() - Body.LAST_ROWS;
            if (line.has(Sign.STATISTIC_WORD) && line.has(Sign.VALUES)) {
                compare(body, line, line.index - end < Body.LAST_ROWS ? lines.subList(from, end) : List.of());
                if (isLast) {
                    compare(body, line, lines.subList(0, Math.min(block, line.index)));
                    block = line.has(Sign.DERIVED) ? Math.min(block, line.index) : block;
                }
            } else if (isRow(line) && line.index < block) {
                from = end == line.index ? from : line.index;
                end = line.index + 1;
            }
        }
        List<Line> below = lines.subList(Math.min(block + 1, lines.size()), lines.size());
        if (below.stream().filter(Line::isUsual).count() < Math.min(MAX_BLOCK, block / 2)) {
            below.forEach(line -> line.set(Sign.BELOW_STATISTIC, line.has(Sign.VALUES)));
        }
    }

    private static boolean isRow(Line line) {
        return line.has(Sign.VALUES)
                && !line.hasAny(Sign.STATISTIC_WORD, Sign.BESIDE_STATISTIC)
                && line.odds(Role.SUM) < 0
                && (line.isRow() || !line.isFixed);
    }

    private static void signNeighbours(List<Line> lines, Line line) {
        for (Line other : lines.subList(Math.max(0, line.index - 1), Math.min(lines.size(), line.index + 2))) {
            boolean isOtherShape = other.look == line.look && other.look != lines.get(0).look;
            if (other != line
                    && other.has(Sign.VALUES)
                    && !other.isLabelled()
                    && (other.hasAny(Sign.STATISTIC_WORD, Sign.LACKS_NAMES) || isOtherShape)) {
                other.set(Sign.BESIDE_STATISTIC, true);
            }
            if (other.has(Sign.TOTAL_WORD)) {
                line.set(Sign.BESIDE_STATISTIC, true);
            }
        }
    }

    private static void compare(Body body, Line line, List<Line> above) {
        Figures figures = body.figures;
        int numbers = 0;
        int derived = 0;
        int extreme = 0;
        int digits = 0;
        for (int column = 0; column < figures.columns(); column++) {
            int own = column;
            double value = figures.value(line.index, column);
            double[] values = above.stream()
                    .filter(row -> isRow(row) && !Double.isNaN(value))
                    .mapToDouble(row -> figures.value(row.index, own))
                    .filter(Double::isFinite)
                    .toArray();
            if (values.length > 1) {
                BigDecimal written = BigDecimal.valueOf(value).stripTrailingZeros();
                double rounding = 0.51 * Math.pow(10, -Math.max(0, written.scale())) + 1e-9 * Math.abs(value);
                boolean isDerived = figures(values).anyMatch(figure -> Math.abs(figure - value) <= rounding);
                boolean isExtreme = DoubleStream.of(values).allMatch(other -> other <= value + rounding)
                        || DoubleStream.of(values).allMatch(other -> other >= value - rounding);
                numbers++;
                derived += isDerived ? 1 : 0;
                digits += !isDerived ? 0 : value == values.length ? MIN_DIGITS : written.precision();
                extreme += isExtreme && DoubleStream.of(values).anyMatch(other -> Math.abs(other - value) <= rounding)
                        ? 1
                        : 0;
            }
        }
        boolean isCalled = body.holds(line)
                && (body.label(line).contains("%") || body.label(line).endsWith(":"));
        boolean isDerived = 2 * derived > numbers && (digits >= MIN_DIGITS || line.has(Sign.LACKS_NAMES));
        line.set(
                Sign.DERIVED,
                line.has(Sign.DERIVED) || isDerived || (isCalled && line.index >= body.lines.size() - MAX_BLOCK));
        line.set(Sign.EXTREME, !line.has(Sign.DERIVED) && (line.has(Sign.EXTREME) || 2 * extreme > numbers));
        line.set(Sign.NOT_DERIVED, !line.hasAny(Sign.DERIVED, Sign.EXTREME));
    }

    private static DoubleStream figures(double[] values) {
        int count = values.length;
        double[] sorted = DoubleStream.of(values).sorted().toArray();
        double mean = DoubleStream.of(values).sum() / count;
        double squares = DoubleStream.of(values)
                .map(value -> (value - mean) * (value - mean))
                .sum();
        double last = values[count - 1];
        return Stream.of(
                        DoubleStream.of(count, mean, (sorted[(count - 1) / 2] + sorted[count / 2]) / 2),
                        DoubleStream.of(squares / count, squares / (count - 1))
                                .flatMap(variance -> DoubleStream.of(variance, Math.sqrt(variance))),
                        DoubleStream.of(values[0], values[count - 2])
                                .flatMap(base -> DoubleStream.of(
                                        last - base,
                                        base - last,
                                        last / base,
                                        last / base - 1,
                                        100 * last / base,
                                        100 * last / base - 100)))
                .flatMapToDouble(each -> each);
    }
}
