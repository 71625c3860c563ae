package io.landfall.bot.page.rows;

import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.totals.Cell;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.bot.state.totals.RowTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitTotals;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The totals of all selected rows.
 *
 * @param hints how they were added up
 * @param remarks what they lack or should not have
 * @param files the files with most rejected rows, if those are selected
 */
public record SelectionTotals(
        long rows, List<Figure> figures, List<Message> hints, List<Message> remarks, List<Rejecting> files) {
    /** Each reads all selected rows. */
    private static final int MAX_COLUMNS = 4;

    private static final int MAX_UNITS = 4;
    private static final int MAX_FILES = 10;

    /** The total of a column in one unit. */
    public record Figure(Message title, BigDecimal value) {}

    /** A file with rejected rows. */
    public record Rejecting(String fileId, String name, long rows) {}

    static SelectionTotals of(SelectedRows rows, DatasetRemarks states) throws SQLException, IOException {
        String condition = rows.condition();
        String source = " FROM " + rows.table() + " WHERE " + condition;
        long count = rows.queries()
                .rows("SELECT count(*)" + source, row -> row.getLong(1))
                .get(0);
        if (rows.areRejected()) {
            List<Rejecting> files = rows.queries()
                    .rows(
                            "SELECT file_id, name, n FROM (SELECT _file, count(*) AS n" + source
                                    + " GROUP BY 1) AS counted JOIN landfall.files USING (_file) ORDER BY n DESC, name LIMIT "
                                    + MAX_FILES,
                            row -> new Rejecting(row.getString(1), row.getString(2), row.getLong(3)));
            return new SelectionTotals(count, List.of(), List.of(), List.of(), files);
        }
        PublishedTable table = rows.scope().table();
        TotalRules rules = table.rules();
        List<String> numbers = count == 0 ? List.of() : numbers(rows);
        if (rules.isSnapshots() && !rows.scope().takesOneTime()) {
            condition += " AND " + rows.scope().lastSnapshots();
        }
        List<Figure> figures = new ArrayList<>();
        Set<Message> hints = new LinkedHashSet<>();
        for (String number : numbers) {
            Optional<String> time = rows.scope()
                    .timeColumn()
                    .filter(any -> rules.form().isPresent() || rules.takesOneTime(rules.measure(number)));
            Summed summed = new RowTotals(table, condition, time, Optional.of(number)).byPeriod(ChronoUnit.YEARS);
            figures.addAll(figures(summed, rows.column(number).title()));
            hints.addAll(summed.hints());
        }
        return new SelectionTotals(
                count, figures, List.copyOf(hints), states.on(rows.contract(), rows.selection(), numbers), List.of());
    }

    /** The column that was clicked comes first. Thinned rows have no totals. */
    private static List<String> numbers(SelectedRows rows) {
        PublishedTable table = rows.scope().table();
        List<String> summed =
                table.rules().measures().stream().map(Measure::column).toList();
        return Stream.concat(
                        rows.selection().get(RowSelection.Key.TOTAL).or(table.rules()::total).stream(), summed.stream())
                .filter(name -> table.number(name).isPresent()
                        && rows.contract().arrival().publish().every() == 1)
                .distinct()
                .limit(MAX_COLUMNS)
                .toList();
    }

    /** The hints cover many units. */
    private static List<Figure> figures(Summed summed, String title) {
        List<UnitTotals.Part> units = summed.units().parts();
        if (!summed.hasSums() || units.size() > MAX_UNITS) {
            return List.of();
        }
        if (units.isEmpty() && summed.lines().isEmpty()) {
            return summed
                    .figure(Cell.total(summed.cells()))
                    .map(value -> new Figure(summed.title(title, ""), value))
                    .stream()
                    .toList();
        }
        return units.stream()
                .map(unit -> new Figure(summed.title(title, unit.spellings().get(0)), unit.total()))
                .toList();
    }
}
