package io.landfall.bot.page.rows;

import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.selection.SelectionException;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.bot.state.totals.RowTotals;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.total.UnitTotals;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions for the files, days and unit of a selection. They take rows as the totals of the page do. */
record RowScope(PublishedTable table, RowSelection selection, Origins origins) {
    Optional<String> timeColumn() {
        return table.rules().time().or(() -> selection.get(RowSelection.Key.TIME));
    }

    /** Whether rows have days; otherwise they belong to a period by the arrival of their file. */
    boolean isDated() {
        return table.time(timeColumn()).isPresent();
    }

    /** Refuses what would otherwise be ignored, and so give other rows than those asked for. */
    void check() {
        Optional<String> time = selection.get(RowSelection.Key.TIME);
        if (time.isPresent() && !(isDated() && time.equals(timeColumn()))) {
            throw new SelectionException("grid.wrong.dating", time.get());
        }
        String total = selection.get(RowSelection.Key.TOTAL).orElse("");
        if (!total.isEmpty() && table.number(total).isEmpty()) {
            throw new SelectionException("grid.wrong.total", total);
        }
    }

    /** Selects by sender, version and days. */
    String condition() throws SQLException {
        Optional<String> time = table.time(timeColumn());
        if (time.isEmpty()) {
            return origins.condition(selection, within(arrival()));
        }
        return origins.condition(selection, "true") + " AND " + shortcut() + " AND " + within(time.get())
                + (selection.shows(RowSelection.UNDATED) ? " AND " + time.get() + " IS NULL" : "");
    }

    /** The same days by the bare column, which PostgreSQL checks first and much faster. */
    private String shortcut() {
        List<Field> stored = table.stored().stream()
                .filter(field -> timeColumn().equals(Optional.of(field.name())))
                .toList();
        boolean isBare = !table.rules().isSnapshots()
                && stored.size() == 1
                && stored.get(0).kind() != Field.Kind.INSTANT;
        return isBare ? within(stored.get(0).term()) : "true";
    }

    /** A rejected row has no day. It is left out only if its file has rows, and none of them in the days. */
    String ofRejects() throws SQLException {
        String days = !isDated() || selection.days().equals(Days.ALL)
                ? within(arrival())
                : "(f.rows = 0 OR f._file IN (SELECT DISTINCT _file FROM " + table.name() + " WHERE " + condition()
                        + "))";
        return "dataset = " + Conditions.literal(selection.dataset()) + " AND " + origins.condition(selection, days);
    }

    private String arrival() {
        DeliveryRules periods = table.rules().contract().arrival().deliveries().orElse(DeliveryRules.MONTHLY);
        return "(coalesce(f.arrived_at, f.sealed_at)" + RowsDatabase.inZone(periods.zone()) + " - interval '"
                + (periods.latency() - 1L) + " days " + periods.by().toSecondOfDay() + ".000001 seconds')";
    }

    private String within(String time) {
        Days days = selection.days();
        return Stream.of(
                        selection.get(RowSelection.Key.FROM).map(any -> time + " >= date '" + days.first() + "'"),
                        selection.get(RowSelection.Key.TO).map(any -> time + " < date '" + days.last() + "' + 1"))
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + " AND " + other)
                .orElse("true");
    }

    /** The same, narrowed to the rows of the total that was clicked, if any. */
    String ofTotal() throws SQLException {
        TotalRules rules = table.rules();
        String condition = condition() + " AND " + unit();
        if (!takesOneTime()) {
            return condition;
        }
        return condition + " AND "
                + (rules.isSnapshots() ? lastSnapshots() : counting(condition, selection.get(RowSelection.Key.TOTAL)));
    }

    /** Whether the total that was clicked counts only each sender's first or last time. */
    boolean takesOneTime() {
        String unit = selection.get(RowSelection.Key.UNIT).orElse("");
        return selection.get(RowSelection.Key.TOTAL).isPresent()
                && (table.rules().takesFirst(measure(), unit) || table.rules().takesLast(measure(), unit));
    }

    /** No filter has a part in it: an item that the last snapshot lacks must not count from an earlier one. */
    String lastSnapshots() throws SQLException {
        return counting(condition(), Optional.empty());
    }

    private String counting(String condition, Optional<String> number) throws SQLException {
        RowTotals totals = new RowTotals(table, condition, timeColumn(), number);
        return totals.counting(totals.byPeriod(ChronoUnit.YEARS).cells());
    }

    private Measure measure() {
        return selection
                .get(RowSelection.Key.TOTAL)
                .filter(column -> table.number(column).isPresent())
                .map(table.rules()::measure)
                .orElse(Measure.ROWS);
    }

    private String unit() throws SQLException {
        Optional<String> unit = selection.get(RowSelection.Key.UNIT);
        if (unit.isEmpty()) {
            return "true";
        }
        String term = table.unit(measure()).orElseThrow(() -> new SelectionException("grid.wrong.unit", unit.get()));
        return Conditions.oneOf(
                term,
                table.rules().units(table.sumsByUnit(measure(), "true")).parts().stream()
                        .map(UnitTotals.Part::spellings)
                        .filter(spellings -> spellings.contains(unit.get()))
                        .findFirst()
                        .orElse(List.of(unit.get())));
    }
}
