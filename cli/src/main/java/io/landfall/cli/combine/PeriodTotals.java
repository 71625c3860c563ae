package io.landfall.cli.combine;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.text.UntrustedText;
import io.landfall.history.comparison.Figure;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A grid of totals, by columns. Each has a title, its cells and a total. A cell is a text, or a {@link BigDecimal} with the digits
 * that are shown.
 *
 * @param section the name of its section of a form; otherwise empty
 */
record PeriodTotals(String section, List<List<Object>> columns) {
    private static final int MAX_TITLE_LENGTH = 30;

    /** One grid with a line for each month; for a fixed form, a grid of the lines of each section, for all months and for each. */
    static List<PeriodTotals> of(Table table, int maxFigures) {
        if (TotalRules.of(table.contract()).form().isPresent()
                && !table.figures().isEmpty()) {
            return ofForm(table);
        }
        boolean isDated = table.months().keySet().stream().anyMatch(month -> !month.isEmpty());
        List<String> months = isDated ? List.copyOf(table.months().keySet()) : List.of();
        List<List<Object>> columns = new ArrayList<>();
        columns.add(column(
                isDated ? "Month" : "", months.stream().map(month -> month.isEmpty() ? "no date" : month), "Total"));
        columns.add(column(
                "Rows",
                months.stream().map(month -> BigDecimal.valueOf(table.months().getOrDefault(month, 0L))),
                BigDecimal.valueOf(table.rows())));
        table.figures().stream()
                .limit(maxFigures)
                .forEach(figure -> columns.add(column(table.contract(), figure, months)));
        return List.of(new PeriodTotals("", columns));
    }

    private static List<PeriodTotals> ofForm(Table table) {
        List<String> months = List.copyOf(table.months().keySet());
        List<PeriodTotals> grids = new ArrayList<>();
        if (months.size() > 1) {
            grids.addAll(ofLines(table, "All months", any -> true));
        }
        for (String month : months) {
            grids.addAll(ofLines(table, month, month::equals));
        }
        return grids;
    }

    private static List<PeriodTotals> ofLines(Table table, String period, Predicate<String> isInPeriod) {
        TotalRules rules = TotalRules.of(table.contract());
        List<String> lines =
                rules
                        .form()
                        .orElseThrow()
                        .inOrder(table.figures().stream().map(Figure::unit).toList())
                        .stream()
                        .map(line -> line.get(0))
                        .toList();
        Map<List<String>, BigDecimal> totals = new HashMap<>();
        Map<List<String>, BigDecimal> sums = new HashMap<>();
        for (Figure figure : table.figures()) {
            List<String> cell =
                    List.of(FixedForm.key(figure.unit()), figure.measure().column());
            figure.during(rules, isInPeriod, total -> total)
                    .ifPresent(total -> totals.put(cell, total.stripTrailingZeros()));
            figure.during(rules, isInPeriod, Total::undivided).ifPresent(sum -> sums.put(cell, sum));
        }
        FormFormulas formulas = FormFormulas.of(table.contract());
        BiFunction<String, String, Optional<BigDecimal>> shown = (line, name) ->
                formulas.shown(line, name, in(PeriodMeans.takesSums(formulas, line, name) ? sums : totals));
        FormSections sections = table.contract().get(ContractKeys.FORM_SECTIONS);
        return formulas.columns().stream()
                .collect(Collectors.groupingBy(sections::ofColumn, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(section -> {
                    List<String> names = section.getValue();
                    // A line that no section declares stands where it has figures.
                    List<String> own = lines.stream()
                            .filter(line -> section.getKey()
                                            .filter(known -> known.hasLine(line))
                                            .isPresent()
                                    || sections.all().isEmpty()
                                    || names.stream()
                                            .anyMatch(name ->
                                                    shown.apply(line, name).isPresent()))
                            .toList();
                    return ofSection(period, section.getKey(), own, names, formulas, shown);
                })
                .toList();
    }

    private static PeriodTotals ofSection(
            String period,
            Optional<FormSection> section,
            List<String> lines,
            List<String> names,
            FormFormulas formulas,
            BiFunction<String, String, Optional<BigDecimal>> shown) {
        List<List<Object>> columns = new ArrayList<>();
        columns.add(column(period, lines.stream(), ""));
        for (String name : names) {
            List<Optional<BigDecimal>> figures =
                    lines.stream().map(line -> shown.apply(line, name)).toList();
            columns.add(column(UntrustedText.line(formulas.title(name), MAX_TITLE_LENGTH), cells(figures), ""));
        }
        return new PeriodTotals(section.map(FormSection::name).orElse(""), columns);
    }

    /** Whole figures have no decimals. Among amounts with cents, 7.5 is 7.50. */
    private static Stream<Object> cells(List<Optional<BigDecimal>> figures) {
        boolean hasCents = figures.stream().flatMap(Optional::stream).anyMatch(figure -> figure.scale() == 2);
        return figures.stream()
                .map(cell -> cell.map(figure -> number(figure, hasCents && figure.scale() == 1 ? 2 : figure.scale()))
                        .orElse("–"));
    }

    private static BiFunction<String, String, Optional<BigDecimal>> in(Map<List<String>, BigDecimal> cells) {
        return (line, column) -> Optional.ofNullable(cells.get(List.of(FixedForm.key(line), column)));
    }

    static List<Object> column(DatasetContract contract, Figure figure, List<String> months) {
        Measure measure = figure.measure();
        String title = measure.title(UntrustedText.line(contract.titleOf(measure.column()), MAX_TITLE_LENGTH))
                .english();
        int digits = figure.months().values().stream()
                .mapToInt(BigDecimal::scale)
                .max()
                .orElse(0);
        return column(
                figure.unit().isEmpty() ? title : title + ", " + figure.unit(),
                months.stream()
                        .map(month -> Optional.ofNullable(figure.months().get(month))
                                .map(value -> number(value, digits))
                                .orElse("")),
                figure.total().map(value -> number(value, digits)).orElse(""));
    }

    private static List<Object> column(String title, Stream<?> cells, Object total) {
        return Stream.<Object>concat(Stream.concat(Stream.of(title), cells), Stream.of(total))
                .toList();
    }

    private static Object number(BigDecimal value, int digits) {
        return value.setScale(Math.max(0, digits), RoundingMode.HALF_UP);
    }

    /** The number of lines, with the titles and the totals. */
    int height() {
        return columns.get(0).size();
    }

    List<Object> line(int index) {
        return columns.stream().map(column -> column.get(index)).toList();
    }
}
