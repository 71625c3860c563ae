package io.landfall.bot.totals;

import io.landfall.bot.database.Transaction;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.total.CountedTimes;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up one number of some rows in PostgreSQL. All totals of the page and of receipts come from here. */
public final class RowTotals {

    private static final String CELLS = """
            SELECT cells.*, coalesce(file_id, '') AS file_id, coalesce(sender.value, '') AS sender,
                   coalesce(arrived_at, sealed_at, now()) AS arrived, rejected
            FROM (SELECT _file, unit, count(*) AS all_rows, min(t) AS first, max(t) AS last, %s AS as_of, %s
                  FROM (SELECT *, %s AS counts FROM (SELECT *, date_trunc('%s', t) AS period FROM (%s) AS chosen) AS dated) AS marked
                  GROUP BY _file, period, unit) AS cells
            LEFT JOIN landfall.files USING (_file)
            LEFT JOIN landfall.parameters sender ON sender._file = cells._file AND sender.name = ?""";
    private static final String GROUPS = """
            SELECT label, 0 AS as_of, %s FROM (SELECT *, true AS counts FROM (%s) AS chosen) AS marked
            WHERE unit = ANY (?) GROUP BY 1
            ORDER BY abs(coalesce(sum(n * w) / nullif(sum(w) FILTER (WHERE n IS NOT NULL), 0), sum(n))) DESC NULLS LAST, 1 LIMIT ?""";
    private static final CountedTimes TIMES = new CountedTimes("n", "t", "_file, period, unit");

    private final PublishedTable table;
    private final String condition;
    private final Optional<String> time;
    private final Measure measure;
    private final UnitTotals units;
    private final Optional<Message> refusal;
    private final Map<String, String> unitBySpelling = new HashMap<>();

    /**
     * Finds the units of the rows that meet a condition. Rows are counted if the number can't be added up.
     *
     * @param time the column that dates them
     */
    public RowTotals(PublishedTable table, String condition, Optional<String> time, Optional<String> number)
            throws SQLException {
        TotalRules rules = table.rules();
        Measure wanted = number.filter(column -> table.number(column).isPresent())
                .map(rules::measure)
                .orElse(Measure.ROWS);
        List<Map.Entry<String, BigDecimal>> sums = table.sumsByUnit(wanted, condition);
        this.table = table;
        this.condition = condition;
        this.time = table.time(time);
        this.refusal = sums.size() > UnitTotals.MAX_UNITS
                ? Optional.of(Message.of("totals.many-units")
                        .with("column", rules.contract().titleOf(wanted.column()))
                        .with("max", UnitTotals.MAX_UNITS))
                : Optional.empty();
        this.measure = refusal.isPresent() ? Measure.ROWS : wanted;
        this.units = Optional.of(rules.units(sums))
                .filter(found -> found.isMixed() || rules.form().isPresent())
                .orElse(UnitTotals.NONE);
        units.parts()
                .forEach(part -> part.spellings()
                        .forEach(spelling ->
                                unitBySpelling.put(spelling, part.spellings().get(0))));
    }

    /** The term for the local time of a row, if rows have one. */
    public Optional<String> time() {
        return time;
    }

    /** Adds up by file, period and unit. */
    public Summed byPeriod(ChronoUnit period) throws SQLException {
        TotalRules rules = table.rules();
        String counts = TIMES.counts(measure.summary());
        List<Object> arguments = new ArrayList<>();
        if (rules.form().isPresent() && !rules.takesOneTime(measure)) {
            counts = "CASE WHEN unit = ANY (?) THEN " + TIMES.counts(Measure.Summary.FIRST)
                    + " WHEN unit = ANY (?) THEN " + TIMES.counts(Measure.Summary.LAST) + " ELSE true END";
            arguments.add(spellings(line -> rules.takesFirst(measure, line)));
            arguments.add(spellings(line -> rules.takesLast(measure, line)));
        }
        arguments.add(Senders.PARAMETER);
        String sql = CELLS.formatted(
                micros("max(t) FILTER (WHERE counts)"), aggregates(), counts, period.name(), chosen("''", "true"));
        return new Summed(rules, measure, units, refusal, table.queries().rows(sql, this::cell, arguments.toArray()));
    }

