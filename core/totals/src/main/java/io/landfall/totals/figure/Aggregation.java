package io.landfall.totals.figure;

import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the cells of one aggregate, as the {@link TotalRules} say. */
final class Aggregation {
    /** The digits of a double on which both databases agree, and those of a sum of doubles in any order. */
    private static final MathContext DOUBLE = new MathContext(15);

    private static final MathContext MEAN_OF_DOUBLES = new MathContext(12);

    private final TotalRules rules;
    private final CellQuery.Input input;
    private final Function<Cell, String> units;
    private final boolean goesByRows;

    Aggregation(DatasetRows rows, Aggregate aggregate, GroupKeys keys) {
        this.rules = rows.rules();
        this.input = CellQuery.Input.of(aggregate);
        this.units = cell -> keys.unit(cell, input.measure().per());
        this.goesByRows = CellQuery.goesByRows(rows);
    }

    String unit(Cell cell) {
        return units.apply(cell);
    }

    /** Among all cells of a period, those with values that count. Conditions come later: an item that a last balance lacks has none. */
    List<Cell> counted(List<Cell> period) {
        List<Cell> filled =
                period.stream().filter(cell -> cell.parts().containsKey(input)).toList();
        if (input.kind() != Aggregate.Kind.SUM) {
            return filled;
        }
        List<Cell> counted = new ArrayList<>();
        filled.stream().collect(Collectors.groupingBy(units)).forEach((unit, cells) -> {
            boolean takesOne = rules.takesFirst(input.measure(), unit) || rules.takesLast(input.measure(), unit);
            counted.addAll(
                    takesOne
                            ? atCountedTimes(
                                    cells.stream()
                                            .filter(cell -> time(cell) != Long.MIN_VALUE)
                                            .toList(),
                                    cell -> rules.total(
                                            input.measure(),
                                            unit,
                                            cell.file().sender(),
                                            part(cell).sum()))
                            : cells);
        });
        return Collections.unmodifiableList(counted);
    }

    /** Of snapshots, only each sender's last one. */
    static List<Cell> current(List<Cell> period, TotalRules rules) {
        return !rules.isSnapshots()
                ? period
                : atCountedTimes(
                        period,
                        cell -> rules.total(
                                Measure.ROWS,
                                cell.file().sender(),
                                new Total.Part(
                                        cell.day().orElse(LocalDate.MIN).toEpochDay(),
                                        1,
                                        BigDecimal.ONE,
                                        BigDecimal.ONE)));
    }

    /** The cells whose totals are a part of the total of all. */
    private static List<Cell> atCountedTimes(List<Cell> cells, Function<Cell, Total> total) {
        Total all = cells.stream().map(total).reduce(Total.NONE, Total::plus);
        return cells.stream()
                .filter(cell -> !total.apply(cell).within(all).parts().isEmpty())
                .toList();
    }

    /** The rules of the lines that some cells are in; none unless it is a sum. */
    Stream<Measure.Summary> rules(List<Cell> cells) {
        return cells.stream()
                .filter(any -> input.kind() == Aggregate.Kind.SUM)
                .map(units)
                .distinct()
                .map(line -> rules.overTime(input.measure(), line));
    }

