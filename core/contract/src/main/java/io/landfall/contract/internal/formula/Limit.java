package io.landfall.contract.internal.formula;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * What a channel must keep to. A reading strictly beyond it is an exceedance, and its row is stored.
 *
 * @param seconds the least duration of an exceedance
 * @param phase the only one in which it applies
 * @param gap the seconds of the longest gap between readings that it allows
 */
public record Limit(
        String column,
        Optional<BigDecimal> atLeast,
        Optional<BigDecimal> atMost,
        BigDecimal seconds,
        Optional<String> phase,
        Optional<BigDecimal> gap) {
    /** The custom property of the dataset. */
    public static final String PROPERTY = "landfall.limits";

    /** One that allows no gap. */
    public Limit(
            String column,
            Optional<BigDecimal> atLeast,
            Optional<BigDecimal> atMost,
            BigDecimal seconds,
            Optional<String> phase) {
        this(column, atLeast, atMost, seconds, phase, Optional.empty());
    }
}
