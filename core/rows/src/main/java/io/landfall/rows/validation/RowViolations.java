package io.landfall.rows.validation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The first violation of each row in a batch. */
final class RowViolations {
    private static final int WHOLE_ROW = -1;

    private @Nullable Violation[] rows = new Violation[0];
    private int count;

    /** Resets the violations for {@code rowCount} rows. */
    void begin(int rowCount) {
        if (rows.length < rowCount) {
            rows = new Violation[rowCount];
        } else if (count > 0) {
            Arrays.fill(rows, null);
        }
        count = 0;
    }

    /**
     * A rule that a row breaks.
     *
     * @param column the column's index; negative if the row as a whole is invalid
     */
    record Violation(int column, String rule) {
        boolean isWholeRow() {
            return column < 0;
        }
    }

    void addWhole(int row, String rule) {
        add(row, WHOLE_ROW, rule);
    }

    void add(int row, int column, String rule) {
        rows[row] = new Violation(column, rule);
        count++;
    }

    boolean contains(int row) {
        return rows[row] != null;
    }

    /** The row's violation; null if there is none. */
    @Nullable
    Violation of(int row) {
        return rows[row];
    }

    int count() {
        return count;
    }
}
