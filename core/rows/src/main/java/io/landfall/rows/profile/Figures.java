package io.landfall.rows.profile;

import java.util.HashMap;
import java.util.Map;

/**
 * A summary of the valid rows of a file, or of some of its ranges.
 *
 * @param sampled number of rows in the sample
 * @param columns by their names
 */
public record Figures(long sampled, Map<String, ColumnFigures> columns) {
    public Figures {
        columns = Map.copyOf(columns);
    }

    /** With those of further rows. */
    public Figures plus(Figures other) {
        Map<String, ColumnFigures> both = new HashMap<>(columns);
        other.columns.forEach((name, column) -> both.merge(name, column, ColumnFigures::plus));
        return new Figures(sampled + other.sampled, both);
    }
}
