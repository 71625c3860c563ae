package io.landfall.publish.cassandra;

import static io.landfall.totals.jdbc.Queries.quoted;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.schema.ColumnMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.message.Message;
import io.landfall.publish.targets.StoredText;
import io.landfall.publish.targets.UnpublishableException;
import io.landfall.totals.jdbc.Queries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table of a dataset in Cassandra: its columns, and the limits of its key. Parts give their types in DuckDB's words. */
final class CassandraTable {
    /** Of the partition's columns together, and of the other columns of the key together. */
    private static final int MAX_KEY_BYTES = 65_535;

    /** What a column of a key needs at most beside its text: a number or time, and its length. */
    private static final int FIELD_BYTES = 24;

    private final CqlSession session;
    private final KeyTable table;

    CassandraTable(CqlSession session, KeyTable table) {
        this.session = session;
        this.table = table;
    }

    /** Whether the table exists, and a part has the columns of its key with their types. */
    boolean takesKeysOf(Map<String, String> columns) {
        return metadata().filter(there -> takesKeys(there, columns)).isPresent();
    }

    private boolean takesKeys(TableMetadata there, Map<String, String> columns) {
        return columns.keySet().containsAll(table.key())
                && there.getPrimaryKey().stream().allMatch(column -> {
                    String type = columns.get(column.getName().asInternal());
                    return type != null && hasType(column, type(type));
                });
    }

    /**
     * Makes the table, or adds what it lacks. A column whose type has changed gets that type as a suffix.
     *
     * @return the name in the table for each column of the part, those of the key first
     */
    Map<String, String> prepare(Map<String, String> columns) throws UnpublishableException {
        if (columns.keySet().containsAll(table.key())) {
            create(columns);
        }
        TableMetadata there = metadata()
                .filter(found -> takesKeys(found, columns))
                .orElseThrow(() -> new UnpublishableException(
                        Message.of("publish.other-key").with("table", table.table())));
        Map<String, String> places = new LinkedHashMap<>();
        table.key().forEach(name -> places.put(name, name));
        for (Map.Entry<String, String> column : columns.entrySet()) {
            String type = type(column.getValue());
            String name = column.getKey();
            while (there.getColumn(quoted(name))
                            .filter(other -> !hasType(other, type))
                            .isPresent()
                    || (!name.equals(column.getKey()) && columns.containsKey(name))) {
                name += "_" + type;
            }
            if (there.getColumn(quoted(name)).isEmpty()) {
                session.execute("ALTER TABLE %s ADD %s %s".formatted(quoted(table.table()), quoted(name), type));
            }
            places.put(column.getKey(), name);
        }
        return places;
    }

    private void create(Map<String, String> columns) {
        String partition = table.partition().stream().map(Queries::quoted).collect(Collectors.joining(", "));
        String rest = table.key().stream()
                .filter(name -> !table.partition().contains(name))
                .map(name -> ", " + quoted(name))
                .collect(Collectors.joining());
        String all = columns.entrySet().stream()
                .map(column -> quoted(column.getKey()) + " " + type(column.getValue()))
                .collect(Collectors.joining(", "));
        session.execute("CREATE TABLE IF NOT EXISTS %s (%s, PRIMARY KEY ((%s)%s))"
                .formatted(quoted(table.table()), all, partition, rest));
    }

    private Optional<TableMetadata> metadata() {
        return session.refreshSchema()
                .getKeyspace(session.getKeyspace().orElseThrow())
                .flatMap(keyspace -> keyspace.getTable(quoted(table.table())));
    }

    private static boolean hasType(ColumnMetadata column, String type) {
        return column.getType().asCql(false, true).replace("ascii", "text").equals(type);
    }

    private static String type(String duckdb) {
        return switch (duckdb) {
            case "BIGINT", "DOUBLE", "BOOLEAN", "DATE", "TIME", "TIMESTAMP" -> duckdb.toLowerCase(Locale.ROOT);
            case "INTEGER" -> "int";
            case "TIMESTAMP WITH TIME ZONE" -> "timestamp";
            default -> duckdb.matches("DECIMAL\\(\\d+,\\d+\\)") ? "decimal" : "text";
        };
    }

    /**
     * Replaces texts that no key can have: too long ones, and an empty one as the whole partition.
     *
     * @param row values, those of the key first
     * @return whether the key has all of its values
     */
    boolean fitKey(List<@Nullable Object> row) {
        int partition = table.partition().size();
        if (partition == 1 && "".equals(row.get(0))) {
            row.set(0, "\uFFFD");
        }
        shorten(row.subList(0, partition));
        shorten(row.subList(partition, table.key().size()));
        return !row.subList(0, table.key().size()).contains(null);
    }

    private static void shorten(List<@Nullable Object> values) {
        int bytes = 0;
        for (Object value : values) {
            bytes += value instanceof String text ? StoredText.bytes(text) : 0;
        }
        int room = MAX_KEY_BYTES - (values.size() > 1 ? FIELD_BYTES * values.size() : 0);
        if (bytes > room) {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i) instanceof String text) {
                    values.set(i, StoredText.shortened(text, room / values.size()));
                }
            }
        }
    }
}
