package io.landfall.publish.postgres;

import io.landfall.contract.message.Message;
import io.landfall.publish.targets.StoredText;
import io.landfall.publish.targets.UnpublishableException;
import io.landfall.totals.jdbc.Queries;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.DuckDBReadableVector;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.util.ByteConverter;

/**
 * Streams rows from DuckDB into PostgreSQL in the binary format of {@code COPY}, which PostgreSQL's manual describes with that
 * command. Numbers and times never become text, and both databases work at the same time.
 */
final class BinaryCopy {
    /** The signature, no flags, and no extension. */
    private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

    private static final short TRAILER = -1;
    private static final int NULL = -1;
    private static final int BUFFER_BYTES = 1 << 16;

    private final CopyIn copy;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).put(HEADER);

    /**
     * A column to fill.
     *
     * @param name in PostgreSQL
     * @param value an expression for DuckDB
     */
    record CopiedColumn(String name, PostgresType type, String value) {}

    private BinaryCopy(CopyIn copy) {
        this.copy = copy;
    }

    /**
     * Copies rows into a table. After an exception the caller must roll back.
     *
     * @param rows what follows {@code FROM} in DuckDB
     */
    static void rows(Connection duckDb, String rows, List<CopiedColumn> cells, Connection postgres, String table)
            throws SQLException {
        long expected = count(duckDb, rows);
        String values =
                cells.stream().map(cell -> cell.type().select(cell.value())).collect(Collectors.joining(", "));
        String names = cells.stream().map(cell -> Queries.quoted(cell.name())).collect(Collectors.joining(", "));
        PostgresType[] types = cells.stream().map(CopiedColumn::type).toArray(PostgresType[]::new);
        try (PreparedStatement select = duckDb.prepareStatement("SELECT " + values + " FROM " + rows);
                DuckDBChunkedResult result =
                        select.unwrap(DuckDBPreparedStatement.class).query()) {
            CopyIn copy = postgres.unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("COPY landfall." + Queries.quoted(table) + " (" + names + ") FROM STDIN (FORMAT binary)");
            long copied = new BinaryCopy(copy).write(result, types);
            // If the query fails after its first rows, the driver ends the result without an exception.
            if (copied != expected) {
                throw new UnpublishableException(
                        Message.of("publish.part-damaged").with("read", copied).with("rows", expected));
            }
        }
    }

    private static long count(Connection duckDb, String rows) throws SQLException {
        return new Queries(duckDb).number("SELECT count(*) FROM " + rows);
    }

    private long write(DuckDBChunkedResult result, PostgresType[] types) throws SQLException {
        try {
            DuckDBReadableVector[] vectors = new DuckDBReadableVector[types.length];
            while (result.nextChunk()) {
                DuckDBDataChunkReader chunk = result.chunk();
                Arrays.setAll(vectors, chunk::vector);
                long rows = chunk.rowCount();
                for (long row = 0; row < rows; row++) {
                    room(Short.BYTES).putShort((short) types.length);
                    for (int column = 0; column < types.length; column++) {
                        value(types[column], vectors[column], row);
                    }
                }
            }
            room(Short.BYTES).putShort(TRAILER);
            flush();
            return copy.endCopy();
        } finally {
            if (copy.isActive()) {
                copy.cancelCopy();
            }
        }
    }

    private void value(PostgresType type, DuckDBReadableVector vector, long row) throws SQLException {
        if (vector.isNull(row)) {
            room(Integer.BYTES).putInt(NULL);
            return;
        }
        switch (type) {
            case BIGINT, TIME, TIMESTAMP, TIMESTAMP_WITH_ZONE ->
                field(Long.BYTES).putLong(vector.getLong(row));
            case INTEGER, DATE -> field(Integer.BYTES).putInt(vector.getInt(row));
            case DOUBLE -> field(Double.BYTES).putDouble(vector.getDouble(row));
            case BOOLEAN -> field(1).put((byte) (vector.getBoolean(row) ? 1 : 0));
            case NUMERIC -> bytes(ByteConverter.numeric(vector.getBigDecimal(row)));
            case TEXT -> bytes(StoredText.withoutNul(vector.getString(row)).getBytes(StandardCharsets.UTF_8));
        }
    }

    private void bytes(byte[] value) throws SQLException {
        if (field(value.length).remaining() >= value.length) {
            buffer.put(value);
        } else {
            flush();
            copy.writeToCopy(value, 0, value.length);
        }
    }

    private ByteBuffer field(int length) throws SQLException {
        return room(Integer.BYTES + length).putInt(length);
    }

    private ByteBuffer room(int bytes) throws SQLException {
        if (buffer.remaining() < bytes) {
            flush();
        }
        return buffer;
    }

    private void flush() throws SQLException {
        copy.writeToCopy(buffer.array(), 0, buffer.position());
        buffer.clear();
    }
}
