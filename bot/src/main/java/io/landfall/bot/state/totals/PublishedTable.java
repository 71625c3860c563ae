package io.landfall.bot.state.totals;

import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.total.UnitTotals;
import io.landfall.totals.jdbc.Queries;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The table of a dataset's rows in PostgreSQL. Names in its SQL come from the catalog, never from a request.
 *
 * @param name for SQL
 * @param stored its columns, the oldest first. A column of the dataset has one for each type that it has had.
 */
public record PublishedTable(Queries queries, TotalRules rules, String name, List<Field> stored) {

    private static final String TABLE = """
            SELECT name FROM landfall.tables
            WHERE dataset = ? AND coalesce(full_name, name) IN (replace(dataset, '-', '_'), replace(dataset, '-', '_') || '_rows')
            ORDER BY length(coalesce(full_name, name)) LIMIT 1""";
    private static final String FURTHER = """
            SELECT format('landfall.%I', name) FROM landfall.tables, replace(dataset, '-', '_') AS stem
            WHERE dataset = ? AND coalesce(full_name, name) IN (stem || '_' || ?, stem || '_rows_' || ?)
            ORDER BY length(coalesce(full_name, name))""";
    private static final String COLUMNS = """
            SELECT coalesce(full_name, attname), typname, quote_ident(attname) FROM pg_attribute
            JOIN pg_type ON pg_type.oid = atttypid
            LEFT JOIN landfall._columns ON table_name = ? AND name = attname::text COLLATE "default"
            WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped AND attname NOT IN ('_file', '_row')
            ORDER BY attnum""";

    /** Empty if the dataset has no table yet. */
    public static Optional<PublishedTable> find(Queries queries, DatasetContract contract) throws SQLException {
        List<String> names = queries.rows(TABLE, row -> row.getString(1), contract.dataset());
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String table = "landfall.\"" + names.get(0).replace("\"", "\"\"") + '"';
        Map<String, Column> declared =
                contract.columns().stream().collect(Collectors.toMap(Column::name, column -> column));
        List<Field> fields = queries.rows(COLUMNS, row -> field(row, declared), names.get(0), table).stream()
                .filter(field ->
                        declared.containsKey(field.name()) || contract.sql().isPresent())
                .toList();
        return Optional.of(new PublishedTable(queries, TotalRules.of(contract), table, fields));
    }

    private static Field field(ResultSet row, Map<String, Column> declared) throws SQLException {
        String name = row.getString(1);
        Field.Kind kind = Field.Kind.of(row.getString(2));
        String title = Optional.ofNullable(declared.get(name))
                .map(PublishedTable::title)
                .orElse(name);
        return new Field(name, title, kind, row.getString(3) + (kind == Field.Kind.TEXT ? "::text" : ""));
    }

    /** What people call a column, with its unit unless the title has that. */
    public static String title(Column column) {
        return column.title()
                + column.unit()
                        .filter(unit -> !column.title().matches("(?iu).+[ _/(\\[]" + Pattern.quote(unit) + "[)\\]]?"))
                        .filter(unit -> !column.title().equals(column.source())
                                || !column.title().matches(".*[,(\\[].*"))
                        .map(unit -> ", " + unit)
                        .orElse("");
    }

    /** The name in SQL of a further table of the dataset; empty if no file has brought it. */
    public Optional<String> further(String table) throws SQLException {
        return queries.rows(FURTHER, row -> row.getString(1), rules.contract().dataset(), table, table).stream()
                .findFirst();
    }

    /** The term for a column as a finite decimal; empty if it never was a number. */
    public Optional<String> number(String column) {
        return values(column, field -> field.kind() == Field.Kind.NUMBER, Field::exact);
    }

    /** The term for the local time of a row by a column; for snapshots, the day of its version. */
    public Optional<String> time(Optional<String> column) {
        if (rules.isSnapshots()) {
            return Optional.of("""
                    ((SELECT jsonb_object_agg(v._file, v.as_of::date) FROM landfall._versions v JOIN landfall.files f USING (_file)
                      WHERE f.dataset = '%s') ->> _file::text)::timestamp""".formatted(rules.contract().dataset()));
        }
        return column.flatMap(own -> values(
                own,
                Field::hasMonths,
                field -> "CASE WHEN " + field.term() + " >= '0001-01-02' AND " + field.term()
                        + " < '10000-01-01' THEN " + field.term()
                        + (field.kind() == Field.Kind.INSTANT ? RowsDatabase.inZone(rules.zoneOf(own)) : "::timestamp")
                        + " END"));
    }

    /** The term for the currency or unit of a number in a row; empty if all rows have the same. */
    public Optional<String> unit(Measure measure) {
        return measure.per().stream()
                .flatMap(column -> values(column, any -> true, field -> field.term() + "::text").stream())
                .map(term -> "coalesce(" + term + ", '')")
                .reduce((one, next) -> one + " || '" + Measure.UNIT_SEPARATOR + "' || " + next);
    }

    /** The plain sums of the rows that meet a condition, by their units as they are written. */
    public List<Map.Entry<String, BigDecimal>> sumsByUnit(Measure measure, String condition) throws SQLException {
        Optional<String> unit = unit(measure);
        Optional<String> number = number(measure.column());
        return unit.isEmpty() || number.isEmpty()
                ? List.of()
                : queries.rows(
                        "SELECT %1$s, sum(%2$s) FROM %3$s WHERE %4$s AND %2$s IS NOT NULL GROUP BY 1 LIMIT ?"
                                .formatted(unit.get(), number.get(), name, condition),
                        row -> Map.entry(row.getString(1), row.getBigDecimal(2)),
                        UnitTotals.MAX_UNITS + 1);
    }

    Optional<String> values(String column, Predicate<Field> fits, Function<Field, String> term) {
        return stored.stream()
                .filter(field -> field.name().equals(column))
                .filter(fits)
                .map(term)
                .reduce((one, next) -> "coalesce(" + one + ", " + next + ")");
    }
}
