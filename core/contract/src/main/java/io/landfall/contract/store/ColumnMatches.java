package io.landfall.contract.store;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.layout.FileRef;
import java.util.Map;
import java.util.Optional;

/**
 * How the columns of a proposed contract fit those of an existing dataset.
 *
 * @param known the dataset's column for each proposed one whose header it reads already, by their names
 * @param example a file of the dataset whose first rows are at {@link Layout#sample}
 * @param likely like {@code known}, for the likely renames among the other columns
 */
public record ColumnMatches(
        Map<String, String> known,
        Optional<FileRef> example,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> likely) {
    public ColumnMatches {
        known = Map.copyOf(known);
        likely = Map.copyOf(likely);
    }

    /** Without likely renames. */
    public ColumnMatches(Map<String, String> known, Optional<FileRef> example) {
        this(known, example, Map.of());
    }
}
