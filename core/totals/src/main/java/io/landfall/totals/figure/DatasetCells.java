package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cells that were read of one dataset. It gives the value of an aggregate in a line of a table. */
final class DatasetCells {
    private final DatasetContract own;
    private final DatasetRows rows;
    private final TotalRules rules;
    private final FormFormulas formulas;
    private final CellQuery query;
    private final List<Cell> cells;

    /** Present if the senders had too many cells for one query. */
    private final Optional<CountedCells> counted;

    private final Optional<Message> lack;
    private final GroupKeys keys;

    /** The columns of each unit that differs among the cells. */
    private final List<List<String>> mixed;

    private final Map<Days, List<Cell>> byDays = new HashMap<>();

    /** For each period, its counted cells by their keys. Without it, each line of a table would search all cells. */
    private final IdentityHashMap<List<Cell>, Map<Index, Map<List<String>, List<Cell>>>> indexes =
            new IdentityHashMap<>();

    /** For a period, a file that may or may not belong to it. */
    private final IdentityHashMap<List<Cell>, String> unclear = new IdentityHashMap<>();

    /** The periods that have yearly forms of several years. */
    private final Set<List<Cell>> ofSeveralYears = Collections.newSetFromMap(new IdentityHashMap<>());

    /** For each period, how many periods of forms it has. */
    private final IdentityHashMap<List<Cell>, Long> lengths = new IdentityHashMap<>();

    /** Without an input, it has all cells. */
    private record Index(Optional<CellQuery.Input> input, List<String> groups) {}

    /** Runs the query. Unless it {@code needsFiles}, files share their cells. */
    DatasetCells(
            DatasetContract own,
            DatasetRows rows,
            List<Aggregate> aggregates,
            List<String> groups,
            Optional<ReportPlan.Filter> filter,
            Days days,
            Optional<String> period,
            boolean needsFiles) {
        this.own = own;
        this.rows = rows;
        this.rules = rows.rules();
        this.formulas = FormFormulas.of(rules.contract());
        GroupKeys wanted = new GroupKeys(own, rules, List.of());
        List<String> named = aggregates.stream()
                .flatMap(each -> each.named().keySet().stream())
                .toList();
        // Ratios of a form, and figures that name a line or sender, also read rows that the filter leaves out.
        Optional<CellFilter> merging = filter.filter(
                        any -> named.isEmpty() && rules.form().isEmpty())
                .map(chosen -> new CellFilter(chosen, groups.contains(chosen.column())));
        List<String> needed = Stream.of(groups.stream(), named.stream(), filter.map(ReportPlan.Filter::column).stream())
                .flatMap(Function.identity())
                .toList();
        List<Aggregate> inputs = aggregates.stream().flatMap(this::withInputs).toList();
        this.query = new CellQuery(
                rows,
                inputs,
                needed.stream().flatMap(group -> wanted.columns(group).stream()).toList(),
                merging,
                days,
                period);
        boolean bySender = groups.contains(FigureTable.SENDER) || named.contains(FigureTable.SENDER);
        UnaryOperator<String> senderKey = bySender
                ? UnaryOperator.identity()
                : sender -> filter.map(chosen -> new CellFilter(chosen, false).senderKey(sender))
                        .orElse("");
        Optional<List<Cell>> read = needsFiles ? query.read() : query.readMerged(senderKey);
        // Counted cells have lost the dates that a mean over periods needs.
        this.counted = read.isEmpty() && !needsFiles && !rules.hasMeansOverPeriods() && query.dependsOnSenders()
                ? new CountedCells(rows, inputs, groups, senderKey).read(query::readSenders)
                : Optional.empty();
        List<String> times = groups.stream().filter(ReportPlan.TIMES::contains).toList();
        read = read.or(() -> counted.map(sums -> sums.by(times)));
        this.cells = read.orElse(List.of()).stream()
                .filter(cell -> rows.time().isPresent() || Periods.isWithin(cell.file(), rules, days))
                .toList();
        this.lack = read.isEmpty()
                ? Optional.of(Message.of("figure.many-groups").with("max", CellQuery.MAX_CELLS))
                : rows.lack();
        this.keys = new GroupKeys(own, rules, cells);
        this.mixed = aggregates.stream()
                .map(each -> each.measure().per())
                .distinct()
                .filter(per -> !per.isEmpty()
                        && (!keys.isOwn()
                                || Set.copyOf(keys.units(per).values()).size() > 1))
                .toList();
    }

