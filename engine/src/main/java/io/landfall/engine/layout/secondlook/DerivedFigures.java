package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.secondlook.Figures.Line;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Decides whether a line that is called like a statistic is one. "Max" is also a name, and "Growth" a fund. */
final class DerivedFigures {
    private DerivedFigures() {}

    /** Whether its label or its numbers set a line apart from the rows above it. */
    private static boolean isOne(Line line, List<Line> rows) {
        int numbers = 0;
        int derived = 0;
        for (int column = 0; column < line.values().length; column++) {
            int at = column;
            double value = line.values()[at];
            double[] above = rows.stream()
                    .mapToDouble(row -> row.values()[at])
                    .filter(Double::isFinite)
                    .toArray();
            if (!Double.isNaN(value) && above.length > 1) {
                double rounding = 0.51
                                * Math.pow(
                                        10,
                                        -Math.max(
                                                0,
                                                BigDecimal.valueOf(value)
                                                        .stripTrailingZeros()
                                                        .scale()))
                        + 1e-9 * Math.abs(value);
                numbers++;
                derived += figures(above).anyMatch(figure -> Math.abs(figure - value) <= rounding) ? 1 : 0;
            }
        }
        return line.label().contains("%") || line.label().endsWith(":") || numbers == 0 || 2 * derived > numbers;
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
                        DoubleStream.of(
                                count,
                                mean,
                                sorted[0],
                                sorted[count - 1],
                                (sorted[(count - 1) / 2] + sorted[count / 2]) / 2),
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

    /** The lines of a last block that are figures; none if all may be rows. */
    static List<Line> among(List<Line> block, List<Line> all) {
        for (int from = 0; from < block.size(); from++) {
            List<Line> rest = block.subList(from, block.size());
            List<Line> rows = all.stream()
                    .filter(line ->
                            !line.isGroup() && line.number() < rest.get(0).number())
                    .toList();
            long figures = rest.stream()
                    .filter(line -> !LastBlock.isStatistic(line.label()) || isOne(line, rows))
                    .count();
            // One of two small numbers is such a figure by chance, and three such names in a row are no chance.
            if (2 * figures > rest.size()
                    || rest.stream().map(Line::label).distinct().count() > 2) {
                return rest;
            }
        }
        return List.of();
    }
}
