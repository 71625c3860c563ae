package io.landfall.totals.plan;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.figure.FigureTable.Line;
import io.landfall.totals.plan.PlanTable.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Groups, sorts, ranks and names the rows of a plan. If a figure has a value only within a unit, each unit gets groups of its own. */
final class PlanRows {
    private static final int MAX_NOTES = 5;

    private final ReportPlan plan;
    private final DatasetContract contract;
    private final List<String> groups;
    private final FigureTable unfiltered;
    private final FigureTable chosen;

    /** The group of units or lines that stands above the plan's groups; empty if none is needed. */
    private final List<String> split;

    /** The keys of the periods across. */
    private final List<String> periods;

    /** The lines of a grouping, by all their keys but the last. */
    private final Map<List<String>, Map<List<String>, List<Line>>> indexes = new HashMap<>();

    PlanRows(ReportPlan plan, DatasetContract contract, List<Figure> figures, FigureSource source) {
        this.plan = plan;
        this.contract = contract;
        this.groups = plan.groups().stream()
                .map(group -> PlanTable.groupOf(group, contract))
                .distinct()
                .toList();
        boolean isForm = TotalRules.of(contract).form().isPresent();
        String unit = isForm ? FigureTable.LINE : FigureTable.UNIT;
        this.unfiltered = source.read(figures, with(groups, unit), plan.filter());
        this.chosen = plan.filter().map(this::filtered).orElse(unfiltered);
        // A filter names the line that it leaves, but may leave one currency without naming it.
        this.split = !groups.contains(unit) && needs(unit, isForm ? chosen : unfiltered) ? List.of(unit) : List.of();
        this.periods = plan.across().isEmpty()
                ? List.of()
                : keys(chosen, groups.get(1))
                        .sorted(Comparator.comparing(String::isEmpty))
                        .toList();
    }

    private FigureTable filtered(ReportPlan.Filter filter) {
        UnaryOperator<String> plain =
                filter.column().equals(ReportPlan.LINE) ? FixedForm::key : UnaryOperator.identity();
        List<String> values = filter.values().stream().map(plain).toList();
        return unfiltered.where(filter.column(), key -> values.contains(plain.apply(key)) != filter.excludes());
    }

    private static boolean needs(String unit, FigureTable table) {
        List<Value> total = table.total();
        List<Line> units = table.by(List.of(unit));
        return IntStream.range(0, total.size())
                .anyMatch(i -> !isThere(total.get(i))
                        && units.stream().anyMatch(line -> isThere(line.values().get(i))));
    }

    PlanTable table() {
        List<Row> rows = new ArrayList<>();
        List<Row> unitTotals = new ArrayList<>();
        if (split.isEmpty()) {
            rows.addAll(rows(0, List.of()));
        }
        for (Line unit : units()) {
            rows.addAll(rows(0, unit.keys()));
            unitTotals.add(total(split, unit));
        }
        Optional<Row> total = Optional.of(total(List.of(), new Line(List.of(), chosen.total())))
                .filter(all ->
                        !rows.isEmpty() && (split.isEmpty() || plan.across().isEmpty()))
                .filter(all -> Stream.concat(Stream.of(all), all.parts().stream())
                        .flatMap(row -> row.values().stream())
                        .anyMatch(PlanRows::isThere));
        return new PlanTable(
                rows,
                unitTotals,
                total,
                periods.stream().map(key -> name(groups.get(1), key)).toList(),
                drawn(rows),
                notes(rows),
                plan.filter().stream()
                        .flatMap(filter -> keys(unfiltered, filter.column())
                                .filter(key -> filter.column().equals(ReportPlan.LINE)
                                        || filter.values().contains(key)))
                        .toList());
    }

    /** Lines of a form keep their order; of other units the largest comes first. */
    private List<Line> units() {
        List<Line> units = split.isEmpty() ? List.of() : chosen.by(split);
        return split.contains(FigureTable.LINE)
                ? units
                : units.stream().sorted(byFigure(0, false)).toList();
    }

    private Row total(List<String> by, Line line) {
        String unit = by.isEmpty() ? "" : name(by.get(0), key(line));
        return new Row(
                unit,
                "",
                Message.of("builder.total").in(plan.language()) + (unit.isEmpty() ? "" : ", " + unit),
                line.values(),
                across(by, line));
    }

