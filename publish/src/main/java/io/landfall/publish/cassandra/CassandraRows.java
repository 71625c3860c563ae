package io.landfall.publish.cassandra;

import static io.landfall.publish.targets.Queries.quoted;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.time.TimestampGenerator;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes rows of parts into a table of Cassandra, many at the same time. */
final class CassandraRows {
    private static final Logger LOG = LoggerFactory.getLogger(CassandraRows.class);
    private static final int IN_FLIGHT = 512;

    /** A large row counts as several, so that the rows in flight fit the heap. */
    private static final int BYTES_PER_PERMIT = 16 << 10;

    private final CqlSession session;
    private final KeyTable table;
    private final CassandraTable schema;
    private final LocalParts parts;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    CassandraRows(CqlSession session, KeyTable table, LocalParts parts) {
        this.session = session;
        this.table = table;
        this.schema = new CassandraTable(session, table);
        this.parts = parts;
    }

    /** Writes the rows of sealed files. */
    void insert(List<LedgerEntry> entries, Optional<Duration> last)
            throws IOException, InterruptedException, SQLException {
        Map<String, Instant> sealed = new HashMap<>();
        Map<String, Part> once = new LinkedHashMap<>();
        for (LedgerEntry entry : entries) {
            sealed.put(entry.file().key(), entry.sealedAt());
            entry.parts(Part.Kind.CURATED).forEach(part -> once.putIfAbsent(part.path(), part));
        }
        for (Part part : once.values()) {
            insert(parts.rows(List.of(part)), sealed, last);
            parts.forget();
        }
    }

    /**
     * Writes the rows of some files from a table of DuckDB.
     *
     * @param sealed when each of these files was sealed, by {@code <fileId>-g<generation>}
     */
    void insert(String source, Map<String, Instant> sealed, Optional<Duration> last)
            throws IOException, InterruptedException, SQLException {
        Map<String, String> places = schema.prepare(parts.columns(source));
        List<String> names = List.copyOf(places.keySet());
        // After a change of type, the old column must not keep the value of the row that is replaced.
        boolean hasOldColumns = !places.values().containsAll(names);
        PreparedStatement insert = session.prepare("INSERT INTO %s (%s) VALUES (%s) USING TTL ?"
                .formatted(
                        quoted(table.table()),
                        places.values().stream().map(place -> quoted(place)).collect(Collectors.joining(", ")),
                        String.join(", ", Collections.nCopies(places.size(), "?"))));
        PreparedStatement clear =
                session.prepare("DELETE FROM " + quoted(table.table()) + " USING TIMESTAMP ? WHERE " + byKey());
        read(source, names, "", row -> {
            Instant sealedAt = sealed.get(row.getString("_file_id") + "-g" + row.getInt("_generation"));
            if (sealedAt != null) {
                List<@Nullable Object> values = new ArrayList<>();
                for (int i = 1; i <= names.size(); i++) {
                    values.add(value(row, i));
                }
                if (!schema.fitKey(values)) {
                    throw new UnpublishableException(Message.of("publish.no-key"));
                }
                values.add(CassandraTarget.secondsLeft(last, sealedAt));
                BoundStatement written = insert.bind(values.toArray());
                send(hasOldColumns || values.contains(null) ? withoutNulls(written, clear, values) : written, written);
            }
        });
        await();
    }

    /**
     * Deletes the old row and writes only the values that there are, in one atomic change. Each null would be a tombstone, and
     * a read fails at 100,000 of them; the deletion beneath a live row does not count.
     */
    private BatchStatement withoutNulls(BoundStatement insert, PreparedStatement clear, List<@Nullable Object> values) {
        BoundStatementBuilder sparse = new BoundStatementBuilder(insert);
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) == null) {
                sparse = sparse.unset(i);
            }
        }
        TimestampGenerator times = session.getContext().getTimestampGenerator();
        List<@Nullable Object> key =
                new ArrayList<>(values.subList(0, table.key().size()));
        key.add(0, times.next());
        return BatchStatement.newInstance(BatchType.UNLOGGED, clear.bind(key.toArray()), sparse.build())
                .setQueryTimestamp(times.next());
    }

    private String byKey() {
        return table.key().stream().map(name -> quoted(name) + " = ?").collect(Collectors.joining(" AND "));
    }

    /** Removes the keys of a generation of a file. Keys that the table can't have are not in it. */
    void remove(String fileId, int generation, List<Part> old) throws IOException, InterruptedException, SQLException {
        String statement = "DELETE FROM " + quoted(table.table()) + " WHERE " + byKey();
        for (Part part : old) {
            if (!parts.isThere(part)) {
                LOG.warn("{} is no longer on HDFS; rows that only it had stay in {}", part.path(), table.table());
                continue;
            }
            String source = parts.rows(List.of(part));
            if (!schema.takesKeysOf(parts.columns(source))) {
                continue;
            }
            PreparedStatement delete = session.prepare(statement);
            read(source, table.key(), " WHERE _file_id = '" + fileId + "' AND _generation = " + generation, row -> {
                List<@Nullable Object> values = new ArrayList<>();
                for (int i = 1; i <= table.key().size(); i++) {
                    values.add(value(row, i));
                }
                if (schema.fitKey(values)) {
                    BoundStatement removed = delete.bind(values.toArray());
                    send(removed, removed);
                }
            });
            parts.forget();
        }
        await();
    }

    private interface RowVisitor {
        void visit(ResultSet row) throws IOException, InterruptedException, SQLException;
    }

    private void read(String source, List<String> names, String where, RowVisitor visitor)
            throws IOException, InterruptedException, SQLException {
        String columns = LocalParts.forJava(names, parts.columns(source));
        try (Statement statement = parts.duckdb().createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT " + columns + ", _file_id, _generation FROM " + source + where)) {
            while (rows.next()) {
                visitor.visit(rows);
            }
        }
    }

    /** Cassandra's times are exact to a millisecond. */
    private static @Nullable Object value(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        if (value instanceof java.sql.Timestamp) {
            return row.getObject(column, LocalDateTime.class).toInstant(ZoneOffset.UTC);
        }
        return value instanceof OffsetDateTime time ? time.toInstant() : value;
    }

    private void send(com.datastax.oss.driver.api.core.cql.Statement<?> statement, BoundStatement row)
            throws IOException, InterruptedException {
        check();
        int bytes = 0;
        for (ByteBuffer value : row.getValues()) {
            bytes += value == null ? 0 : value.remaining();
        }
        int permits = Math.min(IN_FLIGHT, 1 + bytes / BYTES_PER_PERMIT);
        free.acquire(permits);
        session.executeAsync(statement).whenComplete((done, problem) -> {
            if (problem != null) {
                failure.compareAndSet(null, problem);
            }
            free.release(permits);
        });
    }

    private void await() throws IOException, InterruptedException {
        free.acquire(IN_FLIGHT);
        free.release(IN_FLIGHT);
        check();
    }

    private void check() throws IOException {
        Throwable problem = failure.get();
        if (problem instanceof InvalidQueryException refusal) {
            throw refusal;
        }
        if (problem != null) {
            throw new IOException("Cassandra does not take rows: " + problem.getMessage(), problem);
        }
    }
}
