package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.totals.query.CountedTimes;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The one query that figures need of a dataset. It reduces the rows to {@link Cell}s. */
final class CellQuery {
    /** A cell takes about 1 kB while it is read, and all may take half of the heap. */
    static final int MAX_CELLS = (int) Math.max(200_000, Runtime.getRuntime().maxMemory() / 2_000);

    /** Doubles are added as decimals, so that their order makes no difference. These have no room for larger numbers. */
    static final BigDecimal MAX_SUMMAND = new BigDecimal("1e20");

    private static final String NO_TIME = "CAST(NULL AS TIMESTAMP)";

    private final DatasetRows rows;

    /** The SQL of each key. */
    private final Map<RowTerm, String> keys = new LinkedHashMap<>();

    private final List<Input> inputs;

    /** What the database calculates for an aggregate. Aggregates that differ only in their conditions share it. */
    record Input(Aggregate.Kind kind, RowTerm term, Measure measure) {
        static Input of(Aggregate aggregate) {
            return new Input(aggregate.kind(), aggregate.term(), aggregate.measure());
        }

        Optional<RowTerm> weight(DatasetContract contract) {
            return measure.weight()
                    .filter(any -> kind == Aggregate.Kind.AVERAGE)
                    .map(column -> RowTerm.of(contract, column));
        }
    }

    /** Takes the further columns to group by. */
    CellQuery(DatasetRows rows, List<Aggregate> aggregates, List<String> columns, Optional<CellFilter> filter) {
        this.rows = rows;

        for (String column : columns) {
            RowTerm term = RowTerm.text(column);
            keys.put(term, filter.map(own -> own.key(term, rows)).orElse(term.sql(rows)));
        }
        for (Aggregate aggregate : aggregates) { // units and conditions need the values of all rows
            Stream.concat(
                            aggregate.measure().per().stream().map(RowTerm::text),
                            aggregate.conditions().stream().flatMap(condition -> condition.terms().values().stream()))
                    .forEach(term -> keys.put(term, measured(term)));
        }
        this.inputs = aggregates.stream().map(Input::of).distinct().toList();
    }

    /** Whether the order of the file says which row is first. The times of a run may repeat, or pass midnight. */
    static boolean goesByRows(DatasetRows rows) {
        return rows.time().isEmpty() || Recording.of(rows.rules().contract()).isPresent();
    }

    /**
     * Runs it; empty if there are too many cells.
     *
     * @param period a unit of {@code date_trunc}, if cells must not be longer
     */
    Optional<List<Cell>> read(Days days, Optional<String> period) {
        return read("_file", rows.within(days), period, MAX_CELLS);
    }

    private Optional<List<Cell>> read(String file, String chosen, Optional<String> length, int maxCells) {
        // Forms and snapshots have few times. With a cell for each, TotalRules chooses among them.
        String period = hasFewTimes() ? time() : truncated(length);
        PartQuery query = new PartQuery(
                Stream.concat(
                                Stream.of(file, "CAST(" + period + " AS DATE)", hasFewTimes() ? period : year()),
                                keys.values().stream())
                        .toList(),
                inputs.stream().map(this::terms).toList());
        List<List<String>> found = rows.select(query.sql(chosen) + " LIMIT " + (maxCells + 1));
        return found.size() > maxCells
                ? Optional.empty()
                : Optional.of(found.stream()
                        .map(query::read)
                        .flatMap(group -> cell(group).stream())
                        .toList());
    }

    /**
     * As {@link #read}, with fewer cells: one file stands for all that the figures do not distinguish.
     *
     * @param senderKey equal for the senders that no group or filter distinguishes
     */
    Optional<List<Cell>> readMerged(Days days, Optional<String> period, UnaryOperator<String> senderKey) {
        return mergedBy(
                dependsOnSenders() ? UnaryOperator.identity() : senderKey, any -> true, days, period, MAX_CELLS);
    }

    /** The same for some senders. Several leave room in the heap for the totals of the others. */
    Optional<List<Cell>> readSenders(Set<String> senders, Days days, Optional<String> period) {
        return mergedBy(
                UnaryOperator.identity(),
                senders::contains,
                days,
                period,
                senders.size() > 1 ? MAX_CELLS / 2 : MAX_CELLS);
    }

    /** Whether each sender has first or last values of its own, and so needs its own cells. */
    boolean dependsOnSenders() {
        return hasFewTimes() || inputs.stream().map(Input::measure).anyMatch(rows.rules()::takesOneTime);
    }

