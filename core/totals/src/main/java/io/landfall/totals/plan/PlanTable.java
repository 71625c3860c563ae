package io.landfall.totals.plan;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Notation;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Optional;

/**
 * What a built report shows. Its names are in the plan's language.
 *
 * @param groups by the plan's first group, in the report's order
 * @param unitTotals one for each currency, unit or line of a form, if the groups are split by them
 * @param total empty if no figure has one
 * @param periods their names, if they are across
 * @param drawn the groups of the chart
 * @param notes why figures are missing
 * @param choices the values of the filter that occur; all lines, if it chooses among those of a form
 */
public record PlanTable(
        List<Row> groups,
        List<Row> unitTotals,
        Optional<Row> total,
        List<String> periods,
        List<Row> drawn,
        List<Message> notes,
        List<String> choices) {

    /**
     * A line of the report.
     *
     * @param unit empty unless groups are split by units
     * @param key empty if its rows have no value, and the first day in ISO 8601 if it is a period
     * @param parts by the second group; one for each of the periods, if they are across
     */
    public record Row(String unit, String key, String name, List<Value> values, List<Row> parts) {}

    /** Calculates a checked plan with its {@link PlanFigures}. */
    public static PlanTable of(ReportPlan plan, DatasetContract contract, List<Figure> figures, FigureSource source) {
        return new PlanRows(plan.withSendersOf(contract), contract, figures, source).table();
    }

    /** A column that names the lines of a form stands for these lines: two may have one label, and they are never added. */
    public static String groupOf(String chosen, DatasetContract contract) {
        return TotalRules.of(contract)
                        .form()
                        .filter(form -> form.by().contains(chosen))
                        .isPresent()
                ? ReportPlan.LINE
                : chosen;
    }

    /** What people call a value of a group. */
    public static String nameOf(String group, String key, String language) {
        if (key.isEmpty()) {
            return ReportPlan.nameOfMissing(group).in(language);
        }
        if (!ReportPlan.TIMES.contains(group)) {
            return key;
        }
        LocalDate day = LocalDate.parse(key);
        String year = Integer.toString(day.getYear());
        return switch (group) {
            case "_month" -> Notation.in(language).month(YearMonth.from(day));
            case "_quarter" ->
                Message.of("builder.quarter-of")
                        .with("quarter", day.get(IsoFields.QUARTER_OF_YEAR))
                        .with("year", year)
                        .in(language);
            case "_year" -> year;
            default -> Notation.in(language).day(day);
        };
    }
}