    /** The rows of the first or second group, below the keys of what stands above it. Equal figures share their place. */
    private List<Row> rows(int level, List<String> above) {
        String group = groups.get(level);
        List<String> by =
                Stream.concat(split.stream(), groups.stream().limit(level + 1L)).toList();
        boolean isSorted = !hasOwnOrder(group) || (plan.sorting().isPresent() && level == rankedLevel());
        boolean isRanked = level == rankedLevel()
                && plan.sorting().filter(ReportPlan.Sorting::ranks).isPresent();
        Comparator<Line> order = byFigure(
                plan.leadingFigure(),
                plan.sorting().filter(ReportPlan.Sorting::ascending).isPresent());
        Comparator<Line> unnamedLast = Comparator.comparing(line -> key(line).isEmpty());
        List<Line> lines = below(by, above).stream()
                .sorted(isSorted ? order.thenComparing(unnamedLast) : unnamedLast)
                .toList();
        String unit = split.isEmpty() ? "" : name(split.get(0), above.get(0));
        List<Row> rows = new ArrayList<>();
        int place = 1;
        for (Line line : lines) {
            if (order.compare(lines.get(place - 1), line) != 0) {
                place = rows.size() + 1;
            }
            boolean hasPlace =
                    isRanked && line.values().get(plan.leadingFigure()).number().isPresent();
            // A group may be the currency itself.
            boolean namesUnit = level == 0 && !unit.isEmpty() && !unit.equals(key(line));
            rows.add(new Row(
                    unit,
                    key(line),
                    (hasPlace ? place + ". " : "") + name(group, key(line)) + (namesUnit ? ", " + unit : ""),
                    line.values(),
                    level + 1 < levels() ? rows(level + 1, line.keys()) : across(by, line)));
        }
        return rows;
    }

    /** How many groups have rows, and not columns. */
    private int levels() {
        return plan.across().isPresent() ? 1 : groups.size();
    }

    /** The inner group, unless only that has an order of its own: senders are ranked within a month, and above their months. */
    private int rankedLevel() {
        return levels() == 2 && (hasOwnOrder(groups.get(0)) || !hasOwnOrder(groups.get(1))) ? 1 : 0;
    }

    private static boolean hasOwnOrder(String group) {
        return group.equals(ReportPlan.LINE) || ReportPlan.TIMES.contains(group);
    }

    private static Comparator<Line> byFigure(int figure, boolean ascending) {
        Function<Line, Optional<BigDecimal>> number =
                line -> line.values().get(figure).number();
        Comparator<Line> rising =
                Comparator.comparing(line -> number.apply(line).orElse(BigDecimal.ZERO));
        return Comparator.comparing(number.andThen(Optional::isEmpty))
                .thenComparing(ascending ? rising : rising.reversed());
    }

    private List<Row> across(List<String> by, Line line) {
        if (periods.isEmpty()) {
            return List.of();
        }
        Map<String, List<Value>> found = below(with(by, groups.get(1)), line.keys()).stream()
                .collect(Collectors.toMap(PlanRows::key, Line::values));
        List<Value> none = Collections.nCopies(line.values().size(), Value.NONE);
        return periods.stream()
                .map(key -> new Row("", key, "", found.getOrDefault(key, none), List.of()))
                .toList();
    }

    private List<Line> below(List<String> by, List<String> above) {
        return indexes.computeIfAbsent(
                        by,
                        any -> chosen.by(by).stream()
                                .collect(Collectors.groupingBy(
                                        line -> line.keys().subList(0, by.size() - 1))))
                .getOrDefault(above, List.of());
    }

    /** All periods in their order, or else the first groups; of a figure with several units, only those of the first. */
    private List<Row> drawn(List<Row> rows) {
        boolean hasOneUnit = isThere(chosen.total().get(plan.leadingFigure()));
        Stream<Row> drawn = rows.stream()
                .filter(row -> plan.chart() != ReportPlan.Chart.NONE
                        && row.values().get(plan.leadingFigure()).number().isPresent())
                .filter(row -> hasOneUnit || row.unit().equals(rows.get(0).unit()));
        return ReportPlan.TIMES.contains(groups.get(0))
                ? drawn.filter(row -> !row.key().isEmpty())
                        .sorted(Comparator.comparing(Row::unit).thenComparing(Row::key))
                        .toList()
                : drawn.limit(ReportPlan.MAX_DRAWN).toList();
    }

    private List<Message> notes(List<Row> rows) {
        return rows.stream()
                .flatMap(row -> row.parts().isEmpty() ? Stream.of(row) : row.parts().stream())
                .flatMap(row -> IntStream.range(0, row.values().size())
                        .boxed()
                        .flatMap(i -> note(i, row.values().get(i)).stream()))
                .distinct()
                .limit(MAX_NOTES)
                .toList();
    }

    private Optional<Message> note(int figure, Value value) {
        return value instanceof Value.Missing missing && !value.equals(Value.NONE)
                ? Optional.of(Message.of("common.about")
                        .with("subject", plan.figures().get(figure).title(contract))
                        .with("message", missing.why()))
                : Optional.empty();
    }

    private String name(String group, String key) {
        return PlanTable.nameOf(group, key, plan.language());
    }

    private static Stream<String> keys(FigureTable table, String group) {
        return table.by(List.of(group)).stream().map(PlanRows::key);
    }

    private static String key(Line line) {
        return line.keys().get(line.keys().size() - 1);
    }

    private static boolean isThere(Value value) {
        return !(value instanceof Value.Missing);
    }

    private static List<String> with(List<String> some, String last) {
        return Stream.concat(some.stream(), Stream.of(last)).toList();
    }
}
