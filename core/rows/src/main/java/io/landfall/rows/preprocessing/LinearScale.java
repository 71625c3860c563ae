package io.landfall.rows.preprocessing;

import io.landfall.format.record.ShortestDecimal;
import java.math.BigDecimal;

/**
 * Computes {@code value * factor + offset} without rounding errors: the result is the double that is nearest to the
 * exact decimal result, for the decimal value as written in the file.
 */
final class LinearScale {
    /** All powers of ten that are exact doubles. */
    private static final double[] POWERS_OF_TEN = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19,
        1e20, 1e21, 1e22
    };

    /** Integers below this limit are exact doubles; a rounded result is never below it. */
    private static final double EXACT = 1L << 53;

    /** Decimals with fewer digits than this never parse to the same double. */
    private static final double CERTAIN = 1e15;

    private final BigDecimal factor;
    private final BigDecimal offset;
    private final int scale;

    /** Factor and offset, multiplied by 10^scale. */
    private final double wholeFactor;

    private final double wholeOffset;

    /** Decimal places of the last value; the next one probably has no more. */
    private int lastDigits;

    LinearScale(BigDecimal factor, BigDecimal offset) {
        this.factor = factor.stripTrailingZeros();
        this.offset = offset.stripTrailingZeros();
        this.scale = Math.max(0, Math.max(this.factor.scale(), this.offset.scale()));
        this.wholeFactor = this.factor.movePointRight(scale).doubleValue();
        this.wholeOffset = this.offset.movePointRight(scale).doubleValue();
    }

    double of(double value) {
        double result = exact(value, lastDigits);
        if (!Double.isNaN(result)) {
            return result;
        }
        for (int digits = 0; digits + scale < POWERS_OF_TEN.length; digits++) {
            result = exact(value, digits);
            if (!Double.isNaN(result)) {
                lastDigits = digits;
                return result;
            }
        }
        return Double.isFinite(value)
                ? ShortestDecimal.shortest(value).multiply(factor).add(offset).doubleValue()
                : value * wholeFactor;
    }

    /**
     * The result if the value has at most {@code digits} decimal places and all intermediate results are exact
     * integers, so that only the final division rounds; otherwise NaN.
     */
    private double exact(double value, int digits) {
        double power = POWERS_OF_TEN[digits];
        double whole = Math.rint(value * power);
        double product = whole * wholeFactor;
        double summand = wholeOffset * power;
        double sum = product + summand;
        boolean isExact = whole / power == value
                && Math.abs(whole) < CERTAIN
                && Math.abs(product) < EXACT
                && Math.abs(summand) < EXACT
                && Math.abs(sum) < EXACT
                && Math.abs(wholeFactor) < EXACT
                && Math.abs(wholeOffset) < EXACT
                && digits + scale < POWERS_OF_TEN.length;
        return isExact ? sum / POWERS_OF_TEN[digits + scale] : Double.NaN;
    }
}
