package io.landfall.drafting.value;

import io.landfall.format.record.ShortestDecimal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** The sizes of the numbers of a column, when they are read with one decimal separator. */
public final class NumberProfile {
    /** A double keeps so many digits of any number. */
    public static final int DOUBLE_DIGITS = 15;

    public int integerDigits;
    public int scale;
    public boolean hasFractions;
    boolean areWhole = true;
    boolean fitsDouble = true;
    public double least = Double.POSITIVE_INFINITY;
    public double most = Double.NEGATIVE_INFINITY;

    void add(BigDecimal value) {
        double rounded = value.doubleValue();
        integerDigits = Math.max(integerDigits, value.precision() - value.scale());
        scale = Math.max(scale, value.scale());
        hasFractions |= value.scale() != 0;
        areWhole &= rounded == Math.rint(rounded);
        least = Math.min(least, rounded);
        most = Math.max(most, rounded);
        if (fitsDouble && value.precision() > DOUBLE_DIGITS) {
            BigDecimal digits = value.stripTrailingZeros();
            fitsDouble = Double.isFinite(rounded)
                    && (new BigDecimal(rounded)
                                            .round(new MathContext(digits.precision(), RoundingMode.HALF_EVEN))
                                            .compareTo(digits)
                                    == 0
                            || new BigDecimal(ShortestDecimal.of(rounded)).compareTo(digits) == 0);
        }
    }

    void add(NumberProfile other) {
        integerDigits = Math.max(integerDigits, other.integerDigits);
        scale = Math.max(scale, other.scale);
        hasFractions |= other.hasFractions;
        areWhole &= other.areWhole;
        fitsDouble &= other.fitsDouble;
        least = Math.min(least, other.least);
        most = Math.max(most, other.most);
    }
}
