package io.landfall.format.value;

import java.util.Arrays;

/** The one tolerance between a sum as it is written and the sum of its written parts. */
public final class Rounding {
    /** What adding in binary floating point may lose, relative to the sum. */
    private static final double NOISE = 1e-12;

    /** Whole numbers are counts, which are exact, unless there are few and they are as large as those of a statistical table. */
    private static final int MIN_ROUNDED_SUM = 200;

    private static final int MIN_ROUNDED_MEAN = 20;
    private static final int MAX_ROUNDED_PARTS = 300;

    private static final double CENT = 0.01;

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

    /** Whether an amount is a sum of so many parts in cents, but for its sign and for rounding. */
    public static boolean isSumInCents(double amount, double sum, long parts) {
        return Math.abs(Math.abs(amount) - Math.abs(sum)) < tolerance(sum, parts > 1 ? parts : 0, CENT, CENT);
    }

    /** Those {@linkplain #digits digits} of an amount that a sum of either sign has too. */
    public static double agreeingDigits(double amount, double sum) {
        double off = Math.abs(Math.abs(amount) - Math.abs(sum));
        return Math.max(0, digits(amount) - Math.log10(1 + 2 * Math.rint(off / CENT)));
    }

    /** Whether two sums of at most so many rounded amounts are equal, with more digits than chance or a round budget explains. */
    public static boolean areSameTotal(double one, double other, long rows) {
        double off = Math.abs(one - other);
        return off <= 0.01 * Math.sqrt((double) rows) && digits(one) - Math.log10(Math.max(1, 100 * off)) >= 5;
    }

    /**
     * Whether two lists break one total down in different ways. Lists with mostly the same figures, such as the numbers or the base pay
     * of the same people, have equal sums too, and are no such case. Small groups of one item each do not make them such lists. NaN stands for no figure.
     */
    public static boolean breakDownOneTotal(double[] one, double[] other) {
        double[] shorter = amounts(one.length <= other.length ? one : other);
        double[] longer = amounts(one.length <= other.length ? other : one);
        double[] shared = Arrays.stream(shorter)
                .filter(figure -> Arrays.binarySearch(longer, figure) >= 0)
                .toArray();
        return areSameTotal(Arrays.stream(shorter).sum(), Arrays.stream(longer).sum(), longer.length)
                && (2 * shared.length <= shorter.length || 2 * size(shared) < size(shorter));
    }

    private static double size(double[] figures) {
        return Arrays.stream(figures).map(Math::abs).sum();
    }

    private static double[] amounts(double[] figures) {
        return Arrays.stream(figures)
                .filter(figure -> Math.abs(figure) > 0)
                .sorted()
                .toArray();
    }
}
