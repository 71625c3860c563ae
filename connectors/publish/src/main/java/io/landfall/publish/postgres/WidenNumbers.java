package io.landfall.publish.postgres;

import io.landfall.publish.postgres.TableColumns.StoredColumn;
import io.landfall.totals.jdbc.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the numbers of a column in one column of its table when the contract changes their type, so that a sum has them all. So it does with dates that get times of day. */
final class WidenNumbers {
    private static final Pattern NUMBER = Pattern.compile("bigint|integer|double precision|numeric\\(\\d+,(\\d+)\\)");
    private static final List<String> DAYS = List.of("date", "timestamp without time zone");

    private final Connection connection;
    private final String dataset;

    WidenNumbers(Connection connection, String dataset) {
        this.connection = connection;
        this.dataset = dataset;
    }

    /**
     * Widens the table's columns for a part.
     *
     * @param types of the part's columns, in DuckDB's words
     * @return the rows of the part in the types that the table has now
     */
    String fit(String rows, Map<String, String> types) throws SQLException {
        RowTables tables = new RowTables(connection);
        String table = tables.name(dataset, RowTables.fullName(dataset));
        TableColumns existing = new TableColumns(tables.columns(table));
        List<String> casts = new ArrayList<>();
        for (Map.Entry<String, String> column : types.entrySet()) {
            List<StoredColumn> stored = existing.holding(column.getKey());
            Optional<String> wider = stored.size() == 1
                    ? wider(stored.get(0).type(), PostgresType.declaration(column.getValue()))
                    : Optional.empty();
            if (wider.isPresent()) {
                alter(table, stored.get(0), PostgresType.declaration(wider.get()));
                casts.add("%1$s::%2$s AS %1$s".formatted(Queries.quoted(column.getKey()), wider.get()));
            }
        }
        return casts.isEmpty() ? rows : "(SELECT * REPLACE (" + String.join(", ", casts) + ") FROM " + rows + ")";
    }

    /** DuckDB's type for two different types of numbers, or for dates and local times, in PostgreSQL. */
    private static Optional<String> wider(String one, String other) {
        if (!one.equals(other) && DAYS.contains(one) && DAYS.contains(other)) {
            return Optional.of("TIMESTAMP");
        }
        Matcher first = NUMBER.matcher(one);
        Matcher second = NUMBER.matcher(other);
        if (one.equals(other) || !first.matches() || !second.matches()) {
            return Optional.empty();
        }
        boolean isDouble = one.startsWith("double") || other.startsWith("double");
        return Optional.of(isDouble ? "DOUBLE" : "DECIMAL(38," + Math.max(scale(first), scale(second)) + ")");
    }

    private static int scale(Matcher type) {
        return type.group(1) == null ? 0 : Integer.parseInt(type.group(1));
    }

    private void alter(String table, StoredColumn column, String type) throws SQLException {
        if (column.type().equals(type)) {
            return;
        }
        for (String each : List.of(table, new SameKeyTable(connection, dataset).name())) {
            new Queries(connection)
                    .update("ALTER TABLE IF EXISTS landfall." + Queries.quoted(each) + " ALTER COLUMN "
                            + Queries.quoted(column.name()) + " TYPE " + type);
        }
    }
}
