package io.landfall.rows.storage;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.apache.parquet.schema.MessageType;

/** A pool of row groups for reuse by the same thread. */
public final class RowGroupPool {
    private static final int KEPT = 1;

    private final Deque<RowGroup> spare = new ArrayDeque<>();

    /** Returns a row group with this schema; call {@link RowGroup#begin} before use. */
    RowGroup take(MessageType schema) {
        for (Iterator<RowGroup> each = spare.iterator(); each.hasNext(); ) {
            RowGroup group = each.next();
            if (group.schema().equals(schema)) {
                each.remove();
                return group;
            }
        }
        return new RowGroup(schema);
    }

    /** Returns a row group to the pool. If the pool is full, the least recently used one is dropped. */
    void giveBack(RowGroup group) {
        spare.addFirst(group);
        if (spare.size() > KEPT) {
            spare.removeLast();
        }
    }
}
