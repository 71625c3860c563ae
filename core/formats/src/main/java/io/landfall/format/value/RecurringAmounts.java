package io.landfall.format.value;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Counts the amounts of a column, whatever their signs are. A price or a rent recurs, so it proves nothing when it equals a sum of others.
 * The amounts are only counted at the first question.
 */
public final class RecurringAmounts {
    private final double[] amounts;
    private final int size;
    private Optional<Map<Long, Long>> counts = Optional.empty();

    /** Takes the first values of an array. NaN stands for none. */
    public RecurringAmounts(double[] amounts, int size) {
        this.amounts = amounts;
        this.size = size;
    }

    /** How many have the size of an amount, to the cent. */
    public long count(double amount) {
        if (counts.isEmpty()) {
            counts = Optional.of(Arrays.stream(amounts, 0, size)
                    .mapToObj(RecurringAmounts::cents)
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting())));
        }
        return counts.get().getOrDefault(cents(amount), 0L);
    }

    private static long cents(double amount) {
        return Math.round(Math.abs(amount) * 100);
    }
}
