package io.landfall.reading.spelling;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.format.value.WrittenNumber;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** Finds the narrowest type that holds the numbers which a column's own type has no room for. */
final class WiderType {
    private static final int DECIMAL_DIGITS = 18;

    /** With more places, a decimal would have too little room for the numbers of earlier files. */
    private static final int MAX_SCALE = 6;

    /** The digits that a double keeps. Further places of a fraction are the noise of binary arithmetic. */
    private static final MathContext DOUBLE = new MathContext(15);

    /** Noise is a run of nines or zeros. A number with more digits before it is read as it is written, so its type must hold them all. */
    private static final int MAX_DIGITS_BEFORE_NOISE = 11;

    private final Digits withPoint = new Digits();
    private final Digits withComma = new Digits();

    private static final class Digits {
        int integer;
        int scale;

        void add(String text) {
            if (!text.isEmpty()) {
                BigDecimal written = new BigDecimal(text).stripTrailingZeros();
                BigDecimal rounded = written.round(DOUBLE).stripTrailingZeros();
                BigDecimal value = rounded.precision() <= MAX_DIGITS_BEFORE_NOISE ? rounded : written;
                // A longer number is a mistake or a code, and its row is rejected.
                if (value.precision() - value.scale() <= DOUBLE.getPrecision()) {
                    integer = Math.max(integer, value.precision() - value.scale());
                    scale = Math.max(scale, value.scale());
                }
            }
        }
    }

    void add(WrittenNumber number) {
        if (!number.isPercent()) {
            withPoint.add(number.withPoint());
            withComma.add(number.withComma());
        }
    }

    /** Adds the number of a cell with a type, which has a point whatever the texts around it have. */
    void addCell(WrittenNumber number) {
        withPoint.add(number.withPoint());
        withComma.add(number.withPoint());
    }

    /** The type as an edit names it; empty if the declared one is enough. */
    Optional<String> than(ColumnType type, String decimalSign) {
        Digits found = decimalSign.equals(",") ? withComma : withPoint;
        int scale = type instanceof ColumnType.Decimal exact ? exact.scale() : 0;
        int integer = type instanceof ColumnType.Decimal exact ? exact.precision() - scale : DECIMAL_DIGITS;
        if (type instanceof ColumnType.Float64 || (found.scale <= scale && found.integer <= integer)) {
            return Optional.empty();
        }
        int places = Math.max(Math.max(scale, found.scale), type instanceof ColumnType.Int64 ? 2 : 0);
        return Optional.of(
                places <= Math.max(scale, MAX_SCALE) && found.integer + places <= DECIMAL_DIGITS
                        ? "decimal(" + DECIMAL_DIGITS + "," + places + ")"
                        : "number");
    }
}
