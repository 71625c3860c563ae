package io.landfall.audit;

import io.landfall.format.value.Rounding;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The figures of consecutive rows as running sums, which give the sum of any run of them at once. Rows count from 0. */
final class RunningSums {

    /** So many figures show how many decimal places a column has. */
    private static final int UNIT_SAMPLE = 200;

    /** What adding in binary floating point may lose, relative to the running sum. */
    private static final double NOISE = 1e-13;

    /** How far a figure may be from a sum that it misses, as the logarithm of their ratio. The mean of a pair is not much further. */
    private static final double NEAR = 0.5;

    private static final double NEAR_OF_PAIR = 0.02;

    private final double[][] sums;
    private final int[][] parts;
    private final double[] units;
    private final boolean[] isSigned;
    private final int size;

    /**
     * How some figures compare with the sums of the rows {@code from} to before {@code to}.
     *
     * @param matched the columns in which they are the sum
     * @param missed the columns in which they are near the sum, and are not it
     * @param parts the most rows that have a figure in a matched column
     * @param digits how unlikely the matches are by chance, as a power of ten, if no other run was tried
     */
    record Run(int from, int to, BitSet matched, BitSet missed, int parts, double digits) {}

    /** Takes the figures by column and row. NaN stands for none. */
    RunningSums(double[][] figures, int size) {
        this.size = size;
        sums = new double[figures.length][size + 1];
        parts = new int[figures.length][size + 1];
        units = new double[figures.length];
        isSigned = new boolean[figures.length];
        for (int column = 0; column < figures.length; column++) {
            add(column, figures[column]);
        }
    }

    private void add(int column, double[] figures) {
        units[column] = 1;
        for (int row = 0; row < size; row++) {
            double value = Double.isFinite(figures[row]) ? figures[row] : 0;
            sums[column][row + 1] = sums[column][row] + value;
            parts[column][row + 1] = parts[column][row] + (value == 0 ? 0 : 1);
            isSigned[column] |= value < 0;
            if (value != 0 && parts[column][row] < UNIT_SAMPLE) {
                units[column] = Math.min(units[column], Cells.lastPlace(value));
            }
        }
    }

    int size() {
        return size;
    }

    double sum(int column, int from, int to) {
        return sums[column][to] - sums[column][from];
    }

    int parts(int column, int from, int to) {
        return parts[column][to] - parts[column][from];
    }

    /**
     * The runs whose sum in one column is a figure.
     *
     * @param edge they end before this row if {@code step} is -1, and begin with it if that is 1
     * @param window the most rows that are tried if the column has negative figures
     * @param mayBeRounded whether the figure may have fewer decimal places than its column
     */
    List<Run> runs(double[] figures, int column, int edge, int step, int window, boolean mayBeRounded) {
        double figure = figures[column];
        double unit = unitOf(figure, column, mayBeRounded);
        double widest = tolerance(column, 0, size, unit) + units[column] * Math.sqrt(size) * 2;
        List<Run> runs = new ArrayList<>();
        boolean hasParts = (step < 0 ? parts(column, 0, edge) : parts(column, edge, size)) > 0;
        for (int far = edge + step; hasParts && far >= 0 && far <= size && runs.size() < window; far += step) {
            int from = Math.min(edge, far);
            int to = Math.max(edge, far);
            double excess = sum(column, from, to) - figure;
            if (isSigned[column] ? to - from > window : excess > widest) {
                break;
            }
            if (Math.abs(excess) <= widest && Math.abs(excess) <= tolerance(column, from, to, unit)) {
                runs.add(compare(figures, from, to, mayBeRounded));
            }
        }
        return runs;
    }

    /** Compares figures by column with a run. */
    Run compare(double[] figures, int from, int to, boolean mayBeRounded) {
        BitSet matched = new BitSet();
        BitSet missed = new BitSet();
        Set<Double> seen = new HashSet<>();
        int most = 0;
        double best = 0;
        double all = 0;
        for (int column = 0; column < figures.length; column++) {
            double figure = figures[column];
            int count = parts(column, from, to);
            if (Double.isNaN(figure) || figure == 0 || count == 0) {
                continue;
            }
            double sum = sum(column, from, to);
            double off = Math.abs(figure - sum);
            if (off <= tolerance(column, from, to, unitOf(figure, column, mayBeRounded))) {
                double digits = Math.log10(Math.abs(figure) / Math.max(Cells.lastPlace(figure), 4 * off));
                matched.set(column);
                most = Math.max(most, count);
                best = Math.max(best, digits);
                all += seen.add(figure) ? Math.max(digits, 0.3) : 0;
            } else if (count > 1 && Math.abs(Math.log(figure / sum)) < (count > 2 ? NEAR : NEAR_OF_PAIR)) {
                missed.set(column);
            }
        }
        // Columns often follow from each other, as a tax does from its amount.
        return new Run(from, to, matched, missed, most, (best + all) / 2);
    }

    private double unitOf(double figure, int column, boolean mayBeRounded) {
        return mayBeRounded ? Math.max(units[column], Math.min(1, Cells.lastPlace(figure))) : units[column];
    }

    private double tolerance(int column, int from, int to, double unitOfSum) {
        int count = parts(column, from, to);
        return Rounding.tolerance(sum(column, from, to), count > 1 ? count : 0, units[column], unitOfSum)
                + NOISE * Math.abs(sums[column][to]);
    }
}
