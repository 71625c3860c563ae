package io.landfall.format.record;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats floating-point numbers as the shortest decimal text that parses to the same number. */
public final class ShortestDecimal {
    private static final int CERTAIN_DIGITS = 15;
    private static final int SUFFICIENT_DIGITS = 17;
    private static final int LONGEST_PLAIN = 20;

    private ShortestDecimal() {}

    /** Formats a double, without exponent if that takes at most 20 digits; also NaN, Infinity and -Infinity. */
    public static String of(double value) {
        return Double.isFinite(value) ? plain(shortest(value)) : Double.toString(value);
    }

    /**
     * The shortest decimal of 15 or more significant digits that parses to a finite double; the nearest one if there
     * are several. It restores decimals of up to 15 digits exactly. Double.toString is not used because its results
     * differ between JDK versions.
     */
    public static BigDecimal shortest(double value) {
        BigDecimal text = new BigDecimal(Double.toString(value));
        if (text.precision() <= CERTAIN_DIGITS) {
            return text;
        }
        BigDecimal exact = new BigDecimal(value);
        for (int digits = CERTAIN_DIGITS; digits < SUFFICIENT_DIGITS; digits++) {
            BigDecimal shorter = exact.round(new MathContext(digits));
            if (shorter.doubleValue() == value) {
                return shorter;
            }
        }
        return exact.round(new MathContext(SUFFICIENT_DIGITS));
    }

    /** Formats a float like {@link #of(double)}. */
    public static String of(float value) {
        return Float.isFinite(value) ? plain(new BigDecimal(Float.toString(value))) : Float.toString(value);
    }

    /** Converts an IEEE 754 binary16 number. */
    public static float half(short bits) {
        int exponent = bits >> 10 & 0x1F;
        int fraction = bits & 0x3FF;
        float sign = bits < 0 ? -1 : 1;
        if (exponent == 0x1F) {
            return fraction == 0 ? sign * Float.POSITIVE_INFINITY : Float.NaN;
        }
        return sign
                * (exponent == 0
                        ? Math.scalb((float) fraction, -24)
                        : Math.scalb((float) (fraction + 0x400), exponent - 25));
    }

    private static String plain(BigDecimal value) {
        BigDecimal stripped = value.stripTrailingZeros();
        boolean isShort =
                stripped.scale() >= -LONGEST_PLAIN && stripped.scale() <= LONGEST_PLAIN + stripped.precision();
        return isShort ? stripped.toPlainString() : stripped.toString();
    }
}
