package io.landfall.bot.picture;

import io.landfall.bot.totals.UnitsQuery;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitColumns;
import io.landfall.contract.total.UnitTotals;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rows that a picture is made of. Names in its SQL come from PostgreSQL's catalog, never from a request.
 *
 * @param source a table and a condition, to follow {@code FROM}
 */
record ShownRows(Queries queries, DatasetContract contract, PublishedFiles files, String source, List<Field> fields) {
    /** Rows and columns that the first choice of a category is made from. */
    private static final int SAMPLE_ROWS = 2_000;

    private static final int SAMPLE_COLUMNS = 20;

    private static final String TABLE = """
            SELECT name FROM landfall.tables WHERE dataset = ?
              AND coalesce(full_name, name) IN (replace(dataset, '-', '_'), dataset || '_rows')
            ORDER BY length(coalesce(full_name, name)) LIMIT 1""";
    private static final String COLUMNS = """
            SELECT coalesce(full_name, attname), typname, quote_ident(attname)
            FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
              LEFT JOIN landfall._columns ON table_name = ? AND name = attname::text COLLATE "default"
            WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped AND attname NOT IN ('_file', '_row')
            ORDER BY attnum""";

    /** Empty if the dataset has no table yet. */
    static Optional<ShownRows> find(Queries queries, DatasetContract contract, PublishedFiles files)
            throws SQLException {
        List<String> names = queries.rows(TABLE, row -> row.getString(1), contract.dataset());
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String table = "landfall.\"" + names.get(0).replace("\"", "\"\"") + '"';
        Map<String, Column> declared =
                contract.columns().stream().collect(Collectors.toMap(Column::name, column -> column));
        Map<String, Field> fields = new LinkedHashMap<>();
        for (Field field : queries.rows(COLUMNS, row -> field(row, declared), names.get(0), table)) {
            if (declared.containsKey(field.name()) || contract.sql().isPresent()) {
                fields.merge(field.name(), field, ShownRows::together);
            }
        }
        return Optional.of(new ShownRows(
                queries, contract, files, table + " WHERE " + files.condition(), List.copyOf(fields.values())));
    }

    private static Field field(ResultSet row, Map<String, Column> declared) throws SQLException {
        String name = row.getString(1);
        Field.Kind kind = Field.Kind.of(row.getString(2));
        String title = Optional.ofNullable(declared.get(name))
                .map(column -> column.title()
                        + column.unit()
                                .filter(unit -> !column.title().equals(column.source()))
                                .map(unit -> ", " + unit)
                                .orElse(""))
                .orElse(name);
        return new Field(name, title, kind, row.getString(3) + (kind == Field.Kind.TEXT ? "::text" : ""));
    }

    /** A column whose type was changed has its values in several columns of the table. */
    private static Field together(Field older, Field newer) {
        boolean isText = newer.kind() == Field.Kind.TEXT;
        return isText || older.kind() == newer.kind() || (older.hasMonths() && newer.hasMonths())
                ? new Field(
                        newer.name(),
                        newer.title(),
                        newer.kind(),
                        "coalesce(" + newer.term() + ", " + older.term() + (isText ? "::text)" : ")"))
                : newer;
    }

    /** The column that says which month a row belongs to. */
    Optional<Field> calendar() {
        List<Field> dated = fields.stream().filter(Field::hasMonths).toList();
        return contract.overview()
                .time()
                .flatMap(name -> named(dated, name))
                .or(() -> dated.stream().findFirst());
    }

    /** The time axis of a chart. A date and a time of day in two columns make one. */
    Optional<Field> axis() {
        Optional<Field> clock = of(Field.Kind.TIME).stream().findFirst();
        Optional<Field> day = calendar().filter(field -> field.kind() == Field.Kind.DATE);
        if (day.isPresent() && clock.isPresent()) {
            return Optional.of(new Field(
                    day.get().name(),
                    day.get().title(),
                    Field.Kind.TIMESTAMP,
                    "(" + day.get().term() + " + coalesce(" + clock.get().term() + ", '00:00'))"));
        }
        return calendar()
                .or(() -> clock)
                .or(() -> fields.stream().filter(Field::isElapsedTime).findFirst());
    }

    /** The numbers that can be drawn or added up. */
    List<Field> numbers() {
        Optional<Field> axis = axis();
        return of(Field.Kind.NUMBER).stream()
                .filter(field -> !axis.equals(Optional.of(field)))
                .toList();
    }

    /** The columns that rows can be grouped by. */
    List<Field> categories() {
        return of(Field.Kind.TEXT).stream()
                .filter(field -> !contract.fileRules().keys().contains(List.of(field.name())))
                .toList();
    }

    private List<Field> of(Field.Kind kind) {
        return fields.stream().filter(field -> field.kind() == kind).toList();
    }

    static Optional<Field> named(List<Field> fields, String name) {
        return fields.stream().filter(field -> field.name().equals(name)).findFirst();
    }

    /**
     * The first category whose values repeat and meet a condition, judged by the first rows.
     *
     * @param condition an aggregate of the category {@code c} and the time {@code t}
     */
    Optional<Field> firstCategory(String condition) throws SQLException {
        for (Field field : categories().stream().limit(SAMPLE_COLUMNS).toList()) {
            String sql = "SELECT count(DISTINCT c) BETWEEN 2 AND count(*) / 2 AND " + condition + " FROM (SELECT "
                    + field.term() + " AS c, " + axis().map(Field::term).orElse("0") + " AS t FROM " + source
                    + " LIMIT " + SAMPLE_ROWS + ") AS sample";
            if (queries.rows(sql, row -> row.getBoolean(1)).get(0)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    /** A warning for each of these numbers that has several currencies or units in the rows that meet a condition. */
    List<Message> mixedUnits(List<String> numbers, String condition) throws SQLException {
        List<Message> warnings = new ArrayList<>();
        for (String name : numbers) {
            Optional<Field> number = named(of(Field.Kind.NUMBER), name);
            Optional<Field> unit = UnitColumns.of(contract, name).flatMap(column -> named(fields, column.name()));
            if (number.isPresent() && unit.isPresent()) {
                String sql = UnitsQuery.sql(unit.get().term(), number.get().exact(), source + " AND " + condition);
                UnitTotals.of(queries.rows(sql, UnitsQuery::read))
                        .warning(number.get().title())
                        .ifPresent(warnings::add);
            }
        }
        return warnings;
    }
}
