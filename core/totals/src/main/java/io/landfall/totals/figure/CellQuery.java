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
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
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

    private static final LocalDate NO_DAY = LocalDate.of(1, 1, 1);

    private final DatasetRows rows;
    private final Days days;
    private final Optional<String> length;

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

    /**
     * Takes the further columns to group by.
     *
     * @param length a unit of {@code date_trunc}, if cells must not be longer
     */
    CellQuery(
            DatasetRows rows,
            List<Aggregate> aggregates,
            List<String> columns,
            Optional<CellFilter> filter,
            Days days,
            Optional<String> length) {
        this.rows = rows;
        this.days = days;
        this.length = length;

        for (String column : columns) {
            RowTerm term = RowTerm.text(column);
            keys.put(term, filter.map(own -> own.key(term, rows)).orElse(term.sql(rows)));
        }
        for (Aggregate aggregate : aggregates) { // units and conditions need the values of all rows
            Stream.concat(
                            aggregate.measure().per().stream().map(RowTerm::text),
                            aggregate.conditions().stream().flatMap(condition -> condition.terms().values().stream()))
                    .forEach(term -> keys.put(term, measured(term)));
            aggregate.scan().stream().flatMap(Scan::keys).forEach(term -> keys.put(term, measured(term)));
        }
        this.inputs = aggregates.stream()
                .filter(each -> each.scan().isEmpty())
                .map(Input::of)
                .distinct()
                .toList();
    }

    /** Whether the order of the file says which row is first. The times of a run may repeat, or pass midnight. */
    static boolean goesByRows(DatasetRows rows) {
        return rows.time().isEmpty() || Recording.of(rows.rules().contract()).isPresent();
    }

    /** Runs it; empty if there are too many cells. */
    Optional<List<Cell>> read() {
        return read("_file", rows.within(days), MAX_CELLS);
    }

    private Optional<List<Cell>> read(String file, String chosen, int maxCells) {
        String period = periodOfCell();
        PartQuery query = new PartQuery(
                Stream.concat(
                                Stream.of(file, "CAST(" + period + " AS DATE)", hasFewTimes() ? period : year()),
                                keys.values().stream())
                        .toList(),
                inputs.stream()
                        .map(input -> terms(input, measured(input.term())))
                        .toList());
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
    Optional<List<Cell>> readMerged(UnaryOperator<String> senderKey) {
        return mergedBy(dependsOnSenders() ? UnaryOperator.identity() : senderKey, any -> true, MAX_CELLS);
    }

    /** The same for some senders. Several leave room in the heap for the totals of the others. */
    Optional<List<Cell>> readSenders(Set<String> senders) {
        return mergedBy(UnaryOperator.identity(), senders::contains, senders.size() > 1 ? MAX_CELLS / 2 : MAX_CELLS);
    }

    /** Whether each sender has first or last values of its own, and so needs its own cells. */
    boolean dependsOnSenders() {
        return hasFewTimes() || inputs.stream().map(Input::measure).anyMatch(rows.rules()::takesOneTime);
    }

    private Optional<List<Cell>> mergedBy(UnaryOperator<String> senderKey, Predicate<String> isRead, int maxCells) {
        TotalRules rules = rows.rules();
        Map<String, List<String>> alike = new HashMap<>();
        rows.files().forEach((id, file) -> {
            if (isRead.test(file.sender()) && (rows.time().isPresent() || Periods.isWithin(file, rules, days))) {
                alike.computeIfAbsent(senderKey.apply(file.sender()), any -> new ArrayList<>())
                        .add("'" + id + "'");
            }
        });
        String file = alike.values().stream()
                .map(ids -> " WHEN _file IN (" + String.join(", ", ids) + ") THEN " + ids.get(0))
                .collect(Collectors.joining("", "CASE", " END"));
        String counts = new CountedTimes("1", time(), file + ", " + truncated(length))
                .counts(rules.isSnapshots() ? Measure.Summary.LAST : Measure.Summary.SUM);
        String chosen = "(SELECT *, %s AS _merged, %s AS _counts FROM %s AND %s IS NOT NULL) AS merged WHERE _counts"
                .formatted(file, counts, rows.within(days), file);
        return alike.isEmpty() ? Optional.of(List.of()) : read("_merged", chosen, maxCells);
    }

    /** A year to date needs the last value of each year, also where a cell would span several. */
    private String year() {
        return inputs.stream().anyMatch(input -> input.measure().isYearToDate()) ? truncated(Optional.of("year")) : "0";
    }

    private String time() {
        return rows.time().orElse(NO_TIME);
    }

    private String truncated(Optional<String> period) {
        return period.map(unit -> "date_trunc('" + unit + "', " + time() + ")").orElse(NO_TIME);
    }

    /** The SQL of a term, in which a channel's placeholder is an empty cell. */
    private String measured(RowTerm term) {
        return term.sql(rows, column -> measured(term, column));
    }

    /** The same for one of its columns. */
    String measured(RowTerm term, String column) {
        String cell = term.cell(column, rows);
        if (term.type() == RowTerm.Type.TEXT || !isChannel(column)) {
            return cell;
        }
        String isMissing =
                Placeholders.of(rows.rules().contract()).sql(column, rows.floating(column), rows.doubleType());
        return "(CASE WHEN NOT " + isMissing + " THEN " + cell + " END)";
    }

    boolean isChannel(String column) {
        return Recording.of(rows.rules().contract()).stream()
                .flatMap(run -> run.channels().stream().map(Column::name))
                .anyMatch(column::equals);
    }

    /** The terms that say in which cell of its file a row is, apart from tests of numbers. None is NULL. */
    List<String> identity() {
        return Stream.concat(
                        Stream.of("coalesce(CAST(%s AS DATE), DATE '%s')".formatted(periodOfCell(), NO_DAY)),
                        texts().map(term -> "coalesce(" + keys.get(term) + ", '')"))
                .toList();
    }

    /** The values of those terms in a cell. */
    List<String> literals(Cell cell) {
        return Stream.concat(
                        Stream.of("DATE '" + cell.day().orElse(NO_DAY) + "'"),
                        texts().map(term -> rows.literal(
                                HexFormat.of().formatHex(cell.key(term).getBytes(StandardCharsets.UTF_8)))))
                .toList();
    }

    private Stream<RowTerm> texts() {
        return keys.keySet().stream().filter(term -> term.type() == RowTerm.Type.TEXT);
    }

    /** The condition for the rows that it reads. */
    String amongDays() {
        return rows.among(days);
    }

    /** Forms and snapshots have few times. With a cell for each, TotalRules chooses among them. */
    private String periodOfCell() {
        return hasFewTimes() ? time() : truncated(length);
    }

    private boolean hasFewTimes() {
        return rows.rules().form().isPresent() || rows.rules().isSnapshots();
    }

    /** Takes the SQL of its value. */
    PartQuery.Input terms(Input input, String value) {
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
            case MEDIAN, PERCENTILE, STDEV, RMS, DURATION, INTEGRAL ->
                throw new IllegalArgumentException(input.kind() + " needs a scan");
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