    /** With the totals that a form's ratios and the columns of senders may need. */
    private Stream<Aggregate> withInputs(Aggregate aggregate) {
        Stream<String> inputs = summed(aggregate).stream()
                .flatMap(column -> senderColumns().isEmpty()
                        ? formulas.inputs(column).stream()
                        : OverviewColumns.numbers(rules.contract().columns()).stream()
                                .map(Column::name));
        return Stream.concat(
                Stream.concat(Stream.of(aggregate), aggregate.gaps().stream()),
                inputs.map(column -> aggregate.totalOf(column, List.of())));
    }

    private static Optional<String> summed(Aggregate aggregate) {
        return aggregate.term().column().filter(any -> aggregate.kind() == Aggregate.Kind.SUM);
    }

    List<Cell> all() {
        return cells;
    }

    Optional<Message> lack() {
        return lack;
    }

    /** The cells that are about some days. */
    List<Cell> during(Days days) {
        return byDays.computeIfAbsent(days, any -> {
            List<Cell> touching = cells.stream()
                    .filter(cell -> cell.day().isPresent() || rows.time().isEmpty() || days.equals(Days.ALL))
                    .filter(cell -> Periods.overlap(Periods.covered(cell, rules, 0), days))
                    .toList();
            List<Cell> period = Aggregation.current(touching, rules);
            if (Periods.areSeveralYears(touching, rules)) {
                ofSeveralYears.add(period);
            }
            if (Recording.of(rules.contract()).isEmpty()) { // the name of a run is no period
                Periods.unclear(period, days).ifPresent(file -> unclear.put(period, file));
            }
            return period;
        });
    }

    /** The cells of each period or file, for a table with these groups of them. */
    List<List<Cell>> periods(List<String> groups) {
        return grouped(counted.map(sums -> sums.by(groups)).orElse(cells), groups).values().stream()
                .map(period -> Aggregation.current(period, rules))
                .toList();
    }

    String key(Cell cell, String group) {
        if (ReportPlan.TIMES.contains(group)) {
            return cell.day()
                    .map(day -> Periods.of(day, group).first().toString())
                    .orElse("");
        }
        return group.equals(FigureTable.UNIT)
                ? mixed.stream().map(per -> keys.unit(cell, per)).collect(Collectors.joining(Measure.UNIT_SEPARATOR))
                : keys.of(cell, group);
    }

    boolean hasUnits() {
        return !mixed.isEmpty();
    }

    /** The rules by which an aggregate is totalled over time in a line of a table. */
    Stream<Measure.Summary> rules(Aggregate aggregate, Selection line) {
        Aggregation aggregation = new Aggregation(rows, aggregate, keys);
        return aggregation.rules(find(aggregate, aggregation, chosen(aggregate, line)));
    }

    boolean hasMeansOverPeriods() {
        return rules.hasMeansOverPeriods();
    }

    /** With the line, sender or phase that an aggregate names. */
    private Selection chosen(Aggregate aggregate, Selection line) {
        Selection chosen =
                aggregate.named().keySet().stream().anyMatch(keys::isOfLines) ? line.without(keys::isOfLines) : line;
        for (Map.Entry<String, String> named : aggregate.named().entrySet()) {
            chosen = chosen.with(named.getKey(), spelled(named.getKey(), named.getValue(), line));
        }
        return chosen;
    }

    /** As in a column, a phase that only the files name may be written in another case. An exact spelling goes first. */
    private String spelled(String group, String written, Selection line) {
        boolean isPhaseOfFiles = rules.contract().evaluation().phases().isEmpty()
                && Recording.of(rules.contract()).flatMap(Recording::phase).equals(Optional.of(group));
        if (!isPhaseOfFiles) {
            return written;
        }
        List<String> alike = line.period().stream()
                .map(cell -> key(cell, group))
                .filter(written::equalsIgnoreCase)
                .toList();
        return alike.isEmpty() || alike.contains(written) ? written : alike.get(0);
    }

    /** If it {@code takesSums}, a mean over periods is not divided by their number. */
    Value value(Aggregate aggregate, Selection line, boolean takesSums) {
        Optional<Value> absent = absent(aggregate, line);
        if (absent.isPresent()) {
            return absent.get();
        }
        Selection chosen = chosen(aggregate, line);
        long periods = takesSums ? 1 : periodsOfForms(line);
        List<String> unknown = unknownGroups(chosen);
        if (unknown.equals(List.of(FigureTable.SENDER))) {
            return ofSenderColumns(aggregate, chosen, periods);
        }
        return unknown.isEmpty() ? withRatios(aggregate, chosen, periods) : unmatched();
    }

