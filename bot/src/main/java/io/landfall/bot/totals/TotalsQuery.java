package io.landfall.bot.totals;

import io.landfall.bot.database.Transaction;
import io.landfall.bot.table.RowsDatabase;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.total.UnitColumns;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Adds up the rows that are published in PostgreSQL, so that the totals are those of every other reader. If a dataset's rows
 * are not all there, it counts them by the events of its files.
 */
final class TotalsQuery {

    /** A file is a delivery for each period that has at least a fifth of the rows of its largest one. */
    private static final String PUBLISHED = """
        select coalesce(sender.value, ''), period, sum(n), coalesce(sum(total), 0), bool_or(n * 5 >= most),
                   min(arrived_at) filter (where n * 5 >= most) as first,
                   string_agg(file_id, ' ') filter (where n * 5 >= most and rejected > 0) as with_rejects
        from (select *, max(n) filter (where period is not null) over (partition by _file) as most
              from (select _file, %s as period, count(*) as n, sum(%s) as total
                    from landfall.%s r join landfall.files f using (_file) group by 1, 2) parts) shares
            join landfall.files on files._file = shares._file
        left join landfall.parameters sender on sender._file = shares._file and sender.name = ?
        group by 1, 2
        """;

    private static final String COUNTED = """
        select coalesce(sender, ''), %s, sum(rows_stored), 0, true, min(arrived_at) as first,
                   string_agg(file_id, ' ') filter (where rows_quarantined > 0) as with_rejects
        from (select distinct on (file_id) file_id, rows_quarantined, sender, coalesce(arrived_at, finished_at) as arrived_at, rows_stored, stage
              from landed_file where dataset = ? and stage in ('SEALED', 'WITHDRAWN')
              order by file_id, length(file_key) desc, file_key desc) f
        where stage = 'SEALED' and rows_stored > 0 group by 1, 2
        """;

    /** A column that has had several types has a column of the table for each. */
    private static final String COLUMNS = """
        select 'r.' || quote_ident(attname), format_type(atttypid, null) from pg_attribute
        left join landfall._columns on table_name = ? and name = attname::text collate "default"
        where attrelid = to_regclass('landfall.' || quote_ident(?)) and attnum > 0 and not attisdropped
          and coalesce(full_name, attname::text collate "default") = ?
        """;

    private static final int MAX_SUMS = 8;
    private static final Set<String> NUMBERS = Set.of("bigint", "integer", "numeric", "double precision");

    private final DatasetContract contract;
    private final DeliveryRules rules;
    private final Optional<String> total;

    TotalsQuery(DatasetContract contract, Optional<String> total) {
        this.contract = contract;
        this.rules = contract.arrival().deliveries().orElse(DeliveryRules.MONTHLY);
        this.total = total;
    }

    /** Whether the contract has all rows published. */
    boolean isPublished() {
        PublishRules publish = contract.arrival().publish();
        return publish.database() && publish.last().isEmpty() && publish.every() == 1;
    }

    /** Changes whenever the totals may have changed. */
    record Version(String files, Instant newestSeal) {}

    Version publishedVersion(Transaction rows) {
        return version(
                rows,
                "select concat_ws(' ', count(*) filter (where status = 'sealed'), sum(_file), sum(generation)), max(sealed_at) from landfall.files where dataset = ?");
    }

    Version countedVersion(Transaction bot) {
        return version(
                bot,
                "select concat_ws(' ', count(*), sum(seq)), max(finished_at) from landed_file where dataset = ? and stage = 'SEALED'");
    }

    private Version version(Transaction transaction, String sql) {
        return transaction
                .first(
                        sql,
                        row -> new Version(
                                row.getString(1),
                                Transaction.instant(row, "max").orElse(Instant.EPOCH)),
                        contract.dataset())
                .orElseThrow();
    }

    SenderTotals counted(Transaction bot, Version version) {
        return totals(
                bot.query(COUNTED.formatted(periodOfArrival()), TotalsQuery::cell, contract.dataset()),
                false,
                false,
                UnitTotals.NONE,
                version);
    }

    private Optional<String> table(Transaction rows) {
        String name = contract.dataset().replace('-', '_');
        return rows.first(
                "select name from landfall.tables where dataset = ? and coalesce(full_name, name) in (?, ?) order by length(coalesce(full_name, name))",
                row -> row.getString(1),
                contract.dataset(),
                name,
                name + "_rows");
    }

    private Optional<String> time(Transaction rows, String table) {
        return contract.overview()
                .time()
                .flatMap(column -> values(rows, table, column, type -> asLocalTime(column, type)));
    }

    private static Optional<String> number(Transaction rows, String table, String column) {
        return values(rows, table, column, type -> NUMBERS.contains(type) ? "::numeric" : "");
    }

    private UnitTotals units(Transaction rows, String table, String column, String condition) {
        return UnitColumns.of(contract, column)
                .flatMap(unit -> values(rows, table, unit.name(), type -> "::text"))
                .flatMap(unit -> number(rows, table, column)
                        .map(number -> UnitsQuery.sql(
                                unit,
                                number,
                                "landfall." + quoted(table) + " r join landfall.files using (_file) where "
                                        + condition)))
                .map(sql -> UnitTotals.of(rows.query(sql, UnitsQuery::read)))
                .orElse(UnitTotals.NONE);
    }

    private static String quoted(String table) {
        return '"' + table.replace("\"", "\"\"") + '"';
    }

