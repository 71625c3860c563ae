package io.landfall.bot.page.picture;

import io.landfall.bot.state.selection.RowFilter;
import io.landfall.bot.state.selection.RowFilter.Operator;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.totals.Field;
import io.landfall.contract.layout.FileRef;
import java.time.YearMonth;
import java.util.Optional;

/**
 * The rows behind the bars of {@link Totals}.
 *
 * @param all those of the total below them
 * @param category the column that they are grouped by, unless they are months or all in one
 */
public record BarRows(RowSelection all, boolean areMonths, Optional<String> category) {
    static BarRows ofMonths(ShownRows rows, Totals totals, Optional<FileRef> file) {
        RowSelection all = totals.summed()
                .rows(totals.unit())
                .with(RowSelection.Key.VERSION, file.map(FileRef::key))
                .with(
                        RowSelection.Key.TIME,
                        rows.calendar()
                                .map(Field::name)
                                .filter(any -> rows.table().rules().time().isEmpty()));
        return new BarRows(all, true, Optional.empty());
    }

    /** The same rows by category, in the month that was chosen. */
    public BarRows ofCategories(Totals totals) {
        return new BarRows(
                totals.month().isEmpty() ? all : in(totals.month()),
                false,
                totals.category().map(Field::name));
    }

    private RowSelection in(String month) {
        return month.isEmpty()
                ? all.with(RowSelection.Key.SHOW, RowSelection.UNDATED)
                : all.within(
                        YearMonth.parse(month).atDay(1), YearMonth.parse(month).atEndOfMonth());
    }

    public RowSelection of(Totals.Bar bar) {
        return areMonths
                ? in(bar.label())
                : category.map(column -> all.where(new RowFilter(column, Operator.EQ, bar.label())))
                        .orElse(all);
    }

    /** Those of no bar. Older months may include rows without a date, and no selection has both. */
    public Optional<RowSelection> rest(Totals.Bars bars) {
        return category.map(column -> new RowSelection(
                all.dataset(),
                all.choices(),
                bars.shown().stream()
                        .map(bar -> new RowFilter(column, Operator.NE, bar.label()))
                        .toList()));
    }
}