    /** Present if an aggregate has no value in a line, whatever its rows are. */
    private Optional<Value> absent(Aggregate aggregate, Selection line) {
        // Two unknown senders are not the same one.
        boolean lacksSender =
                !keys.isOwn() && "".equals(chosen(aggregate, line).keys().get(FigureTable.SENDER));
        return lack.or(() -> severalYears(aggregate, line))
                .or(() -> Optional.ofNullable(unclear.get(line.period()))
                        .map(file -> Message.of("figure.undated").with("file", file)))
                .<Value>map(Value.Missing::new)
                .or(() -> Optional.of(Value.NONE).filter(any -> lacksSender));
    }

    private List<String> unknownGroups(Selection line) {
        return line.groups().stream()
                .filter(group -> !(group.equals(FigureTable.UNIT) ? hasUnits() : keys.knows(group)))
                .toList();
    }

    /** The values of an aggregate with a {@link Scan} in some lines, each of which has its arguments. */
    List<Value> scan(Aggregate aggregate, List<Selection> lines, List<Scanning.Arguments> arguments) {
        Aggregation aggregation = new Aggregation(rows, aggregate, keys);
        Scanning scanning = new Scanning(rows, query, aggregate, aggregation);
        List<Supplier<Value>> values = new ArrayList<>();
        for (Selection line : lines) {
            Selection chosen = chosen(aggregate, line);
            Optional<Value> absent = absent(aggregate, line)
                    .or(() -> unknownGroups(chosen).stream().findAny().map(any -> unmatched()));
            values.add(
                    absent.isPresent()
                            ? absent::get
                            : scanning.add(find(aggregate, aggregation, chosen), arguments.get(values.size())));
        }
        List<Value> gaps =
                aggregate.gaps().map(count -> scan(count, lines, arguments)).orElse(List.of());
        return IntStream.range(0, lines.size())
                .mapToObj(i -> !gaps.isEmpty()
                                && gaps.get(i).number().orElse(BigDecimal.ZERO).signum() > 0
                        ? new Value.Missing(Message.of("figure.partly-empty"))
                        : values.get(i).get())
                .toList();
    }

    /** Those of any sender and line, so that the means of senders and lines add up to their totals. */
    private long periodsOfForms(Selection line) {
        return lengths.computeIfAbsent(
                line.period(),
                period -> period.stream()
                        .map(cell -> cell.day().orElse(LocalDate.MIN))
                        .distinct()
                        .map(rules::periodOf)
                        .distinct()
                        .count());
    }

    /** Plans of several years add up and balances do not, but a contract takes the last value of both. */
    private Optional<Message> severalYears(Aggregate aggregate, Selection line) {
        return ofSeveralYears.contains(line.period())
                        && aggregate.kind() == Aggregate.Kind.SUM
                        && rules.takesOneTime(aggregate.measure())
                ? Optional.of(Message.of("figure.several-years")
                        .with("dataset", rules.contract().title()))
                : Optional.empty();
    }

    /** The units that the columns of an aggregate state, or else the currency that all rows have. */
    Stream<StatedUnit> units(Aggregate aggregate) {
        Set<String> inRows = Set.copyOf(keys.units(aggregate.measure().per()).values());
        Optional<StatedUnit> ofRows = inRows.stream()
                .findFirst()
                .filter(any -> inRows.size() == 1 && rules.form().isEmpty())
                .flatMap(StatedUnit::in);
        return aggregate.term().columns().stream()
                .filter(any -> aggregate.kind() != Aggregate.Kind.COUNT
                        && aggregate.term().type() == RowTerm.Type.NUMBER)
                .flatMap(column -> StatedUnit.of(rules.contract(), column).or(() -> ofRows).stream());
    }

    private Value unmatched() {
        return new Value.Missing(
                Message.of("figure.unmatched").with("dataset", rules.contract().title()));
    }

    /** The senders of a dataset that has them across, by their columns. */
    private Map<String, String> senderColumns() {
        Map<String, String> senders = new HashMap<>();
        for (Column column : OverviewColumns.numbers(rules.contract().columns())) {
            GroupKeys.senderCalled(own, FormulaNames.withoutUnit(column.title()))
                    .ifPresent(sender -> senders.put(column.name(), sender.name()));
        }
        return senders;
    }

