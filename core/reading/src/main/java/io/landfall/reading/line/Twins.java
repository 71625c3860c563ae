package io.landfall.reading.line;

import io.landfall.reading.sum.Figures;
import io.landfall.reading.sum.Sum;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A constraint for the search of sums. Two items often have one price, so a line with the names of a row is the sum of a single row
 * only if the lines that stand out as it does are sums too, or if a further sum needs it.
 */
final class Twins {
    /** How far a sum may be from its parts in a column of amounts, as a share of it. */
    private static final double NEAR = 0.01;

    private final BitSet sums = new BitSet();
    private final BitSet ofSeveral = new BitSet();
    private final BitSet ofOneRow = new BitSet();
    private final BitSet needed = new BitSet();

    /** How a line stands out from the rows. */
    private record Style(boolean isLabelled, boolean hasOwnNames, boolean isBold, boolean isParent) {
        static Style of(Line line) {
            boolean isLabelled = line.isLabelled();
            return new Style(
                    isLabelled, line.has(Sign.OWN_NAMES), line.has(Sign.BOLD), !isLabelled && line.has(Sign.PARENT));
        }
    }

    private Twins(Figures figures, List<Sum> found) {
        for (Sum sum : found) {
            sums.set(sum.line());
            if (sum.parts().cardinality() > 1) {
                ofSeveral.set(sum.line());
                addNeeded(figures, sum);
            } else if (sum.first() == sum.last()) {
                ofOneRow.set(sum.line());
            }
        }
    }

    /** The parts of a sum that is nearer to its figure as it is, than it would be if such a part counted twice. */
    private void addNeeded(Figures figures, Sum sum) {
        int[] parts = sum.parts().stream().map(part -> sum.first() + part).toArray();
        for (int column = 0; column < figures.columns(); column++) {
            double rest = figures.value(sum.line(), column);
            for (int part : parts) {
                rest -= Double.isNaN(figures.value(part, column)) ? 0 : figures.value(part, column);
            }
            for (int part : parts) {
                if (2 * Math.abs(rest) < Math.abs(figures.value(part, column))
                        && Math.abs(rest) <= NEAR * Math.abs(figures.value(sum.line(), column))) {
                    needed.set(part);
                }
            }
        }
    }

    /** The lines that must not be taken for the sum of one row. Empty if none of them was. */
    static BitSet among(Body body, List<Sum> found) {
        Twins twins = new Twins(body.figures, found);
        BitSet barred = new BitSet();
        if (twins.ofOneRow.isEmpty()) {
            return barred;
        }
        Map<Style, List<Line>> styles = body.lines.stream()
                .filter(line -> line.has(Sign.NAMED) && !line.has(Sign.SUM_FORMULA) && body.hasAmount(line))
                .filter(line -> line.isLabelled() || line.hasAny(Sign.BOLD, Sign.PARENT))
                .collect(Collectors.groupingBy(Style::of));
        styles.values().stream()
                .filter(alike -> !twins.areSums(alike))
                .forEach(alike -> alike.forEach(line -> barred.set(line.index)));
        barred.andNot(twins.needed);
        List<Line> amounts = body.where(body::hasAmount);
        if (amounts.size() <= 1 + PositionSigns.MAX_LAST_BLOCK) {
            // A table of one row has no other sums to compare its total with.
            amounts.stream().limit(2).forEach(line -> barred.clear(line.index));
        }
        return barred.intersects(twins.ofOneRow) ? barred : new BitSet();
    }

    /** Most of them must be sums, and some of several rows. If each group has one row, all must be. */
    private boolean areSums(List<Line> alike) {
        long proven = alike.stream().filter(line -> sums.get(line.index)).count();
        return alike.stream().anyMatch(line -> ofSeveral.get(line.index))
                ? 2 * proven >= alike.size()
                : proven == alike.size() && proven > 1;
    }
}
