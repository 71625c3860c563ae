package io.landfall.reading.line;

import io.landfall.reading.sum.Figures;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Learns from a first reading whether the rows of a table often lack their names. Missing names are then no sign of a sum: among many
 * such rows, some outweigh their neighbours or have their sums by chance.
 */
final class MissingNames {
    private static final int MIN_ROWS = 3;

    /** A figure so many times the largest of the rows is not just the next key. */
    private static final double BEYOND_ROWS = 1.5;

    private final Figures figures;

    /** For each column the absolute values of the rows, in order. */
    private final double[][] ofRows;

    /** The columns in which most lines have the next number. */
    private final List<Integer> counters;

    private MissingNames(Body body) {
        List<Line> rows = body.where(line -> line.isRow() && !line.isFixed);
        this.figures = body.figures;
        this.ofRows = new double[figures.columns()][];
        Arrays.setAll(
                ofRows,
                column -> rows.stream()
                        .mapToDouble(row -> size(row, column))
                        .sorted()
                        .toArray());
        this.counters = columns()
                .filter(column -> 2
                                * IntStream.range(0, figures.size())
                                        .filter(line -> follows(line, column))
                                        .count()
                        > figures.size())
                .boxed()
                .toList();
    }

    /** Gives such lines the signs of usual rows. Returns whether it did, so that the body must be read again. */
    static boolean excuse(Body body) {
        List<Line> lacking = body.where(line -> line.has(Sign.LACKS_NAMES)
                && body.hasAmount(line)
                && !line.isFixed
                && !line.isLabelled()
                && !line.hasAny(Sign.BOLD, Sign.PARENT, Sign.APART_AT_END, Sign.BELOW_TABLE)
                && !line.hasAny(Sign.STATISTIC_WORD, Sign.BESIDE_STATISTIC, Sign.NOTE_MARK));
        if (lacking.stream().filter(Line::isRow).count() < MIN_ROWS
                || lacking.stream().allMatch(line -> line.isRow() && !LineDoubts.isDoubtful(line))) {
            return false;
        }
        List<Line> usual = new MissingNames(body).usualAmong(lacking);
        for (Line line : usual) {
            List.of(Sign.LACKS_NAMES, Sign.NO_NAME, Sign.AT_END).forEach(sign -> line.set(sign, false));
            line.set(Sign.NAMED, true);
        }
        return !usual.isEmpty();
    }

    /** Whether some supposed sums have no names and no exact proof, in a table with several rows that have no names either. */
    static boolean mayBeRows(Body body, List<Line> sums) {
        List<Line> namelessRows = body.where(line -> line.isRow() && line.has(Sign.NO_NAME) && body.hasAmount(line));
        return namelessRows.size() >= MIN_ROWS
                && sums.stream().anyMatch(line -> line.has(Sign.NO_NAME) && !line.isExact);
    }

    private List<Line> usualAmong(List<Line> lacking) {
        List<Line> sums = lacking.stream()
                .filter(line -> !line.isRow() && !isNumbered(line) && !hasFiguresOfRows(line))
                .toList();
        boolean areMostRows = lacking.stream().filter(Line::isRow).count() >= 2L * sums.size();
        // The rows may lack some of their names, and the sums all of them.
        long nameless = lacking.stream().filter(line -> line.has(Sign.NO_NAME)).count();
        long namelessSums = sums.stream()
                .filter(line -> line.has(Sign.NO_NAME) && line.isProven)
                .count();
        boolean areNamelessSums = namelessSums > 1 && 2 * namelessSums > nameless;
        return lacking.stream()
                .filter(line -> !((line.isExact || line.has(Sign.AT_END)) && isBeyondRows(line)))
                .filter(line -> isNumbered(line)
                        || (areMostRows && line.role != Role.NOTE && !(areNamelessSums && line.has(Sign.NO_NAME))))
                .toList();
    }

    private boolean isNumbered(Line line) {
        return counters.stream().anyMatch(column -> follows(line.index, column) || follows(line.index + 1, column));
    }

    /** Whether a line has the number after that of the line above, as 308 after 307. */
    private boolean follows(int line, int column) {
        return line > 0 && line < figures.size() && figures.value(line, column) - figures.value(line - 1, column) == 1;
    }

    /** Whether each of its figures is also that of some row, as list prices are. */
    private boolean hasFiguresOfRows(Line line) {
        return columns()
                .allMatch(column ->
                        size(line, column) == 0 || Arrays.binarySearch(ofRows[column], size(line, column)) >= 0);
    }

    private boolean isBeyondRows(Line line) {
        return columns()
                .anyMatch(column -> size(line, column) > BEYOND_ROWS * ofRows[column][ofRows[column].length - 1]);
    }

    private IntStream columns() {
        return IntStream.range(0, figures.columns());
    }

    private double size(Line line, int column) {
        double value = figures.value(line.index, column);
        return Double.isNaN(value) ? 0 : Math.abs(value);
    }
}
