package io.landfall.format.record;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The cells of a table of any format, which can be read any number of times. */
public interface Grid {
    /** Takes the rows of a grid. */
    interface Taker {
        /** Returns whether more rows are wanted. */
        boolean take(Row row) throws IOException;
    }

    /** Passes on the records in order. Empty lines are no records. */
    void read(Taker taker) throws IOException;

    /** Its records, and then those of another. */
    default Grid followedBy(Grid next) {
        return taker -> {
            boolean[] wanted = {true};
            read(row -> {
                wanted[0] = taker.take(row);
                return wanted[0];
            });
            if (wanted[0]) {
                next.read(taker);
            }
        };
    }

    /** The first rows, within limits of rows and cells. A hundred characters count as one more cell. */
    default List<Row> first(int maxRows, int maxCells) throws IOException {
        List<Row> rows = new ArrayList<>();
        long[] cells = {0};
        read(row -> {
            rows.add(row);
            cells[0] += row.size() + row.length() / 100;
            return rows.size() < maxRows && cells[0] < maxCells;
        });
        return rows;
    }
}
