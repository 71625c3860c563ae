package io.landfall.rows.stored;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;

/** Finds out whether a stored column has no value. It decodes nothing behind the block with the first one. */
public final class EmptyColumn {
    private final String column;
    private boolean isEmpty = true;

    private EmptyColumn(String column) {
        this.column = column;
    }

    /** Whether there are parts, and each has the column without a value. A column that SQL leaves out is not empty. */
    public static boolean isIn(Hdfs hdfs, List<String> parts, String column) throws IOException {
        EmptyColumn found = new EmptyColumn(column);
        for (int index = 0; index < parts.size() && found.isEmpty; index++) {
            try (PartReader reader = new PartReader(hdfs, parts.get(index))) {
                reader.each(RowSet.ALL, found::add);
            } catch (DamagedPartException e) {
                return false; // the history reads the same column next, and reports the damage
            }
        }
        return found.isEmpty && !parts.isEmpty();
    }

    private void add(Block block) {
        isEmpty &= block.names().contains(column);
        for (int row = 0; row < block.size() && isEmpty; row++) {
            isEmpty = block.fetch(column).missing[row];
        }
    }
}
