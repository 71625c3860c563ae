package io.landfall.bot.state.totals;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.total.UnitTotals;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up one number of some rows in PostgreSQL. All totals of the page and of receipts come from here. */
public final class RowTotals {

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
        String dated = time.orElse("NULL::timestamp");
        String order = rules.form().isPresent() || rules.takesOneTime(measure) ? micros(dated) : "";
        List<PartQuery.Input> inputs = new ArrayList<>();
        inputs.add(new PartQuery.Input(Measure.Summary.NONE, "", "", "1", "", "", dated));
        inputs.add(input(measure.summary(), order));
        if (hasRulesOfLines()) {
            inputs.add(input(Measure.Summary.FIRST, order));
            inputs.add(input(Measure.Summary.LAST, order));
        }
        List<String> keys =
                new ArrayList<>(List.of("_file", unit(), "date_trunc('" + period.name() + "', " + dated + ")"));
        if (measure.isYearToDate()) {
            keys.add("extract(year FROM " + dated + ")"); // a week may have days of two years
        }
        if (rules.hasMeansOverPeriods()) {
            keys.add(dated); // a file may have the forms of several periods
        }
        PartQuery query = new PartQuery(keys, inputs);
        String sql = """
                SELECT cells.*, coalesce(file_id, '') AS file_id, coalesce(sender.value, '') AS sender,
                       coalesce(arrived_at, sealed_at, now()) AS arrived, rejected,
                       coalesce(file_id || '-g' || generation, '') AS file_key
                FROM (%s) AS cells (_file)
                LEFT JOIN landfall.files USING (_file)
                LEFT JOIN landfall.parameters sender ON sender._file = cells._file AND sender.name = ?""".formatted(query.sql(table.name() + " WHERE " + condition));
        return new Summed(
                rules, measure, units, refusal, table.queries().rows(sql, row -> cell(query, row), Senders.PARAMETER));
    }

    private boolean hasRulesOfLines() {
        return table.rules().form().isPresent() && !table.rules().takesOneTime(measure);
    }

    /** The largest groups among the rows of a unit that meet a further condition, which must include {@link #counting}. */
    public List<Map.Entry<String, Total>> largest(String label, String unit, String further, int limit)
            throws SQLException {
        String[] spellings = Stream.concat(
                        Stream.of(unit),
                        unitBySpelling.keySet().stream().filter(spelling -> unit.equals(unitBySpelling.get(spelling))))
                .toArray(String[]::new);
        PartQuery query = new PartQuery(List.of("coalesce(" + label + ", '')"), List.of(input(measure.summary(), "")));
        String rows = "%s WHERE %s AND %s AND (%s) = ANY (?)".formatted(table.name(), condition, further, unit());
        List<Map.Entry<String, Total>> groups = new ArrayList<>();
        for (List<String> row :
                table.queries().rows(query.largest(rows, limit), Queries::allTexts, (Object) spellings)) {
            Total.Part part = query.read(row).parts().get(0).sum();
            groups.add(Map.entry(
                    row.get(0),
                    table.rules().neverAdds(unit)
                            ? table.rules().total(measure, unit, "", part)
                            : Total.plain(measure, part)));
        }
        return groups;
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

    private String unit() {
        return table.unit(measure).filter(any -> !units.parts().isEmpty()).orElse("''::text");
    }

    private PartQuery.Input input(Measure.Summary summary, String order) {
        String number = table.number(measure.column()).orElse("1");
        String weight = measure.summary() == Measure.Summary.MEAN
                ? measure.weight().flatMap(table::number).orElse("0")
                : "";
        return new PartQuery.Input(summary, number, order, "1", number, weight, "");
    }

    private Cell cell(PartQuery query, ResultSet row) throws SQLException {
        TotalRules rules = table.rules();
        PartQuery.Group group = query.read(Queries.allTexts(row));
        String sender = rules.contract().senders().nameOf(row.getString("sender"));
        String unit = group.keys().get(1);
        PartQuery.Part all = group.parts().get(0);
        PartQuery.Part counted = group.parts().get(1);
        if (hasRulesOfLines() && (rules.takesFirst(measure, unit) || rules.takesLast(measure, unit))) {
            counted = group.parts().get(rules.takesFirst(measure, unit) ? 2 : 3);
        }
        LocalDateTime first = row.getObject(query.extremes(0).get(0), LocalDateTime.class);
        LocalDateTime last = row.getObject(query.extremes(0).get(1), LocalDateTime.class);
        return new Cell(
                new Cell.File(
                        row.getInt("_file"),
                        row.getString("file_id"),
                        row.getString("file_key"),
                        sender,
                        Transaction.instant(row, "arrived").orElseThrow(),
                        row.getLong("rejected") > 0),
                first == null ? Optional.empty() : Optional.of(new Span(first, last)),
                unitBySpelling.getOrDefault(unit, unit),
                all.sum().rows(),
                counted.hasSum(),
                rules.total(measure, unit, sender, counted.sum()));
    }
}
