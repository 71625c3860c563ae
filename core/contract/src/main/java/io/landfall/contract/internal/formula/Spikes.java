package io.landfall.contract.internal.formula;

import java.math.BigDecimal;

/** Readings of a column are mended if they are more than {@code jump} from the median of the {@code rows} around them. */
public record Spikes(String column, BigDecimal jump, int rows) {
    /** The custom property of the column. */
    public static final String PROPERTY = "landfall.spikes";

    /** With these, up to five rows together count as a spike. */
    public static final int DEFAULT_ROWS = 11;
}
