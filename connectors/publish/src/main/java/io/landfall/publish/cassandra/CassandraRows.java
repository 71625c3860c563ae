package io.landfall.publish.cassandra;

import static io.landfall.totals.jdbc.Queries.quoted;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.time.TimestampGenerator;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.publish.targets.ChosenRows;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes rows of parts into a table of Cassandra, many at the same time. */
final class CassandraRows {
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

    /** Writes some rows of each file. */
    void insert(Map<CassandraFiles.PublishedFile, RowSet> files, Optional<Duration> last)
            throws IOException, InterruptedException, SQLException {
        Map<String, Instant> sealed = new HashMap<>();
        Map<String, RowSet> rows = new HashMap<>();
        Map<String, Part> once = new LinkedHashMap<>();
        files.forEach((file, its) -> {
            sealed.put(file.key(), file.sealedAt());
            rows.put(file.key(), its);
            file.parts().forEach(part -> once.putIfAbsent(part.path(), part));
        });
        UnaryOperator<String> chosen = rows.values().stream().allMatch(RowSet.ALL::equals)
                ? UnaryOperator.identity()
                : new ChosenRows(parts, "inserted", rows)::of;
        for (Part part : once.values()) {
            insert(chosen.apply(parts.rows(List.of(part))), sealed, last);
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
        read(source, names, ", _file_id, _generation", row -> {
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

    /** The parts whose keys the table can have. */
    List<Part> withKey(List<Part> all) throws IOException, InterruptedException, SQLException {
        Map<Map<String, String>, Boolean> known = new HashMap<>();
        List<Part> keyed = new ArrayList<>();
        for (Part part : all) {
            if (known.computeIfAbsent(parts.columns(parts.rows(List.of(part))), schema::takesKeysOf)) {
                keyed.add(part);
            }
        }
        return keyed;
    }

    /** Removes the keys that a table of DuckDB has. */
    void remove(String source) throws IOException, InterruptedException, SQLException {
        PreparedStatement delete = session.prepare("DELETE FROM " + quoted(table.table()) + " WHERE " + byKey());
        read(source, table.key(), "", row -> {
            List<@Nullable Object> values = new ArrayList<>();
            for (int i = 1; i <= table.key().size(); i++) {
                values.add(value(row, i));
            }
            if (schema.fitKey(values)) {
                BoundStatement removed = delete.bind(values.toArray());
                send(removed, removed);
            }
        });
        await();
    }

    private interface RowVisitor {
        void visit(ResultSet row) throws IOException, InterruptedException, SQLException;
    }

    private void read(String source, List<String> names, String moreColumns, RowVisitor visitor)
            throws IOException, InterruptedException, SQLException {
        String columns = LocalParts.forJava(names, parts.columns(source));
        try (Statement statement = parts.duckdb().createStatement();
                ResultSet rows = statement.executeQuery("SELECT " + columns + moreColumns + " FROM " + source)) {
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
