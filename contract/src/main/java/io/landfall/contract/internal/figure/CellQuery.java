package io.landfall.contract.internal.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.CountedTimes;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The one query that figures need of a dataset, in SQL that both Spark and PostgreSQL read. It reduces the rows to {@link Cell}s. */
final class CellQuery {
    static final int MAX_CELLS = 200_000;

    /** Doubles are added as decimals, so that their order makes no difference. These have no room for larger numbers. */
    static final BigDecimal MAX_SUMMAND = new BigDecimal("1e20");

    private final DatasetRows rows;
    private final List<RowTerm> keys;
    private final List<Input> inputs;

    /** The terms that it selects, each once. */
    private final List<String> selected = new ArrayList<>();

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
    CellQuery(DatasetRows rows, List<Aggregate> aggregates, List<String> columns) {
        Set<RowTerm> terms =
                new LinkedHashSet<>(columns.stream().map(RowTerm::text).toList());
        for (Aggregate aggregate : aggregates) {
            aggregate.measure().per().stream().map(RowTerm::text).forEach(terms::add);
            aggregate
                    .conditions()
                    .forEach(condition -> terms.addAll(condition.terms().values()));
        }
        this.rows = rows;
        this.keys = List.copyOf(terms);
        this.inputs = aggregates.stream().map(Input::of).distinct().toList();
    }

    /** Whether the order of the file says which row is first. The times of a run may repeat, or pass midnight. */
    static boolean goesByRows(DatasetRows rows) {
        return rows.time().isEmpty() || Recording.of(rows.rules().contract()).isPresent();
    }

    /**
     * Runs it; empty if there are too many cells.
     *
     * @param period {@code day} or {@code month}, if cells must not be longer
     */
    Optional<List<Cell>> read(Days days, Optional<String> period) {
        String grouped = "_file, period"
                + IntStream.range(0, keys.size()).mapToObj(i -> ", key" + i).collect(Collectors.joining());
        List<List<Integer>> places = IntStream.range(0, inputs.size())
                .mapToObj(i -> aggregates(i).stream().map(this::select).toList())
                .toList();
        String sql = "SELECT %s FROM (SELECT *%s FROM (%s) AS chosen) AS marked GROUP BY %s LIMIT %s"
                .formatted(
                        grouped.replace("period", "CAST(period AS DATE)")
                                + selected.stream().map(", "::concat).collect(Collectors.joining()),
                        marks(grouped),
                        chosen(days, period),
                        grouped,
                        MAX_CELLS + 1);
        List<List<String>> found = rows.select(sql);
        return found.size() > MAX_CELLS
                ? Optional.empty()
                : Optional.of(found.stream()
                        .flatMap(row ->
                                Stream.ofNullable(rows.files().get(row.get(0))).map(file -> cell(file, row, places)))
                        .toList());
    }

    private int select(String term) {
        if (!selected.contains(term)) {
            selected.add(term);
        }
        return 2 + keys.size() + selected.indexOf(term);
    }

