package io.landfall.engine.check;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * The rejected and dropped rows of a file that states a total.
 *
 * @param amounts what they hold of each column that the total states, by the column's index
 * @param uncertain whether such a value can't be read, or was corrected by hand in any row
 */
public record UnstoredRows(long count, Map<Integer, BigDecimal> amounts, boolean uncertain) {
    /** No rows. */
    public static final UnstoredRows NONE = new UnstoredRows(0, Map.of(), false);

    /** Copies the map. */
    public UnstoredRows {
        amounts = Map.copyOf(amounts);
    }

    /** With further rows. */
    public UnstoredRows plus(UnstoredRows other) {
        Map<Integer, BigDecimal> both = new HashMap<>(amounts);
        other.amounts.forEach((column, amount) -> both.merge(column, amount, BigDecimal::add));
        return new UnstoredRows(count + other.count, both, uncertain || other.uncertain);
    }
}