    private Optional<List<Cell>> mergedBy(
            UnaryOperator<String> senderKey,
            Predicate<String> isRead,
            Days days,
            Optional<String> period,
            int maxCells) {
        TotalRules rules = rows.rules();
        Map<String, List<String>> alike = new HashMap<>();
        rows.files().forEach((id, file) -> {
            if (isRead.test(file.sender()) && (rows.time().isPresent() || days.contains(Periods.day(file, rules)))) {
                alike.computeIfAbsent(senderKey.apply(file.sender()), any -> new ArrayList<>())
                        .add("'" + id + "'");
            }
        });
        String file = alike.values().stream()
                .map(ids -> " WHEN _file IN (" + String.join(", ", ids) + ") THEN " + ids.get(0))
                .collect(Collectors.joining("", "CASE", " END"));
        String counts = new CountedTimes("1", time(), file + ", " + truncated(period))
                .counts(rules.isSnapshots() ? Measure.Summary.LAST : Measure.Summary.SUM);
        String chosen = "(SELECT *, %s AS _merged, %s AS _counts FROM %s AND %s IS NOT NULL) AS merged WHERE _counts"
                .formatted(file, counts, rows.within(days), file);
        return alike.isEmpty() ? Optional.of(List.of()) : read("_merged", chosen, period, maxCells);
    }

    /** A year to date needs the last value of each year, also where a cell would span several. */
    private String year() {
        return inputs.stream().anyMatch(input -> input.measure().isYearToDate()) ? truncated(Optional.of("year")) : "0";
    }

    private String time() {
        return rows.time().orElse(NO_TIME);
    }

    private String truncated(Optional<String> length) {
        return length.map(unit -> "date_trunc('" + unit + "', " + time() + ")").orElse(NO_TIME);
    }

    /** The SQL of a term, in which a channel's placeholder is an empty cell. */
    private String measured(RowTerm term) {
        DatasetContract contract = rows.rules().contract();
        Placeholders placeholders = Placeholders.of(contract);
        List<String> channels = Recording.of(contract).stream()
                .flatMap(run -> run.channels().stream().map(Column::name))
                .filter(name ->
                        term.type() != RowTerm.Type.TEXT && term.columns().contains(name))
                .toList();
        String pattern = term.pattern();
        for (String channel : channels) {
            String cell = "{" + channel + "}";
            String isMissing = placeholders.sql(channel, rows.floating(channel), rows.doubleType());
            pattern = pattern.replace(cell, "(CASE WHEN NOT " + isMissing + " THEN " + cell + " END)");
        }
        return new RowTerm(pattern, term.type(), term.isExact()).sql(rows);
    }

    private boolean hasFewTimes() {
        return rows.rules().form().isPresent() || rows.rules().isSnapshots();
    }

    private PartQuery.Input terms(Input input) {
        String value = measured(input.term());
        String time = input.kind() != Aggregate.Kind.SUM && goesByRows(rows) ? "_row" : rows.micros(time());
        String weight =
                input.weight(rows.rules().contract()).map(this::measured).orElse("1");
        String summand = input.term().isExact()
                ? value
                : "CASE WHEN abs(%1$s) < %2$s THEN CAST(%1$s AS DECIMAL(38, 12)) END".formatted(value, MAX_SUMMAND);
        Measure.Summary ofSum = !hasFewTimes() && rows.rules().takesOneTime(input.measure())
                ? input.measure().summary()
                : Measure.Summary.SUM;
        return switch (input.kind()) {
            case SUM -> new PartQuery.Input(ofSum, value, time, value, summand, "", value);
            case AVERAGE -> new PartQuery.Input(Measure.Summary.MEAN, value, "", value, value, weight, "");
            case COUNT -> new PartQuery.Input(Measure.Summary.NONE, value, "", value, "", "", "");
            case MIN, MAX, ONLY -> new PartQuery.Input(Measure.Summary.NONE, value, "", value, "", "", value);
            case FIRST -> new PartQuery.Input(Measure.Summary.FIRST, value, time, value, "", "", value);
            case LAST -> new PartQuery.Input(Measure.Summary.LAST, value, time, value, "", "", value);
        };
    }

    /** Empty if its file is not among those of the rows. */
    private Optional<Cell> cell(PartQuery.Group group) {
        List<String> found = group.keys();
        Map<RowTerm, String> values = new HashMap<>();
        Iterator<String> returned = found.listIterator(3);
        keys.keySet().forEach(term -> values.put(term, returned.next()));
        Map<Input, PartQuery.Part> parts = new HashMap<>();
        IntStream.range(0, inputs.size())
                .forEach(i -> parts.put(inputs.get(i), group.parts().get(i)));
        parts.values().removeIf(part -> part.sum().rows() == 0);
        Optional<LocalDate> day =
                Optional.of(found.get(1)).filter(text -> !text.isEmpty()).map(LocalDate::parse);
        return Optional.ofNullable(rows.files().get(found.get(0)))
                .map(file -> new Cell(file, day, Map.copyOf(values), Map.copyOf(parts)));
    }
}
