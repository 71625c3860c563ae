package io.landfall.format.value;

/** The one tolerance between a sum as it is written and the sum of its written parts. */
public final class Rounding {
    /** What adding in binary floating point may lose, relative to the sum. */
    private static final double NOISE = 1e-12;

    /** Whole numbers are counts, which are exact, unless there are few and they are as large as those of a statistical table. */
    private static final int MIN_ROUNDED_SUM = 200;

    private static final int MIN_ROUNDED_MEAN = 20;
    private static final int MAX_ROUNDED_PARTS = 300;

    private Rounding() {}

    /**
     * The greatest difference that rounding explains. Each part may be off by half a unit, and such errors add up like a random walk.
     *
     * @param unit the last decimal place of the parts, such as 0.01
     * @param unitOfSum that of the written sum
     */
    public static double tolerance(double sum, long parts, double unit, double unitOfSum) {
        double size = Math.abs(sum);
        boolean areExact = unit >= 1
                && (parts > MAX_ROUNDED_PARTS || size < unit * Math.max(MIN_ROUNDED_SUM, MIN_ROUNDED_MEAN * parts));
        double ofParts = areExact ? 0 : unit * Math.min(parts / 2.0, 1.5 * Math.sqrt((double) parts));
        return ofParts + unitOfSum / 2 + NOISE * size;
    }

    /** How many digits an amount has without the zeros at its end, down to cents: about 2 for 1,200, and 5 for 120.35. */
    public static double digits(double amount) {
        long cents = Math.round(Math.abs(amount) * 100);
        while (cents > 0 && cents % 10 == 0) {
            cents /= 10;
        }
        return cents == 0 ? 0 : Math.log10((double) cents);
    }

    /** Whether two sums of at most so many rounded amounts are the same total, with more digits than chance or a round budget explains. */
    public static boolean areSameTotal(double one, double other, long rows) {
        double off = Math.abs(one - other);
        return off <= 0.01 * Math.sqrt((double) rows) && digits(one) - Math.log10(Math.max(1, 100 * off)) >= 5;
    }
}
