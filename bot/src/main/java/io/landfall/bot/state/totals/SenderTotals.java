package io.landfall.bot.state.totals;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.schedule.DeliveryRules;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The current rows of a dataset by sender and period. Senders have the names of today. */
public final class SenderTotals {

    /** The period of rows without a date. */
    public static final LocalDate UNDATED = LocalDate.MIN;

    private final DeliveryRules periods;
    private final Summed summed;
    private final boolean byDates;
    private final FormFormulas formulas;
    private final Map<String, SenderTotals> otherColumns = new HashMap<>();
    private final Map<Key, Sum> cells = new HashMap<>();
    private final Map<Key, Arrival> arrivals = new HashMap<>();
    private final Map<String, Map<Key, Total>> byUnit = new ConcurrentHashMap<>();

    /** A sender, empty if it is unknown, and the first day of a period. */
    public record Key(String sender, LocalDate period) {}

    /**
     * Some rows.
     *
     * @param delivered whether a file was sent for the period; a few rows of another period's file are no delivery
     */
    public record Sum(long rows, boolean delivered) {}

    /**
     * The files of a delivery.
     *
     * @param first when the first one arrived
     * @param withRejects the ids of those that have rejected rows
     */
    public record Arrival(Instant first, List<String> withRejects) {
        private Arrival plus(Arrival other) {
            return new Arrival(
                    first.isBefore(other.first) ? first : other.first,
                    other.withRejects.isEmpty()
                            ? withRejects
                            : Stream.concat(withRejects.stream(), other.withRejects.stream())
                                    .toList());
        }
    }

    /** Takes the {@code displaced} versions too: January was delivered with January's file, also if February's has its rows now. */
    SenderTotals(TotalRules rules, DeliveryRules periods, Summed summed, boolean byDates, List<Version> displaced) {
        this.periods = periods;
        this.summed = summed;
        this.byDates = byDates;
        this.formulas = FormFormulas.of(rules.contract());
        summed.cells().stream()
                .collect(Collectors.groupingBy(Cell::file, Collectors.toMap(this::key, Cell::rows, Long::sum)))
                .forEach((file, rows) -> add(rules, file, rows));
        for (Version version : displaced) {
            version.facts()
                    .span()
                    .filter(any -> byDates)
                    .ifPresent(span -> arrivals.computeIfPresent(
                            new Key(
                                    rules.contract().senders().nameOf(version.sender()),
                                    periods.on(span.last().toLocalDate()).from()),
                            (key, known) ->
                                    known.plus(new Arrival(version.stored().sealedAt(), List.of()))));
        }
    }

    private void add(TotalRules rules, Cell.File file, Map<Key, Long> rows) {
        long largest = rows.entrySet().stream()
                .filter(cell -> !cell.getKey().period().equals(UNDATED))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
        rows.forEach((key, count) -> {
            boolean delivers = largest > 0 && rules.delivers(count, largest);
            cells.merge(
                    key,
                    new Sum(count, delivers),
                    (one, other) -> new Sum(one.rows() + other.rows(), one.delivered() || other.delivered()));
            if (delivers) {
                arrivals.merge(
                        key,
                        new Arrival(file.arrived(), file.hasRejects() ? List.of(file.fileId()) : List.of()),
                        Arrival::plus);
            }
        });
    }

    /** Without dates, a file belongs to the period whose deadline is the next one. */
    private Key key(Cell cell) {
        Optional<LocalDateTime> time = byDates
                ? cell.days().map(Span::first)
                : Optional.of(LocalDateTime.ofInstant(cell.file().arrived(), periods.zone())
                        .minusDays(periods.latency() - 1L)
                        .minusNanos(periods.by().toNanoOfDay() + 1));
        return new Key(
                cell.file().sender(),
                time.map(own -> periods.on(own.toLocalDate()).from()).orElse(UNDATED));
    }

    public Summed summed() {
        return summed;
    }

    /** Whether periods go by the dates of the rows; otherwise by the arrival of the files. */
    public boolean byDates() {
        return byDates;
    }

