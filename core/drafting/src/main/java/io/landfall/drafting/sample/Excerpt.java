package io.landfall.drafting.sample;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The rows of a table that a draft keeps in memory.
 *
 * @param tail the last rows, if they are known and not in the head
 * @param isWhole whether the head has all rows
 * @param rows how many the table has; estimated, or too few, if its end was not read
 */
public record Excerpt(List<Row> head, List<Row> tail, boolean isWhole, long rows) {
    static final int TAIL_ROWS = 20;

    /** Takes rows until they have so many characters, and the last ones. */
    static final class Builder {
        private final List<Row> head = new ArrayList<>();
        private final Deque<Row> tail = new ArrayDeque<>();
        private long room;
        private long rows;

        Builder(long characters) {
            this.room = characters;
        }

        boolean add(Row row) {
            rows++;
            if (room > 0) {
                room -= row.length() + row.size();
                return head.add(row);
            }
            if (tail.size() == TAIL_ROWS) {
                tail.removeFirst();
            }
            tail.add(row);
            return false;
        }

        Excerpt build() {
            return new Excerpt(head, List.copyOf(tail), tail.isEmpty(), rows);
        }
    }

    /** Reads a grid. Unless it is read to its end, the excerpt has no tail. */
    static Excerpt of(Grid grid, long characters, boolean toEnd) throws IOException {
        Builder builder = new Builder(characters);
        grid.read(row -> builder.add(row) || toEnd);
        Excerpt read = builder.build();
        return toEnd ? read : new Excerpt(read.head, List.of(), read.isWhole, read.rows);
    }

    /** The rows of the head. */
    public Grid grid() {
        return taker -> {
            for (Row row : head) {
                if (!taker.take(row)) {
                    return;
                }
            }
        };
    }

    /** The same head, with what is known of the rows that were cut off before it was read. */
    Excerpt endingAs(Excerpt whole) {
        return whole.isWhole ? this : new Excerpt(head, whole.tail, false, whole.rows);
    }
}