    /** A sender's part of a column is the sender's own column, if the values prove that the column is the total of these. */
    private Value ofSenderColumns(Aggregate aggregate, Selection line, long periods) {
        Map<String, String> senders = senderColumns();
        String column = summed(aggregate).orElse("");
        if (senders.isEmpty() || column.isEmpty()) {
            return unmatched();
        }
        Function<String, Value> total = name -> withRatios(
                aggregate.totalOf(name, aggregate.conditions()), line.without(FigureTable.SENDER::equals), periods);
        Function<Stream<String>, Optional<BigDecimal>> sum = names ->
                names.flatMap(name -> total.apply(name).number().stream()).reduce(BigDecimal::add);
        Value whole = total.apply(column);
        if (whole.number().isEmpty() || senders.containsKey(column)) {
            return whole;
        }
        // A branch that has sent nothing yet has a column, too.
        Stream<String> others = rules.measures().stream().map(Measure::column).filter(name -> !name.equals(column));
        boolean isProven = Stream.of(senders.keySet().stream(), others)
                .flatMap(parts -> sum.apply(parts).stream())
                .anyMatch(parts -> parts.subtract(whole.number().get()).abs().doubleValue()
                        <= senders.size() * parts.ulp().doubleValue() / 2);
        return isProven
                ? Value.of(sum.apply(senders.entrySet().stream()
                        .filter(sender -> line.accepts(FigureTable.SENDER, sender.getValue()))
                        .map(Map.Entry::getKey)))
                : unmatched();
    }

    /** The total of a form's ratio is the ratio of its totals. */
    private Value withRatios(Aggregate aggregate, Selection line, long periods) {
        if (aggregate
                .gaps()
                .filter(gaps ->
                        !find(gaps, new Aggregation(rows, gaps, keys), line).isEmpty())
                .isPresent()) {
            return new Value.Missing(Message.of("figure.partly-empty"));
        }
        Aggregation aggregation = new Aggregation(rows, aggregate, keys);
        List<Cell> found = find(aggregate, aggregation, line);
        List<String> lines = found.stream()
                .map(cell -> keys.of(cell, GroupKeys.OWN_LINE))
                .distinct()
                .toList();
        Optional<String> ratio =
                summed(aggregate).filter(column -> lines.size() == 1 && formulas.calculates(lines.get(0), column));
        if (ratio.isEmpty()) {
            return aggregation.value(found, periods);
        }
        List<Aggregate.Condition> kept = aggregate.conditions().stream()
                .filter(condition -> !condition.readsOnly(keys.columns(GroupKeys.OWN_LINE)))
                .toList();
        Selection allLines = line.without(group -> keys.isOfLines(group) || group.equals(FigureTable.UNIT));
        long divisor = PeriodMeans.takesSums(formulas, lines.get(0), ratio.get()) ? 1 : periodsOfForms(line);
        return formulas.total(lines.get(0), ratio.get(), (name, column) -> {
                    Aggregate input = aggregate.totalOf(column, kept);
                    Aggregation plain = new Aggregation(rows, input, keys);
                    return plain.value(find(input, plain, allLines.with(GroupKeys.OWN_LINE, name)), divisor)
                            .number();
                })
                .map(Value::of)
                .orElse(Evaluator.UNDEFINED);
    }

    private List<Cell> find(Aggregate aggregate, Aggregation aggregation, Selection line) {
        List<String> groups = List.copyOf(line.keys().keySet());
        Optional<CellQuery.Input> input =
                aggregate.scan().isPresent() ? Optional.empty() : Optional.of(CellQuery.Input.of(aggregate));
        return indexes
                .computeIfAbsent(line.period(), any -> new HashMap<>())
                .computeIfAbsent(
                        new Index(input, groups),
                        any -> grouped(input.isPresent() ? aggregation.counted(line.period()) : line.period(), groups))
                .getOrDefault(List.copyOf(line.keys().values()), List.of())
                .stream()
                .filter(cell -> passes(cell, line.filters())
                        && aggregate.conditions().stream().allMatch(each -> each.holdsFor(cell)))
                .toList();
    }

    boolean passes(Cell cell, Map<String, Predicate<String>> filters) {
        return filters.entrySet().stream().allMatch(filter -> filter.getValue().test(key(cell, filter.getKey())));
    }

    Map<List<String>, List<Cell>> grouped(List<Cell> some, List<String> groups) {
        return groups.isEmpty()
                ? Map.of(List.of(), some)
                : some.stream()
                        .collect(Collectors.groupingBy(cell ->
                                groups.stream().map(group -> key(cell, group)).toList()));
    }
}