    private String chosen(Days days, Optional<String> length) {
        String none = "CAST(NULL AS TIMESTAMP)";
        String time = rows.time().orElse(none);
        // Forms and snapshots have few times. With a cell for each, TotalRules chooses among them.
        String period = hasFewTimes()
                ? time
                : length.map(unit -> "date_trunc('" + unit + "', " + time + ")").orElse(none);
        StringBuilder sql =
                new StringBuilder("SELECT _file, _row, " + period + " AS period, " + rows.micros(time) + " AS t");
        for (int i = 0; i < keys.size(); i++) {
            sql.append(", " + measured(keys.get(i)) + " AS key" + i);
        }
        for (int i = 0; i < inputs.size(); i++) {
            String weight = inputs.get(i)
                    .weight(rows.rules().contract())
                    .map(this::measured)
                    .orElse("1");
            sql.append(", " + measured(inputs.get(i).term()) + " AS value" + i + ", " + weight + " AS weight" + i);
        }
        sql.append(" FROM " + rows.table() + " WHERE true");
        if (rows.time().isPresent() && !days.first().equals(LocalDate.MIN)) {
            sql.append(" AND CAST(" + time + " AS DATE) >= DATE '" + days.first() + "'");
        }
        if (rows.time().isPresent() && !days.last().equals(LocalDate.MAX)) {
            sql.append(" AND CAST(" + time + " AS DATE) <= DATE '" + days.last() + "'");
        }
        return sql.toString();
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

    /** For each aggregate, the value of a row if it counts in its cell. */
    private String marks(String grouped) {
        StringBuilder sql = new StringBuilder();
        for (int i = 0; i < inputs.size(); i++) {
            Measure.Summary summary = switch (inputs.get(i).kind()) {
                case FIRST -> Measure.Summary.FIRST;
                case LAST -> Measure.Summary.LAST;
                case SUM ->
                    hasFewTimes()
                            ? Measure.Summary.SUM
                            : inputs.get(i).measure().summary();
                case AVERAGE, MIN, MAX, COUNT, ONLY -> Measure.Summary.NONE;
            };
            String counts = new CountedTimes("value" + i, order(i), grouped).counts(summary);
            sql.append(", CASE WHEN " + counts + " THEN value" + i + " END AS counted" + i);
        }
        return sql.toString();
    }

    private String order(int index) {
        return inputs.get(index).kind() != Aggregate.Kind.SUM && goesByRows(rows) ? "_row" : "t";
    }

    /** The members of a {@link Cell.Part}: time, count, sum, weight, lowest and highest. */
    private List<String> aggregates(int index) {
        String value = "counted" + index;
        String filled = "(CASE WHEN " + value + " IS NOT NULL THEN ";
        String time = "max" + filled + order(index) + " END)";
        String count = "count(" + value + ")";
        String min = "min(" + value + ")";
        String max = "max(" + value + ")";
        String summand = inputs.get(index).term().isExact()
                ? value
                : "CASE WHEN abs(%1$s) < %2$s THEN CAST(%1$s AS DECIMAL(38, 12)) END".formatted(value, MAX_SUMMAND);
        return switch (inputs.get(index).kind()) {
            case SUM -> List.of(time, count, "sum(" + summand + ")", "0", min, max);
            case AVERAGE ->
                List.of(
                        "0",
                        count,
                        "sum(" + value + " * weight" + index + ")",
                        "sum" + filled + "weight" + index + " END)",
                        "0",
                        "0");
            case COUNT -> List.of("0", count, "0", "0", "0", "0");
            case MIN, MAX, ONLY -> List.of("0", count, "0", "0", min, max);
            case FIRST, LAST -> List.of(time, count, "0", "0", min, max);
        };
    }

    private Cell cell(DatasetRows.File file, List<String> row, List<List<Integer>> places) {
        Map<RowTerm, String> values = new HashMap<>();
        IntStream.range(0, keys.size()).forEach(i -> values.put(keys.get(i), row.get(2 + i)));
        Map<Input, Cell.Part> parts = new HashMap<>();
        for (int i = 0; i < inputs.size(); i++) {
            List<String> own = places.get(i).stream().map(row::get).toList();
            long time = own.get(0).isEmpty() ? Long.MIN_VALUE : Long.parseLong(own.get(0));
            Total.Part sum = new Total.Part(time, Long.parseLong(own.get(1)), decimal(own.get(2)), decimal(own.get(3)));
            if (sum.rows() > 0) {
                parts.put(inputs.get(i), new Cell.Part(sum, List.of(own.get(4), own.get(5))));
            }
        }
        return new Cell(
                file,
                Optional.of(row.get(1)).filter(day -> !day.isEmpty()).map(LocalDate::parse),
                Map.copyOf(values),
                Map.copyOf(parts));
    }

    private static BigDecimal decimal(String returned) {
        return returned.isEmpty() ? BigDecimal.ZERO : new BigDecimal(returned);
    }
}
