package io.landfall.rows.key;

import io.landfall.contract.ledger.RowPlace;
import java.util.List;
import java.util.Map;

/**
 * The keys of a split that has only some ranges of its file. It is a part of the job's state.
 *
 * @param positions how many lines it spans
 * @param tables the first row that it has of each table, by its position in the split
 * @param files one for each key of the contract
 */
public record SplitKeys(long positions, Map<Long, RowPlace> tables, List<KeyFile> files) {
    public SplitKeys {
        tables = Map.copyOf(tables);
        files = List.copyOf(files);
    }
}
