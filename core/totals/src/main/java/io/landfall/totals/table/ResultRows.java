package io.landfall.totals.table;

import io.landfall.totals.table.Heading.Kind;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes a result of PostgreSQL or DuckDB to a writer. */
public final class ResultRows {
    private ResultRows() {}

    /** Those of its columns, under these names. The zones are asked for by the labels in the result. */
    public static List<Heading> headings(List<String> names, ResultSet rows, Function<String, ZoneId> zones)
            throws SQLException {
        ResultSetMetaData data = rows.getMetaData();
        List<Heading> headings = new ArrayList<>();
        for (int i = 1; i <= names.size(); i++) {
            headings.add(new Heading(names.get(i - 1), kind(data, i), zones.apply(data.getColumnLabel(i))));
        }
        return headings;
    }

    public static void copy(ResultSet rows, RowWriter writer) throws SQLException, IOException {
        Kind[] kinds = new Kind[rows.getMetaData().getColumnCount()];
        for (int i = 0; i < kinds.length; i++) {
            kinds[i] = kind(rows.getMetaData(), i + 1);
        }
        while (rows.next()) {
            @Nullable Object[] row = new Object[kinds.length];
            for (int i = 0; i < row.length; i++) {
                row[i] = value(rows, i + 1, kinds[i]);
            }
            writer.add(row);
        }
    }

    private static Kind kind(ResultSetMetaData data, int column) throws SQLException {
        boolean hasZone = data.getColumnTypeName(column).endsWith("tz");
        return switch (data.getColumnType(column)) {
            case Types.DATE -> Kind.DAY;
            case Types.TIME -> hasZone ? Kind.OTHER : Kind.TIME;
            case Types.TIMESTAMP -> hasZone ? Kind.INSTANT : Kind.TIMESTAMP;
            case Types.TIMESTAMP_WITH_TIMEZONE -> Kind.INSTANT;
            case Types.VARCHAR -> Kind.TEXT;
            default -> Kind.OTHER;
        };
    }

    private static @Nullable Object value(ResultSet rows, int column, Kind kind) throws SQLException {
        return switch (kind) {
            case DAY -> rows.getObject(column, LocalDate.class);
            case TIME -> rows.getObject(column, LocalTime.class);
            case TIMESTAMP -> rows.getObject(column, LocalDateTime.class);
            case INSTANT -> rows.getObject(column, OffsetDateTime.class);
            case TEXT, SENTENCE, HIDDEN, OTHER -> {
                Object value = rows.getObject(column);
                boolean isPlain = value == null || value instanceof Number || value instanceof Boolean;
                yield isPlain ? value : rows.getString(column);
            }
        };
    }
}
