package io.landfall.reading.sum;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Some sums and the rows between them, and the least figures that a total of them would have. */
public final class LowerBound {
    /** How far the parts of a column of amounts may be from their sum, as a share of it. Rates and means are further. */
    private static final double TOLERANCE = 0.02;

    /** A line with less than this share in a column needs most other columns to be a total. */
    private static final double TINY = 0.1;

    private final Figures figures;
    private final List<Sum> sums = new ArrayList<>();

    /** The columns in which one of the sums is not the sum of its parts. */
    private final BitSet rates = new BitSet();

    private final double[] largestSum;
    private final double[] allSums;
    private final double[] rows;

    public LowerBound(Figures figures) {
        this.figures = figures;
        largestSum = new double[figures.columns()];
        allSums = new double[figures.columns()];
        rows = new double[figures.columns()];
    }

    public List<Sum> sums() {
        return sums;
    }

    public void add(Sum sum) {
        sums.add(sum);
        for (int column = 0; column < rows.length; column++) {
            rates.set(column, rates.get(column) || !addsUp(sum, column));
        }
        addSum(sum.line());
    }

    public void addRow(int row) {
        for (int column = 0; column < rows.length; column++) {
            rows[column] += amount(row, column);
        }
    }

    /** The bound that has only the total of this one. */
    public LowerBound around(int total) {
        LowerBound around = new LowerBound(figures);
        around.rates.or(rates);
        around.addSum(total);
        return around;
    }

    /** Whether a line can be its total. Lists may overlap, as the best customers and the best goods do, so only the largest counts. */
    public boolean mayBeIn(int total) {
        return reaches(total, largestSum);
    }

    /** Whether its lists must overlap, if a line is its total. */
    public boolean overlapsIn(int total) {
        return sums.size() > 1 && !reaches(total, allSums);
    }

    /** Half of the columns suffice, since the profit of a whole may be less than that of its part. */
    private boolean reaches(int total, double[] ofSums) {
        double[] ratios = IntStream.range(0, rows.length)
                .filter(column -> !rates.get(column) && largestSum[column] != 0)
                .mapToDouble(column -> figures.value(total, column) / (ofSums[column] + rows[column]))
                .filter(Double::isFinite)
                .toArray();
        long reached = Arrays.stream(ratios).filter(ratio -> ratio >= 1).count();
        boolean isTiny = Arrays.stream(ratios).anyMatch(ratio -> ratio >= 0 && ratio < TINY);
        return 2 * reached > ratios.length || (reached > 0 && 2 * reached == ratios.length && !isTiny);
    }

    private void addSum(int line) {
        for (int column = 0; column < rows.length; column++) {
            double amount = amount(line, column);
            allSums[column] += amount;
            largestSum[column] = Math.abs(amount) > Math.abs(largestSum[column]) ? amount : largestSum[column];
        }
    }

    private boolean addsUp(Sum sum, int column) {
        double stated = figures.value(sum.line(), column);
        double added = sum.parts().stream()
                .mapToDouble(part -> amount(sum.first() + part, column))
                .sum();
        return Math.abs(stated - added) <= TOLERANCE * Math.abs(stated);
    }

    private double amount(int line, int column) {
        double value = figures.value(line, column);
        return Double.isFinite(value) ? value : 0;
    }
}
