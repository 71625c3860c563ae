package io.landfall.contract.internal.total;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How one column of numbers is summarised.
 *
 * @param weight the column that weights a mean
 * @param per the columns across which it is never added. Their values, joined by {@link #UNIT_SEPARATOR}, are a row's unit.
 */
public record Measure(String column, Summary summary, Optional<String> weight, List<String> per) {

    public static final String UNIT_SEPARATOR = ", ";

    /** Copies the list. */
    public Measure {
        per = List.copyOf(per);
    }

    /** The ways to summarise. */
    public enum Summary {
        SUM,
        /** The sum of the rows that have each sender's last time with a value. */
        LAST,
        /** The sum of value × weight over the sum of the weights, in the rows that have both. */
        MEAN,
        /** It has no total, unless a person asks for its sum. */
        NONE
    }

    /** All columns that its total depends on. */
    public List<String> columns() {
        return Stream.concat(Stream.concat(Stream.of(column), weight.stream()), per.stream())
                .toList();
    }
}