    private String[] spellings(Predicate<String> wanted) {
        return unitBySpelling.keySet().stream().filter(wanted).toArray(String[]::new);
    }

    /** The largest groups among the rows of a unit that meet a further condition, which must include {@link #counting}. */
    public List<Map.Entry<String, Total>> largest(String label, String unit, String further, int limit)
            throws SQLException {
        String[] spellings = Stream.concat(
                        Stream.of(unit),
                        unitBySpelling.keySet().stream().filter(spelling -> unit.equals(unitBySpelling.get(spelling))))
                .toArray(String[]::new);
        return table.queries()
                .rows(
                        GROUPS.formatted(aggregates(), chosen(label, further)),
                        row -> Map.entry(
                                row.getString("label"),
                                table.rules().neverAdds(unit)
                                        ? table.rules().total(measure, unit, "", part(row))
                                        : Total.plain(measure, part(row))),
                        spellings,
                        limit);
    }

    /** The condition that leaves out the rows of some cells that their total does not count. */
    public String counting(List<Cell> cells) {
        String unit = cells.isEmpty() ? "" : cells.get(0).unit();
        TotalRules rules = table.rules();
        if (!(rules.takesFirst(measure, unit) || rules.takesLast(measure, unit)) || rules.neverAdds(unit)) {
            return "true";
        }
        Total all = Cell.total(cells);
        return cells.stream()
                .flatMap(cell -> cell.total().within(all).parts().values().stream()
                        .map(part -> cell.file().number() + "/" + part.asOf()))
                .collect(Collectors.joining(
                        ",", "_file || '/' || " + micros(time.orElse("NULL::timestamp")) + " = ANY ('{", "}')"));
    }

    static String micros(String term) {
        return "(extract(epoch FROM " + term + ") * 1000000)::bigint";
    }

    private String chosen(String label, String further) {
        return "SELECT _file, %s AS t, %s AS unit, %s AS n, %s AS w, coalesce(%s, '') AS label FROM %s WHERE %s AND %s"
                .formatted(
                        time.orElse("NULL::timestamp"),
                        table.unit(measure)
                                .filter(any -> !units.parts().isEmpty())
                                .orElse("''::text"),
                        table.number(measure.column()).orElse("1"),
                        measure.weight().flatMap(table::number).orElse("0"),
                        label,
                        table.name(),
                        condition,
                        further);
    }

    private String aggregates() {
        return "count(*) FILTER (WHERE counts) AS counted, "
                + (measure.summary() == Measure.Summary.MEAN
                        ? "sum(n * w) AS total, coalesce(sum(w) FILTER (WHERE n IS NOT NULL), 0) AS weight"
                        : "sum(n) FILTER (WHERE counts) AS total, 0 AS weight");
    }

    private static Total.Part part(ResultSet row) throws SQLException {
        return new Total.Part(
                row.getObject("as_of") == null ? Long.MIN_VALUE : row.getLong("as_of"),
                row.getLong("counted"),
                Objects.requireNonNullElse(row.getBigDecimal("total"), BigDecimal.ZERO),
                row.getBigDecimal("weight"));
    }

    private Cell cell(ResultSet row) throws SQLException {
        String sender = table.rules().contract().senders().nameOf(row.getString("sender"));
        LocalDateTime first = row.getObject("first", LocalDateTime.class);
        return new Cell(
                new Cell.File(
                        row.getInt("_file"),
                        row.getString("file_id"),
                        sender,
                        Transaction.instant(row, "arrived").orElseThrow(),
                        row.getLong("rejected") > 0),
                first == null
                        ? Optional.empty()
                        : Optional.of(new Span(first, row.getObject("last", LocalDateTime.class))),
                unitBySpelling.getOrDefault(row.getString("unit"), row.getString("unit")),
                row.getLong("all_rows"),
                row.getObject("total") != null,
                table.rules().total(measure, row.getString("unit"), sender, part(row)));
    }
}