    public Map<Key, Sum> cells() {
        return Collections.unmodifiableMap(cells);
    }

    /** Of the cells that were delivered. */
    public Map<Key, Arrival> arrivals() {
        return Collections.unmodifiableMap(arrivals);
    }

    public Sum of(String sender, LocalDate period) {
        return cells.getOrDefault(new Key(sender, period), new Sum(0, false));
    }

    /** Takes the totals of another column of a form, before anyone reads these. */
    void addColumn(String column, SenderTotals totals) {
        otherColumns.put(column, totals);
    }

    public FormFormulas formulas() {
        return formulas;
    }

    /** The declared lines of a form, and then the new ones. */
    public List<String> formLines() {
        return Stream.concat(formulas.lines().stream(), summed.lines().stream())
                .distinct()
                .toList();
    }

    /** The same with the new lines that have figures in some columns. */
    public List<String> formLines(Collection<String> columns) {
        return Stream.concat(
                        formulas.lines().stream(),
                        columns.stream()
                                .filter(column ->
                                        formulas.rules().measure(column).summary() != Measure.Summary.NONE)
                                .flatMap(column -> otherColumns.getOrDefault(column, this).summed.lines().stream()))
                .distinct()
                .toList();
    }

    /** A cell of a form in a period, for a sender or all. A form without formulas has only the column of these totals. */
    public Optional<BigDecimal> line(String line, String column, Optional<String> sender, LocalDate period) {
        boolean takesSums = PeriodMeans.takesSums(formulas, line, column);
        return formulas.shown(line, column, (input, number) -> {
            SenderTotals totals = otherColumns.getOrDefault(number, this);
            return Optional.of(totals.total(input, sender, Optional.of(period)))
                    .filter(total -> total.rows() > 0)
                    .map(total -> takesSums ? total.undivided() : total)
                    .flatMap(totals.summed::figure);
        });
    }

    /** The total of a unit for a sender or all, in a period or all. */
    public Total total(String unit, Optional<String> sender, Optional<LocalDate> period) {
        Total own = sum(unit, sender, period);
        return sender.isPresent() && formulas.rules().hasMeansOverPeriods()
                ? own.overPeriodsOf(sum(unit, Optional.empty(), period))
                : own;
    }

    /** Whether these totals can be given for some days. They are kept by the periods in which files are due, and can't be cut. */
    public boolean canGive(Span days) {
        return byDates
                && summed.cells().stream()
                        .flatMap(cell -> cell.days().stream())
                        .noneMatch(own -> days.overlaps(own) && !days.covers(own));
    }

    /** The total of a unit for a sender or all in some days; empty if they have no rows, or if it can't be given. */
    public Optional<Total> within(String unit, Optional<String> sender, Span days) {
        List<Cell> all = summed.in(unit).stream()
                .filter(cell -> cell.days().filter(days::covers).isPresent())
                .toList();
        return all.stream()
                .filter(cell -> sender.map(cell.file().sender()::equals).orElse(true))
                .map(Cell::total)
                .reduce(Total::plus)
                .map(own -> sender.isPresent() && formulas.rules().hasMeansOverPeriods()
                        ? own.overPeriodsOf(Cell.total(all))
                        : own)
                .filter(any -> canGive(days));
    }

    private Total sum(String unit, Optional<String> sender, Optional<LocalDate> period) {
        Map<Key, Total> totals = byUnit.computeIfAbsent(
                unit, any -> summed.in(unit).stream().collect(Collectors.toMap(this::key, Cell::total, Total::plus)));
        if (sender.isPresent() && period.isPresent()) {
            return totals.getOrDefault(new Key(sender.get(), period.get()), Total.NONE);
        }
        return totals.entrySet().stream()
                .filter(cell -> sender.map(cell.getKey().sender()::equals).orElse(true)
                        && period.map(cell.getKey().period()::equals).orElse(true))
                .map(Map.Entry::getValue)
                .reduce(Total.NONE, Total::plus);
    }
}
