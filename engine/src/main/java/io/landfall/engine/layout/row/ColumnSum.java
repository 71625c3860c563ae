package io.landfall.engine.layout.row;

import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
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

    /** What adding in binary floating point may lose, relative to the sum. */
    private static final double NOISE = 1e-12;

    /** With one more cell. */
    public ColumnSum plus(String text) {
        Optional<WrittenNumber> number = WrittenNumber.of(text);
        if (number.isEmpty()) {
            return Vocabulary.isMissing(text) ? this : plus(UNREADABLE);
        }
        BigDecimal point = number.get().value(".").orElseThrow();
        BigDecimal comma = number.get().isAmbiguous() ? number.get().value(",").orElseThrow() : point;
        return plus(new ColumnSum(point, comma, 1, Math.max(point.scale(), comma.scale()), 0));
    }

    /** With one more cell of a row. A number cell has only one meaning. */
    public ColumnSum plus(Row row, int field) {
        CellType type = row.type(field);
        if (type != CellType.NUMBER) {
            return type.isFaulty() ? plus(UNREADABLE) : plus(row.text(field));
        }
        BigDecimal value = new BigDecimal(row.cells().get(field));
        return new ColumnSum(
                withPoint.add(value), withComma.add(value), count + 1, Math.max(scale, value.scale()), unreadable);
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

    /** Of the rows after an earlier state. */
    public ColumnSum since(ColumnSum earlier) {
        return new ColumnSum(
                withPoint.subtract(earlier.withPoint),
                withComma.subtract(earlier.withComma),
                count - earlier.count,
                scale,
                unreadable - earlier.unreadable);
    }

    /** Whether a number is their sum, but for rounding. */
    boolean isSum(WrittenNumber total) {
        return isNear(total.value(".").orElseThrow(), withPoint, count)
                || isNear(total.value(",").orElseThrow(), withComma, count);
    }

    /** Whether a number is their mean, but for rounding. */
    boolean isMean(WrittenNumber total) {
        BigDecimal rows = BigDecimal.valueOf(count);
        return count > 1
                && (isNear(total.value(".").orElseThrow(), withPoint.divide(rows, MathContext.DECIMAL64), 1)
                        || isNear(total.value(",").orElseThrow(), withComma.divide(rows, MathContext.DECIMAL64), 1));
    }

    /** Fractions may be rounded for display, each by half a unit; such errors add up like a random walk. */
    private boolean isNear(BigDecimal written, BigDecimal computed, long terms) {
        double ofRows = scale == 0 ? 0 : Math.min(terms / 2.0, 1.5 * Math.sqrt((double) terms)) * Math.pow(10, -scale);
        return written.subtract(computed).abs().doubleValue()
                <= ofRows
                        + 0.5 * Math.pow(10, -written.scale())
                        + NOISE * computed.abs().doubleValue();
    }
}
