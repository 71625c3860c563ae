package io.landfall.engine.layout.line;

import io.landfall.engine.layout.sum.Figures;
import io.landfall.engine.layout.sum.Sum;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the rows that may be totals of more than the table lists, such as "Company" above "Top five" and its five customers. No
 * arithmetic proves them, but their place shows them: every other row is in a sum, and each of them is larger than all sums up to the next.
 */
final class UnprovenTotals {
    /** How far the parts of a column of amounts may be from their sum, as a share of it. Rates and means are further. */
    private static final double TOLERANCE = 0.02;

    private UnprovenTotals() {}

    static List<Line> in(Body body, List<Sum> found) throws IOException {
        List<Sum> sums = found.stream()
                .filter(sum -> body.lines.get(sum.line()).role == Role.SUM && !sum.isDifference())
                .toList();
        if (sums.isEmpty()) {
            return List.of();
        }
        BitSet covered = new BitSet();
        for (Sum sum : sums) {
            covered.set(sum.first(), sum.last() + 1);
        }
        List<Line> outside = body.where(line -> line.isRow() && body.hasAmount(line) && !covered.get(line.index));
        List<Sum> outermost = sums.stream()
                .filter(sum -> !covered.get(sum.line()) && sum.parts().cardinality() > 1)
                .sorted(Comparator.comparingInt(Sum::line))
                .toList();
        // Each sum has at most its total and a rest beside it.
        if (outermost.isEmpty() || outside.size() > 2 * outermost.size() + 1) {
            return List.of();
        }
        body.fetch(outside);
        List<Line> rows =
                outside.stream().filter(line -> !namesTheRest(body.row(line))).toList();
        if (rows.isEmpty() || !areTotals(body, rows, outermost)) {
            return List.of();
        }
        return rows.stream()
                .filter(line -> !line.isFixed && !hasOwnNames(body, line, outermost))
                .toList();
    }

    private static boolean namesTheRest(Row row) {
        return row.texts().stream().anyMatch(text -> Vocabulary.starts(Meaning.REST, text));
    }

    /** Whether a row has its date, customer and the like, where the sums have only a label. */
    private static boolean hasOwnNames(Body body, Line row, List<Sum> sums) {
        return body.shape.identifying().size() > 1
                && !row.has(Sign.LACKS_NAMES)
                && sums.stream().allMatch(sum -> body.lines.get(sum.line()).has(Sign.LACKS_NAMES));
    }

    /** Several such totals may have a further one above or below them all. */
    private static boolean areTotals(Body body, List<Line> rows, List<Sum> sums) {
        int last = rows.size() - 1;
        if (leadTheirSums(body, rows, sums)) {
            return true;
        }
        if (last < 2) {
            return false;
        }
        return (exceeds(body.figures, rows.get(0), sums) && leadTheirSums(body, rows.subList(1, last + 1), sums))
                || (exceeds(body.figures, rows.get(last), sums) && leadTheirSums(body, rows.subList(0, last), sums));
    }

    /** Whether the rows divide the sums among them, all from above or all from below, and each exceeds its own. */
    private static boolean leadTheirSums(Body body, List<Line> rows, List<Sum> sums) {
        boolean areAbove = rows.get(0).index < sums.get(0).line();
        int next = 0;
        for (int at = 0; at < rows.size(); at++) {
            int endOfAbove = at + 1 < rows.size() ? rows.get(at + 1).index : body.lines.size();
            int end = areAbove ? endOfAbove : rows.get(at).index;
            int first = next;
            while (next < sums.size() && sums.get(next).line() < end) {
                next++;
            }
            if (!exceeds(body.figures, rows.get(at), sums.subList(first, next))) {
                return false;
            }
        }
        return next == sums.size();
    }

    /** Compares the columns that add up. Half of them suffice, since the profit of a whole may be less than that of its part. */
    private static boolean exceeds(Figures figures, Line row, List<Sum> sums) {
        double[] ratios = IntStream.range(0, figures.columns())
                .filter(column -> !sums.isEmpty() && sums.stream().allMatch(sum -> addsUp(figures, sum, column)))
                .mapToDouble(column -> figures.value(row.index, column) / total(figures, sums, column))
                .filter(Double::isFinite)
                .toArray();
        return ratios.length > 0
                && 2 * Arrays.stream(ratios).filter(ratio -> ratio >= 1).count() >= ratios.length;
    }

    /** A line that is broken down twice counts once. */
    private static double total(Figures figures, List<Sum> sums, int column) {
        return sums.stream()
                .mapToInt(Sum::line)
                .distinct()
                .mapToDouble(line -> figures.value(line, column))
                .sum();
    }

    private static boolean addsUp(Figures figures, Sum sum, int column) {
        double stated = figures.value(sum.line(), column);
        double added = sum.parts().stream()
                .mapToDouble(part -> figures.value(sum.first() + part, column))
                .filter(Double::isFinite)
                .sum();
        return Math.abs(stated - added) <= TOLERANCE * Math.abs(stated);
    }
}
