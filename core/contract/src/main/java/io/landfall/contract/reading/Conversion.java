package io.landfall.contract.reading;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;

/** Converts the numbers of a file to the unit of their column: {@code (value × factor + offset) / divisor}. */
public record Conversion(BigDecimal factor, BigDecimal offset, BigDecimal divisor) {
    /** A double keeps so many digits, so a value stays the same on its way {@link #back} and forth. */
    private static final MathContext DIGITS = new MathContext(15);

    /** Drops zeros at the ends, which JSON does not keep. */
    public Conversion {
        factor = factor.stripTrailingZeros();
        offset = offset.stripTrailingZeros();
        divisor = divisor.stripTrailingZeros();
    }

    /** A number of the file in the unit of its column. */
    public double of(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value)
                        .multiply(factor)
                        .add(offset)
                        .divide(divisor, DIGITS)
                        .doubleValue()
                : value;
    }

    /** By how many places it moves the decimal point to the right; 0 if it does anything else. */
    public int places() {
        BigDecimal ratio = factor.divide(divisor, MathContext.DECIMAL128).stripTrailingZeros();
        return offset.signum() == 0 && ratio.unscaledValue().equals(BigInteger.ONE) ? Math.max(0, -ratio.scale()) : 0;
    }

    /** A value of the column in the unit of the file. */
    public BigDecimal back(BigDecimal value) {
        return value.multiply(divisor).subtract(offset).divide(factor, new MathContext(17));
    }
}
