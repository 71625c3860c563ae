package io.landfall.contract.internal.formula;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * A computed column with the name of the first phase that fits each row.
 *
 * @param seconds the least duration of a phase
 */
public record Phases(String column, BigDecimal seconds, List<Phase> list) {
    /** The custom property of the column. */
    public static final String PROPERTY = "landfall.phases";

    public Phases {
        list = List.copyOf(list);
    }

    /** A phase and its condition. The last one may have none, and takes all other rows. */
    public record Phase(String name, Optional<String> when) {}
}
