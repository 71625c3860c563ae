package io.landfall.reading.check;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * The rejected and dropped rows of a file.
 *
 * @param amounts what they hold of each column that the total states, by the column's index
 * @param uncertain whether such a value can't be read, or was corrected by hand in any row
 * @param rejected what the rejected rows hold of each column that is added up, by the column's name
 */
public record UnstoredRows(
        long count, Map<Integer, BigDecimal> amounts, boolean uncertain, Map<String, Held> rejected) {
    public static final UnstoredRows NONE = new UnstoredRows(0, Map.of(), false, Map.of());

    /** The sum of the rows whose value can be read. */
    public record Held(long rows, BigDecimal amount) {
        public static final Held NOTHING = new Held(0, BigDecimal.ZERO);

        public Held plus(Held other) {
            return new Held(rows + other.rows, amount.add(other.amount));
        }
    }

    public UnstoredRows {
        amounts = Map.copyOf(amounts);
        rejected = Map.copyOf(rejected);
    }

    public UnstoredRows plus(UnstoredRows other) {
        Map<Integer, BigDecimal> both = new HashMap<>(amounts);
        other.amounts.forEach((column, amount) -> both.merge(column, amount, BigDecimal::add));
        Map<String, Held> held = new HashMap<>(rejected);
        other.rejected.forEach((column, more) -> held.merge(column, more, Held::plus));
        return new UnstoredRows(count + other.count, both, uncertain || other.uncertain, held);
    }
}
