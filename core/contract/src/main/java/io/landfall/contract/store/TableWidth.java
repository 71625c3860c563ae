package io.landfall.contract.store;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/** Whether the rows of a dataset fit a table of PostgreSQL, which stores each row on one page of 8 KB. */
public final class TableWidth {
    /** So many numbers of 8 bytes fit a page, with room for columns that later contracts add. */
    public static final int MAX_COLUMNS = 900;

    private static final int MAX_ROW_BYTES = 8160;
    private static final int HEADER_BYTES = 23;

    /** PostgreSQL moves longer texts out of a row that is too large. */
    private static final int MAX_TEXT_BYTES = 24;

    private TableWidth() {}

    /** A warning if rows with the declared columns may not fit. Columns that SQL adds or leaves out are not counted. */
    public static Optional<Message> warning(DatasetContract contract) {
        if (!contract.arrival().publish().database()) {
            return Optional.empty();
        }
        int columns = contract.columns().size();
        if (columns > MAX_COLUMNS) {
            return Optional.of(Message.of("publish.too-wide")
                    .with("dataset", contract.dataset())
                    .with("columns", columns)
                    .with("max", MAX_COLUMNS));
        }
        int bytes = maxRowBytes(contract.columns());
        if (bytes <= MAX_ROW_BYTES) {
            return Optional.empty();
        }
        return Optional.of(Message.of("publish.may-be-too-wide")
                .with("dataset", contract.dataset())
                .with("columns", columns)
                .with("bytes", bytes)
                .with("max", MAX_ROW_BYTES));
    }

    /** The header, a bit for each column that may be null, the values, and {@code _file} and {@code _row}. */
    private static int maxRowBytes(List<Column> columns) {
        int end = aligned(HEADER_BYTES + aligned(columns.size() + 2, Byte.SIZE) / Byte.SIZE, Long.BYTES);
        for (Column column : columns) {
            end = endOfValue(end, column.type());
        }
        return endOfFixed(endOfFixed(end, Integer.BYTES), Long.BYTES);
    }

    private static int endOfValue(int start, ColumnType type) {
        if (type instanceof ColumnType.Text) {
            return aligned(start, Integer.BYTES) + MAX_TEXT_BYTES;
        }
        if (type instanceof ColumnType.Decimal decimal) {
            // A header of 3 bytes, and 2 bytes for each 4 digits on either side of the point.
            return start + 3 + (aligned(decimal.precision() - decimal.scale(), 4) + aligned(decimal.scale(), 4)) / 2;
        }
        if (type instanceof ColumnType.Bool) {
            return start + 1;
        }
        return endOfFixed(start, type instanceof ColumnType.Date ? Integer.BYTES : Long.BYTES);
    }

    private static int endOfFixed(int start, int bytes) {
        return aligned(start, bytes) + bytes;
    }

    private static int aligned(int number, int step) {
        return (number + step - 1) / step * step;
    }
}