    /** Empty until that generation is published. */
    Optional<FileTotals> ofFile(Transaction rows, FileRef file) {
        return rows.first(
                        "select _file from landfall.files where dataset = ? and file_id = ? and generation = ? and status = 'sealed'",
                        row -> row.getInt(1),
                        file.dataset(),
                        file.fileId(),
                        file.generation())
                .flatMap(number -> table(rows).flatMap(table -> ofFile(rows, table, number)));
    }

    private Optional<FileTotals> ofFile(Transaction rows, String table, int file) {
        List<String> columns =
                contract.overview().sums().stream().limit(MAX_SUMS).toList();
        String sums = columns.stream()
                .map(column -> ", sum(" + number(rows, table, column).orElse("null::numeric") + ")")
                .collect(Collectors.joining());
        Map<String, UnitTotals> units = columns.stream()
                .collect(Collectors.toMap(column -> column, column -> units(rows, table, column, "_file = " + file)));
        String sql = "select count(*), min(%1$s)::date, max(%1$s)::date%2$s from landfall.%3$s r where _file = ?"
                .formatted(time(rows, table).orElse("null::date"), sums, quoted(table));
        return rows.first(
                sql,
                row -> {
                    List<Map.Entry<String, BigDecimal>> found = new ArrayList<>();
                    for (int i = 0; i < columns.size(); i++) {
                        if (row.getObject(4 + i) instanceof BigDecimal sum) {
                            found.add(Map.entry(columns.get(i), sum));
                        }
                    }
                    return new FileTotals(
                            row.getLong(1),
                            Optional.ofNullable(row.getObject(2, LocalDate.class)),
                            Optional.ofNullable(row.getObject(3, LocalDate.class)),
                            found,
                            units);
                },
                file);
    }

    SenderTotals published(Transaction rows, Version version) {
        Optional<String> table = table(rows);
        if (table.isEmpty()) {
            return new SenderTotals(
                    Map.of(),
                    Map.of(),
                    contract.overview().time().isPresent(),
                    total.isPresent(),
                    UnitTotals.NONE,
                    version.newestSeal());
        }
        Optional<String> time = time(rows, table.get());
        Optional<String> number = total.flatMap(column -> number(rows, table.get(), column));
        String sql = PUBLISHED.formatted(
                time.map(this::period).orElse(periodOfArrival()), number.orElse("0"), quoted(table.get()));
        return totals(
                rows.query(sql, TotalsQuery::cell, Senders.PARAMETER),
                time.isPresent(),
                number.isPresent(),
                total.map(column -> units(rows, table.get(), column, "true")).orElse(UnitTotals.NONE),
                version);
    }

    /**
     * The expression for a column's values.
     *
     * @param conversion what follows a value of a type; empty if that type is of no use
     */
    private static Optional<String> values(
            Transaction rows, String table, String column, UnaryOperator<String> conversion) {
        List<String> stored = rows
                .query(
                        COLUMNS,
                        row -> Map.entry(row.getString(1), conversion.apply(row.getString(2))),
                        table,
                        table,
                        column)
                .stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey() + each.getValue())
                .toList();
        return stored.isEmpty() ? Optional.empty() : Optional.of("coalesce(" + String.join(", ", stored) + ")");
    }

    private String asLocalTime(String column, String type) {
        if (!type.equals("timestamp with time zone")) {
            return type.equals("date") || type.startsWith("timestamp") ? "::timestamp" : "";
        }
        int index = contract.indexOf(column);
        return RowsDatabase.inZone(
                index >= 0
                                && contract.columns().get(index).type() instanceof ColumnType.Timestamp declared
                                && !declared.zone().isEmpty()
                        ? ZoneId.of(declared.zone())
                        : rules.zone());
    }

    /** A file belongs to the period whose deadline is the next one. */
    private String periodOfArrival() {
        return period("(f.arrived_at" + RowsDatabase.inZone(rules.zone())
                + " - interval '1 microsecond' - make_interval(days => " + (rules.latency() - 1) + ", secs => "
                + rules.by().toSecondOfDay() + "))");
    }

    private String period(String time) {
        return "case when isfinite(%1$s) then date_trunc('%2$s', %1$s)::date end"
                .formatted(time, rules.every().name());
    }

    private record Cell(SenderTotals.Key key, SenderTotals.Sum sum, SenderTotals.Arrival arrival) {}

    private static Cell cell(ResultSet row) throws SQLException {
        return new Cell(
                new SenderTotals.Key(
                        row.getString(1),
                        Objects.requireNonNullElse(row.getObject(2, LocalDate.class), SenderTotals.UNDATED)),
                new SenderTotals.Sum(row.getLong(3), row.getBigDecimal(4), row.getBoolean(5)),
                new SenderTotals.Arrival(
                        Transaction.instant(row, "first").orElse(Instant.EPOCH),
                        Transaction.text(row, "with_rejects")
                                .map(ids -> List.of(ids.split(" ", -1)))
                                .orElse(List.of())));
    }

    private static SenderTotals totals(
            List<Cell> cells, boolean byDates, boolean hasSums, UnitTotals units, Version version) {
        return new SenderTotals(
                cells.stream().collect(Collectors.toMap(Cell::key, Cell::sum)),
                cells.stream()
                        .filter(cell -> cell.sum().delivered())
                        .collect(Collectors.toMap(Cell::key, Cell::arrival)),
                byDates,
                hasSums,
                units,
                version.newestSeal());
    }
}
