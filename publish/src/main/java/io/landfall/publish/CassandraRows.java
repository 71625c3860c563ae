package io.landfall.publish;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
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

    private final CqlSession session;
    private final KeyTable table;
    private final LocalParts parts;
    private final Semaphore free = new Semaphore(IN_FLIGHT);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    CassandraRows(CqlSession session, KeyTable table, LocalParts parts) {
        this.session = session;
        this.table = table;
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
        Map<String, String> columns = parts.columns(source);
        prepare(columns);
        List<String> names = List.copyOf(columns.keySet());
        PreparedStatement insert = session.prepare("INSERT INTO %s (%s) VALUES (%s) USING TTL ?"
                .formatted(
                        quoted(table.table()),
                        names.stream().map(CassandraRows::quoted).collect(Collectors.joining(", ")),
                        names.stream().map(name -> "?").collect(Collectors.joining(", "))));
        read(source, names, "", row -> {
            Instant sealedAt = sealed.get(row.getString("_file_id") + "-g" + row.getInt("_generation"));
            if (sealedAt != null) {
                List<@Nullable Object> values = new ArrayList<>();
                for (int i = 1; i <= names.size(); i++) {
                    values.add(value(row, i));
                }
                values.add(CassandraTarget.secondsLeft(last, sealedAt));
                send(insert.bind(values.toArray()));
            }
        });
        await();
    }

    /** Removes the keys that an earlier generation of a file had. */
    void remove(String fileId, int generation, List<Part> old) throws IOException, InterruptedException, SQLException {
        PreparedStatement delete = session.prepare("DELETE FROM %s WHERE %s"
                .formatted(
                        quoted(table.table()),
                        table.key().stream().map(name -> quoted(name) + " = ?").collect(Collectors.joining(" AND "))));
        for (Part part : old) {
            if (!parts.isThere(part)) {
                LOG.warn("{} is no longer on HDFS; rows that only it had stay in {}", part.path(), table.table());
                continue;
            }
            String source = parts.rows(List.of(part));
            read(source, table.key(), " WHERE _file_id = '" + fileId + "' AND _generation = " + generation, row -> {
                List<@Nullable Object> values = new ArrayList<>();
                for (int i = 1; i <= table.key().size(); i++) {
                    values.add(value(row, i));
                }
                send(delete.bind(values.toArray()));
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
        String columns = names.stream().map(RowTables::quoted).collect(Collectors.joining(", "));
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

    private void send(BoundStatement statement) throws IOException, InterruptedException {
        check();
        free.acquire();
        session.executeAsync(statement).whenComplete((done, problem) -> {
            if (problem != null) {
                failure.compareAndSet(null, problem);
            }
            free.release();
        });
    }

    private void await() throws IOException, InterruptedException {
        free.acquire(IN_FLIGHT);
        free.release(IN_FLIGHT);
        check();
    }

    private void check() throws IOException {
        Throwable problem = failure.get();
        if (problem != null) {
            throw new IOException("Cassandra does not take rows: " + problem.getMessage(), problem);
        }
    }

    /** Makes the table, or adds what it lacks. */
    private void prepare(Map<String, String> columns) throws UnpublishableException {
        String partition = table.partition().stream().map(CassandraRows::quoted).collect(Collectors.joining(", "));
        String rest = table.key().stream()
                .filter(name -> !table.partition().contains(name))
                .map(name -> ", " + quoted(name))
                .collect(Collectors.joining());
        List<String> all = new ArrayList<>();
        for (Map.Entry<String, String> column : columns.entrySet()) {
            all.add(quoted(column.getKey()) + " " + type(column.getValue()));
        }
        session.execute("CREATE TABLE IF NOT EXISTS %s (%s, PRIMARY KEY ((%s)%s))"
                .formatted(quoted(table.table()), String.join(", ", all), partition, rest));
        TableMetadata there = session.refreshSchema()
                .getKeyspace(session.getKeyspace().orElseThrow())
                .flatMap(keyspace -> keyspace.getTable(quoted(table.table())))
                .orElseThrow();
        for (Map.Entry<String, String> column : columns.entrySet()) {
            if (there.getColumn(quoted(column.getKey())).isEmpty()) {
                session.execute("ALTER TABLE %s ADD %s %s"
                        .formatted(quoted(table.table()), quoted(column.getKey()), type(column.getValue())));
            }
        }
    }

    private static String type(String duckdb) throws UnpublishableException {
        return switch (duckdb.replaceFirst("\\(.*", "")) {
            case "VARCHAR" -> "text";
            case "BIGINT" -> "bigint";
            case "INTEGER" -> "int";
            case "DOUBLE" -> "double";
            case "DECIMAL" -> "decimal";
            case "BOOLEAN" -> "boolean";
            case "DATE" -> "date";
            case "TIME" -> "time";
            case "TIMESTAMP", "TIMESTAMP WITH TIME ZONE" -> "timestamp";
            default ->
                throw new UnpublishableException("has a column of the type " + duckdb + ", which Cassandra lacks");
        };
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
