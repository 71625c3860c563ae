package io.landfall.rows.export;

import io.landfall.totals.table.RowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Rows of several files as one table, with people's headers and the file and line of each row. */
public interface JoinedRows {
    /** So many bytes of rows are kept to put them in order. */
    long MEMORY = Runtime.getRuntime().maxMemory() / 8;

    List<JoinedColumn> columns();

    /** Writes them as Parquet to a stream, which stays open. Returns their number. */
    long write(OutputStream out) throws IOException;

    /** Passes them on in the order of their files. Returns their number. */
    long copy(RowWriter writer) throws IOException;
}
