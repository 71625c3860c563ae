package io.landfall.rows.stored;

import java.math.BigDecimal;

/** A sum that does not depend on the order of its terms. Doubles count with their {@link Digits}, and only if they are finite. */
public final class ExactSum {
    private final long[] byScale = new long[Digits.MAX_SCALE + 1];
    private BigDecimal rest = BigDecimal.ZERO;

    public void add(Cells cells, int row) {
        if (cells.missing[row]) {
            return;
        }
        if (cells.isText(row)) {
            rest = rest.add(Retyping.number(cells.text(row)).orElse(BigDecimal.ZERO));
        } else if (cells.type.kind() == CellType.Kind.DOUBLE) {
            add(Double.longBitsToDouble(cells.numbers[row]));
        } else {
            add(cells.numbers[row], cells.type.scale());
        }
    }

    private void add(double value) {
        int scale = Digits.scale(value);
        if (scale >= 0) {
            add(Digits.unscaled(value, scale), scale);
        } else if (Double.isFinite(value)) {
            rest = rest.add(Digits.decimal(value));
        }
    }

    private void add(long unscaled, int scale) {
        long sum = byScale[scale] + unscaled;
        boolean overflows = ((byScale[scale] ^ sum) & (unscaled ^ sum)) < 0;
        if (overflows) {
            rest = rest.add(BigDecimal.valueOf(byScale[scale], scale));
        }
        byScale[scale] = overflows ? unscaled : sum;
    }

    public BigDecimal value() {
        BigDecimal sum = rest;
        for (int scale = 0; scale < byScale.length; scale++) {
            if (byScale[scale] != 0) {
                sum = sum.add(BigDecimal.valueOf(byScale[scale], scale));
            }
        }
        return sum;
    }
}
