package io.landfall.contract.store;

import io.landfall.contract.layout.FileRef;
import java.util.Map;
import java.util.Optional;

/**
 * How the columns of a proposed contract fit those of an existing dataset.
 *
 * @param known the dataset's column for each proposed one whose header it reads already, by their names
 * @param example a file of the dataset whose first rows are at {@link Layout#sample}
 */
public record ColumnMatches(Map<String, String> known, Optional<FileRef> example) {
    /** Copies the map. */
    public ColumnMatches {
        known = Map.copyOf(known);
    }
}
