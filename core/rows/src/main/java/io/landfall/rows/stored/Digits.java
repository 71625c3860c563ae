package io.landfall.rows.stored;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.stream.DoubleStream;

/** Rounds doubles to 15 significant digits: a workbook has no more, where a text may have 17. */
public final class Digits {
    /** The largest power of ten that a double holds exactly. */
    static final int MAX_SCALE = 22;

    private static final MathContext KEPT = new MathContext(15);
    private static final double LIMIT = 1e15;
    private static final double LOG10_OF_2 = Math.log10(2);
    private static final double[] POWERS =
            DoubleStream.iterate(1, power -> power * 10).limit(MAX_SCALE + 1).toArray();

    private Digits() {}

    /** The decimal places that are kept; negative if only {@link #decimal} can round this value. */
    static int scale(double value) {
        if (value == 0) {
            return 0;
        }
        int scale = KEPT.getPrecision() - 1 - (int) Math.floor(Math.getExponent(value) * LOG10_OF_2);
        if (scale < 1 || scale > MAX_SCALE) {
            return -1;
        }
        scale -= Math.abs(value) * POWERS[scale] >= LIMIT ? 1 : 0;
        double scaled = value * POWERS[scale];
        // The product is rounded itself, so a tie may not be one.
        return scaled - Math.floor(scaled) == 0.5 ? -1 : scale;
    }

    static long unscaled(double value, int scale) {
        return Math.round(value * POWERS[scale]);
    }

    static BigDecimal decimal(double finite) {
        return new BigDecimal(finite, KEPT);
    }

    public static double rounded(double value) {
        int scale = scale(value);
        if (scale >= 0) {
            return unscaled(value, scale) / POWERS[scale];
        }
        return Double.isFinite(value) ? decimal(value).doubleValue() : value;
    }
}