    /**
     * The value of some of the {@link #counted} cells.
     *
     * @param periods what a mean over periods is divided by
     */
    Value value(List<Cell> cells, long periods) {
        if (cells.isEmpty() && input.kind() != Aggregate.Kind.COUNT && input.kind() != Aggregate.Kind.DURATION) {
            return Value.NONE;
        }
        List<String> found = cells.stream().map(units).distinct().sorted().toList();
        if (found.size() > 1) {
            return new Value.Missing(
                    rules.form().isPresent()
                            ? Message.of("figure.several-lines")
                            : Message.of("figure.several-units").with("units", Phrases.first(found, 5)));
        }
        BigDecimal count = sum(cells, part -> BigDecimal.valueOf(part.rows()));
        Value value = switch (input.kind()) {
            case COUNT -> Value.of(count);
            case SUM ->
                count.longValue() > 1 && neverAdds(found.get(0))
                        ? new Value.Missing(Message.of("figure.never-added"))
                        : sum(cells, rules.averages(input.measure(), found.get(0)) ? periods : 1);
            case AVERAGE -> mean(cells);
            case MIN -> Value.of(extremes(cells).map(BigDecimal::new).min(Comparator.naturalOrder()));
            case MAX -> Value.of(extremes(cells).map(BigDecimal::new).max(Comparator.naturalOrder()));
            case FIRST, LAST -> only(extremes(ends(cells)).map(this::read));
            case MEDIAN, PERCENTILE -> rounded(sum(cells, Total.Part::sum), DOUBLE);
            case STDEV, RMS, DURATION, INTEGRAL -> {
                Value total = sum(cells, 1);
                yield total.number()
                        .map(number -> rounded(number, MEAN_OF_DOUBLES))
                        .orElse(total);
            }
            case ONLY -> only(extremes(cells).map(input.term()::value));
        };
        return input.term().isExact()
                ? value
                : value.number().map(number -> rounded(number, DOUBLE)).orElse(value);
    }

    /** A column of a form that has no sum is a ratio. */
    private boolean neverAdds(String line) {
        return rules.neverAdds(line)
                || (rules.form().isPresent()
                        && Set.of(Measure.Summary.NONE, Measure.Summary.MEAN)
                                .contains(input.measure().summary()));
    }

    private Value sum(List<Cell> cells, long periods) {
        return extremes(cells).anyMatch(value -> new BigDecimal(value).abs().compareTo(CellQuery.MAX_SUMMAND) >= 0)
                ? new Value.Missing(Message.of("figure.too-large"))
                : Value.of(PeriodMeans.of(sum(cells, Total.Part::sum), periods));
    }

    private BigDecimal sum(List<Cell> cells, Function<Total.Part, BigDecimal> member) {
        return cells.stream().map(cell -> part(cell).sum()).map(member).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private Value mean(List<Cell> cells) {
        BigDecimal weight = sum(cells, Total.Part::weight);
        boolean isExact = input.term().isExact()
                && input.weight(rules.contract()).map(RowTerm::isExact).orElse(true);
        return weight.signum() == 0
                ? Value.NONE
                : rounded(
                        sum(cells, Total.Part::sum).divide(weight, Evaluator.DIGITS),
                        isExact ? Evaluator.DIGITS : MEAN_OF_DOUBLES);
    }

    private static Value rounded(BigDecimal number, MathContext digits) {
        BigDecimal rounded = number.round(digits).stripTrailingZeros();
        return Value.of(rounded.setScale(Math.max(0, rounded.scale())));
    }

    /** The rows of different files have no order, so each has an end of its own. */
    List<Cell> ends(List<Cell> cells) {
        Measure end = new Measure("", Measure.Summary.valueOf(input.kind().name()), Optional.empty(), List.of(), false);
        return atCountedTimes(
                cells,
                cell -> rules.total(
                        end, goesByRows ? cell.file().key() : "", part(cell).sum()));
    }

    private Value read(String returned) {
        return input.term()
                .column()
                .map(name -> rules.contract().columns().get(rules.contract().indexOf(name)))
                .filter(StoredTimes::isTime)
                .map(column -> StoredTimes.read(column, returned))
                .orElseGet(() -> input.term().value(returned));
    }

    static Value only(Stream<Value> values) {
        List<Value> different = values.distinct().toList();
        return different.size() > 1
                ? new Value.Missing(Message.of("figure.several-values"))
                : different.stream().findFirst().orElse(Value.NONE);
    }

    private Stream<String> extremes(List<Cell> cells) {
        return cells.stream().flatMap(cell -> part(cell).extremes().stream());
    }

    private long time(Cell cell) {
        return part(cell).sum().asOf();
    }

    private PartQuery.Part part(Cell cell) {
        return Objects.requireNonNull(cell.parts().get(input));
    }
}
