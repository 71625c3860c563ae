package io.landfall.engine.layout.secondlook;

/**
 * Notices a row that is large enough to be the sum of very many others. It adds up only the first rows of a table, and compares the
 * first and the last row with them. That is cheap, and only decides whether {@link SumRows} gets all rows.
 */
public final class DistantSums {
    /** Among fewer numbers, one often outweighs the others by chance. */
    private static final int MIN_PARTS = 100;

    /** Leaves room for refunds and rounding. */
    private static final double MIN_SHARE = 0.8;

    private final double[] first = new double[Figures.MAX_COLUMNS];
    private final double[] others = new double[Figures.MAX_COLUMNS];
    private final int[] parts = new int[Figures.MAX_COLUMNS];
    private int rows;

    /** Whether a table with so many rows can be searched for sums. */
    public static boolean covers(long rows) {
        return rows <= SecondLook.MAX_ROWS;
    }

    boolean wantsMore() {
        return rows < SecondLook.FIRST_ROWS;
    }

    /** Takes the next row; returns whether it, or the first row, may be a sum. */
    boolean add(double[] values) {
        boolean isLarge = false;
        for (int column = 0; column < values.length; column++) {
            double size = Math.abs(values[column]);
            if (rows == 0) {
                first[column] = size;
            } else if (size > 0) {
                double least = MIN_SHARE * others[column];
                isLarge |= parts[column] >= MIN_PARTS && (size >= least || first[column] >= least);
                others[column] += size;
                parts[column]++;
            }
        }
        rows++;
        return isLarge;
    }
}
