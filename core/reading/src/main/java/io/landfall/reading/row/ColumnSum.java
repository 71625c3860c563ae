package io.landfall.reading.row;

import io.landfall.format.value.Rounding;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/**
 * The numbers of one field in the first rows of a table. Numbers such as {@code 1,200} are added in both of their meanings.
 *
 * @param scale the most digits behind a decimal separator
 * @param unreadable cells that are no numbers
 */
public record ColumnSum(BigDecimal withPoint, BigDecimal withComma, long count, int scale, long unreadable) {
    /** Of no rows. */
    public static final ColumnSum NONE = new ColumnSum(BigDecimal.ZERO, BigDecimal.ZERO, 0, 0, 0);

    /** Of one cell that is no number. */
    public static final ColumnSum UNREADABLE = new ColumnSum(BigDecimal.ZERO, BigDecimal.ZERO, 0, 0, 1);

    private static final int MAX_PLACES = 4;

    public ColumnSum plus(String text) {
        Optional<WrittenNumber> number = WrittenNumber.amongFigures(text);
        if (number.isEmpty()) {
            return Vocabulary.isMissing(text) ? this : plus(UNREADABLE);
        }
        BigDecimal point = number.get().value(".").orElseThrow();
        BigDecimal comma = number.get().isAmbiguous() ? number.get().value(",").orElseThrow() : point;
        return plus(new ColumnSum(point, comma, 1, Math.max(point.scale(), comma.scale()), 0));
    }

    /** With further rows. */
    public ColumnSum plus(ColumnSum other) {
        return new ColumnSum(
                withPoint.add(other.withPoint),
                withComma.add(other.withComma),
                count + other.count,
                Math.max(scale, other.scale),
                unreadable + other.unreadable);
    }

    boolean isSum(WrittenNumber total) {
        return isNear(total.value(".").orElseThrow(), withPoint, count)
                || isNear(total.value(",").orElseThrow(), withComma, count);
    }

    /** Whether they add up as the running numbers before a number do: 4, 5 and 6 before 7. */
    boolean isNextNumber(BigDecimal number) {
        BigDecimal before =
                number.multiply(BigDecimal.valueOf(count)).subtract(BigDecimal.valueOf(count * (count + 1) / 2));
        return count > 2 && scale == 0 && before.compareTo(withPoint) == 0;
    }

    boolean isMean(WrittenNumber total) {
        BigDecimal rows = BigDecimal.valueOf(count);
        return count > 1
                && (isNear(total.value(".").orElseThrow(), withPoint.divide(rows, MathContext.DECIMAL64), 1)
                        || isNear(total.value(",").orElseThrow(), withComma.divide(rows, MathContext.DECIMAL64), 1));
    }

    private boolean isNear(BigDecimal written, BigDecimal computed, long terms) {
        // The last digits of an unrounded sum are those of binary floating point.
        int places = computed.abs().doubleValue() < 1 ? written.scale() : Math.min(written.scale(), MAX_PLACES);
        double unit = Math.pow(10, -Math.max(scale, places));
        return written.subtract(computed).abs().doubleValue()
                <= Rounding.tolerance(computed.doubleValue(), terms, unit, Math.pow(10, -places));
    }
}
