package io.landfall.totals.query;

import io.landfall.contract.internal.history.RowSet;
import java.util.Map;
import java.util.TreeMap;

/** A set of rows as a table of bit masks, which SQL can join by equality: a row is bit {@code _row & 63} of word {@code _row >> 6}. */
public final class RowMasks {

    private RowMasks() {}

    /** The masks by their words. The set must list stored rows. */
    public static Map<Long, Long> of(RowSet rows) {
        Map<Long, Long> masks = new TreeMap<>();
        for (RowSet.Run run : rows.runs()) {
            for (long word = run.first() / Long.SIZE; word <= run.last() / Long.SIZE; word++) {
                long below = Math.max(0, run.first() - word * Long.SIZE);
                long above = Math.max(0, (word + 1) * Long.SIZE - 1 - run.last());
                masks.merge(word, (-1L << below) & (-1L >>> above), (one, other) -> one | other);
            }
        }
        return masks;
    }
}
