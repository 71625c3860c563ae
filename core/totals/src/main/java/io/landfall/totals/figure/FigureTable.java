package io.landfall.totals.figure;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of some figures by groups. A group is one of the constants, one of {@link ReportPlan#TIMES}, or the name of a column.
 * All rules are applied here and not in the database, so that pages and reports agree. It is for one thread, and needs its
 * database as long as it is used: an aggregate with a {@link Scan} runs a query for each choice of groups.
 */
public final class FigureTable {
    /** Its keys are those of {@code FileRef}. */
    public static final String FILE = "_file";

    public static final String SENDER = ReportPlan.SENDER;

    /** The lines of a fixed form. */
    public static final String LINE = ReportPlan.LINE;

    /** The currency or unit; its key is empty if all rows have the same. */
    public static final String UNIT = "_unit";

    private final List<Figure> figures;
    private final DatasetRows rows;
    private final Days days;
    private final Map<String, DatasetCells> datasets;
    private final DatasetCells own;
    private final Set<String> ownFiles;
    private final Map<String, Predicate<String>> filters;

    /**
     * The values of the figures in their order.
     *
     * @param keys one for each group; that of a period is its first day, and an unknown one is empty
     */
    public record Line(List<String> keys, List<Value> values) {}

    private FigureTable(
            List<Figure> figures,
            DatasetRows rows,
            Days days,
            Map<String, DatasetCells> datasets,
            Map<String, Predicate<String>> filters) {
        this.figures = figures;
        this.rows = rows;
        this.days = days;
        this.datasets = datasets;
        this.own = Objects.requireNonNull(datasets.get(rows.rules().contract().dataset()));
        this.ownFiles =
                rows.files().values().stream().map(DatasetRows.File::key).collect(Collectors.toSet());
        this.filters = filters;
    }

    /** Runs one query on the rows of some days, and one on all rows of each other dataset that the figures read. */
    public static FigureTable read(
            List<Figure> figures,
            List<String> groups,
            Optional<ReportPlan.Filter> filter,
            DatasetRows rows,
            Days days,
            Function<DatasetContract, DatasetRows> others) {
        DatasetContract contract = rows.rules().contract();
        Map<String, List<Aggregate>> aggregates = figures.stream()
                .flatMap(figure -> figure.all(Aggregate.class))
                .collect(Collectors.groupingBy(Aggregate::dataset, TreeMap::new, Collectors.toList()));
        List<Aggregate> own = Objects.requireNonNullElse(aggregates.remove(contract.dataset()), List.of());
        Optional<String> period = lengthOfCells(groups, !aggregates.isEmpty());
        Map<String, DatasetCells> datasets = new HashMap<>();
        boolean needsFiles = groups.contains(FILE)
                || !aggregates.isEmpty()
                || figures.stream()
                        .anyMatch(figure -> !figure.parameters().isEmpty()
                                || figure.all(Figure.FileName.class).findAny().isPresent())
                || own.stream()
                        .anyMatch(each -> each.kind().isEnd() || each.scan().isPresent());
        datasets.put(
                contract.dataset(), new DatasetCells(contract, rows, own, groups, filter, days, period, needsFiles));
        List<String> matched = new ArrayList<>(groups);
        filter.map(ReportPlan.Filter::column).ifPresent(matched::add);
        if (rows.areChosen() || groups.contains(FILE)) {
            matched.add(SENDER);
        }
        aggregates.forEach((name, its) -> datasets.put(
                name,
                new DatasetCells(
                        contract,
                        others.apply(its.get(0).rules().contract()),
                        its,
                        matched,
                        Optional.empty(),
                        Days.ALL,
                        Optional.of("day"),
                        true)));
        return new FigureTable(List.copyOf(figures), rows, days, datasets, Map.of());
    }

    /** The longest period that no group cuts. Other datasets are matched by months. */
    private static Optional<String> lengthOfCells(List<String> groups, boolean readsOthers) {
        List<String> lengths = Stream.of("day", "week", "month", "quarter", "year")
                .filter(length -> groups.contains("_" + length) || (readsOthers && length.equals("month")))
                .toList();
        return lengths.contains("week") && lengths.size() > 1
                ? Optional.of("day")
                : lengths.stream().findFirst();
    }

    /** Only the rows with some keys of a group that was read. */
    public FigureTable where(String group, Predicate<String> key) {
        Map<String, Predicate<String>> more = new HashMap<>(filters);
        more.merge(group, key, Predicate::and);
        return new FigureTable(figures, rows, days, datasets, more);
    }

    /** The values of all rows. */
    public List<Value> total() {
        return by(List.of()).get(0).values();
    }

    /** A line for each combination of keys that the rows have, for any of the groups that were read, in the order of the keys. */
    public List<Line> by(List<String> groups) {
        if (own.all().isEmpty() && own.lack().isPresent()) {
            return List.of(new Line(
                    Collections.nCopies(groups.size(), ""),
                    Collections.nCopies(
                            figures.size(), new Value.Missing(own.lack().get()))));
        }
        List<String> outer = groups.stream().filter(FigureTable::isPeriod).toList();
        Days delivered = Periods.around(own.all(), rows.rules());
        Days requested = new Days( // an open period ends with the months that were delivered
                days.first().equals(LocalDate.MIN) ? delivered.first() : days.first(),
                days.last().equals(LocalDate.MAX) ? delivered.last() : days.last());
        List<Optional<Value>> refusals = figures.stream().map(this::otherUnit).toList();
        List<Calculation> all = new ArrayList<>();
        for (List<Cell> period : own.periods(outer)) {
            Days covered = areWholeForms(period) ? Periods.around(period, rows.rules()) : requested;
            own.grouped(
                            period.stream()
                                    .filter(cell -> own.passes(cell, filters))
                                    .toList(),
                            groups)
                    .forEach((keys, cells) -> {
                        Map<String, String> named = new TreeMap<>();
                        IntStream.range(0, groups.size()).forEach(i -> named.put(groups.get(i), keys.get(i)));
                        Selection line = new Selection(period, named, filters)
                                .without(group -> group.equals(UNIT) && !own.hasUnits());
                        all.add(new Calculation(keys, line, cells, covered, all));
                    });
        }
        return all.stream()
                .map(line -> new Line(
                        line.keys,
                        IntStream.range(0, figures.size())
                                .mapToObj(i ->
                                        refusals.get(i).orElseGet(() -> line.value(figures.get(i), Optional.empty())))
                                .toList()))
                .sorted(order(groups))
                .toList();
    }

    /** Present if a figure takes another scale or currency from another dataset than from the rest of its columns. */
    private Optional<Value> otherUnit(Figure figure) {
        for (String other : figure.datasets()) {
            Predicate<Aggregate> isIts = aggregate -> aggregate.dataset().equals(other);
            for (Aggregate aggregate : figure.all(Aggregate.class).filter(isIts).toList()) {
                for (StatedUnit unit : units(aggregate).toList()) {
                    Optional<StatedUnit> rival = unit.rival(
                            figure.all(Aggregate.class)
                                    .filter(isIts.negate())
                                    .flatMap(this::units)
                                    .toList(),
                            figure.own());
                    if (rival.isPresent()) {
                        return Optional.of(new Value.Missing(Message.of("figure.other-unit")
                                .with("dataset", aggregate.rules().contract().title())
                                .with("unit", unit.text())
                                .with("own", rival.get().text())));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Stream<StatedUnit> units(Aggregate aggregate) {
        return cellsOf(aggregate).units(aggregate);
    }

    /** A form counts whole or not at all, so it is compared with its own months, wherever the chosen days cut them. */
    private boolean areWholeForms(List<Cell> cells) {
        return rows.rules().form().filter(form -> form.months() > 0).isPresent()
                && !rows.rules().isSnapshots()
                && cells.stream().anyMatch(cell -> cell.day().isPresent());
    }

    /** Each period and each file has last values of its own. */
    private static boolean isPeriod(String group) {
        return group.equals(FILE) || ReportPlan.TIMES.contains(group);
    }

    private Comparator<Line> order(List<String> groups) {
        List<String> declared = rows.rules().form().map(FixedForm::lines).orElse(List.of());
        Comparator<String> ofForm =
                Comparator.comparingInt(key -> declared.contains(key) ? declared.indexOf(key) : declared.size());
        return IntStream.range(0, groups.size())
                .mapToObj(i -> Comparator.comparing(
                        (Line line) -> line.keys().get(i), ofForm.thenComparing(Comparator.naturalOrder())))
                .reduce(Comparator.comparingInt(any -> 0), Comparator::thenComparing);
    }

    /** The figures of one line of a table. */
    private final class Calculation {
        private final List<String> keys;
        private final Selection line;
        private final List<Cell> cells;
        private final Days covered;

        /** Those of all lines, which share the query of each scan. */
        private final List<Calculation> all;

        private final IdentityHashMap<Aggregate, Value> known = new IdentityHashMap<>();

        Calculation(List<String> keys, Selection line, List<Cell> cells, Days covered, List<Calculation> all) {
            this.keys = keys;
            this.line = line;
            this.cells = cells;
            this.covered = covered;
            this.all = all;
        }

        /** Takes the cell for which it is the argument of a {@link Scan}. */
        Value value(Figure figure, Optional<Cell> cell) {
            return value(figure, figure.root(), false, cell);
        }

        /** The value of a part of a figure. For {@code takesSums} see {@link PeriodMeans}. */
        private Value value(Figure figure, Node part, boolean takesSums, Optional<Cell> cell) {
            return Evaluator.evaluate(
                    part,
                    node -> !takesSums && dividesSumAndMean(figure, node)
                            ? Optional.of(value(figure, node, true, cell))
                            : Optional.ofNullable(figure.leaves().get(node))
                                    .map(leaf -> value(leaf, node, takesSums, cell)));
        }

        private Value value(Figure.Leaf leaf, Node node, boolean takesSums, Optional<Cell> cell) {
            if (leaf instanceof Aggregate aggregate) {
                return value(aggregate, takesSums);
            }
            if (leaf instanceof Figure.Named named) {
                return value(named.figure(), named.figure().root(), takesSums, cell);
            }
            if (leaf instanceof Figure.OfCell column) {
                return column.term().value(cell.orElseThrow().key(column.term()));
            }
            // Each row is compared with the parameters of its own run.
            List<Cell> ofFiles = cell.filter(one -> ownFiles.contains(one.file().key()))
                    .map(List::of)
                    .orElse(cells);
            return Aggregation.only(ofFiles.stream()
                    .map(Cell::file)
                    .distinct()
                    .map(file -> leaf instanceof Figure.FileName
                            ? new Value.Text(file.name())
                            : parameter(file, node.text())));
        }

        private Value value(Aggregate aggregate, boolean takesSums) {
            DatasetCells read = cellsOf(aggregate);
            if (aggregate.scan().isEmpty()) {
                return takesSums
                        ? read.value(aggregate, lineIn(read), true)
                        : known.computeIfAbsent(aggregate, any -> read.value(aggregate, lineIn(read), false));
            }
            if (!known.containsKey(aggregate)) {
                List<Value> values = read.scan(
                        aggregate,
                        all.stream().map(each -> each.lineIn(read)).toList(),
                        all.stream()
                                .<Scanning.Arguments>map(
                                        each -> (figure, cell) -> each.value(figure, Optional.of(cell)))
                                .toList());
                IntStream.range(0, all.size()).forEach(i -> all.get(i).known.put(aggregate, values.get(i)));
            }
            return Objects.requireNonNull(known.get(aggregate));
        }

        /** Whether one side of a division has only sums, and the other has a mean over periods. */
        private boolean dividesSumAndMean(Figure figure, Node node) {
            if (node.kind() != Kind.SIGN
                    || !node.text().equals("/")
                    || datasets.values().stream().noneMatch(DatasetCells::hasMeansOverPeriods)) {
                return false;
            }
            List<List<Measure.Summary>> sides =
                    node.parts().stream().map(side -> rules(figure, side)).toList();
            return PeriodMeans.takesSums(sides.stream().flatMap(List::stream).toList())
                    && sides.stream().noneMatch(PeriodMeans::takesSums);
        }

        private List<Measure.Summary> rules(Figure figure, Node part) {
            return figure.aggregatesIn(part)
                    .flatMap(aggregate -> cellsOf(aggregate).rules(aggregate, lineIn(cellsOf(aggregate))))
                    .toList();
        }

        private Selection lineIn(DatasetCells read) {
            return read.equals(own) ? line : matched(read, line, cells, covered);
        }
    }

    private DatasetCells cellsOf(Aggregate aggregate) {
        return Objects.requireNonNull(datasets.get(aggregate.dataset()));
    }

    /** The same line in another dataset. Files stand for their months and senders. */
    private Selection matched(DatasetCells other, Selection line, List<Cell> cells, Days covered) {
        Days span = covered;
        for (String group : ReportPlan.TIMES) {
            String first = line.keys().get(group);
            if (first != null && first.isEmpty()) {
                return new Selection(List.of(), Map.of(), Map.of());
            }
            span = first == null || areWholeForms(cells)
                    ? span
                    : Periods.shared(span, Periods.of(LocalDate.parse(first), group));
        }
        Map<String, Predicate<String>> wanted = new HashMap<>(line.filters());
        if (rows.areChosen() || line.groups().contains(FILE)) {
            span = Periods.shared(span, Periods.around(cells, rows.rules()));
            Set<String> senders =
                    cells.stream().map(cell -> cell.file().sender()).collect(Collectors.toSet());
            if (!senders.contains("")) {
                wanted.merge(SENDER, senders::contains, Predicate::and);
            }
        }
        return new Selection(other.during(span), line.keys(), wanted).without(FigureTable::isPeriod);
    }

    /** It is a number only in the unit that the formula names. Otherwise it stays as written, since 0042 may be a serial number. */
    private Value parameter(DatasetRows.File file, String name) {
        Parameters all = new Parameters(file.parameters());
        try {
            Optional<Parameters.Value> found =
                    all.find(name, rows.rules().contract().formulaNames());
            if (found.isEmpty()) {
                return new Value.Missing(Message.of("formula.unknown-name")
                        .with("name", name)
                        .with("hint", Phrases.didYouMean(name, all.spellings())));
            }
            Parameters.Value value = found.get();
            Optional<BigDecimal> number = Parameters.number(value.text()).map(BigDecimal::new);
            if (number.isPresent() && !value.unit().isEmpty() && value.hasUnitOf(name)) {
                return Value.of(number);
            }
            return all.has(name)
                    ? Parameters.text(
                            name,
                            number.isEmpty() || value.text().endsWith(value.unit())
                                    ? value.text()
                                    : value.text() + " " + value.unit())
                    : new Value.Missing(Message.of("formula.parameter-unit")
                            .with("name", name)
                            .with("value", value.text())
                            .with("spelling", value.spelling()));
        } catch (FormulaException e) { // the name is ambiguous in this file
            return new Value.Missing(e.mistake().message());
        }
    }
}
