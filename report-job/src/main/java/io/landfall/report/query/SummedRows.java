package io.landfall.report.query;

import static org.apache.spark.sql.functions.abs;
import static org.apache.spark.sql.functions.avg;
import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.count_if;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.not;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFile;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitColumns;
import io.landfall.contract.total.UnitTotals;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.TimeColumn;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.jspecify.annotations.Nullable;

/** Adds up the rows of a report and of the period before it. One pass over them serves all totals by time, file and sender. */
final class SummedRows {
    /** Decimals that are shown of floating-point numbers. */
    static final int MAX_DIGITS = 6;

    private static final int MAX_CATEGORIES = 5_000;

    private final ReportSource source;
    private final Dataset<Row> rows;
    private final List<Column> columns;
    private final Map<String, String> senders = new HashMap<>();
    private final org.apache.spark.sql.Column day;
    private final Optional<LocalDate> from;
    private final Optional<LocalDate> to;
    private @Nullable List<Cell> cells;
    private @Nullable List<Cell> cellsOfAllDays;
    private @Nullable List<Measure> measures;

    /** A column of numbers; if its rows give their currency or unit, those of one unit. */
    record Measure(Column column, Optional<Message> unit, org.apache.spark.sql.Column includes) {}

    /** The rows of one file and day. The sender is empty if it is not known. */
    record Cell(String fileId, String sender, Optional<LocalDate> day, Sums sums) {}

    /** Rows that have the same name, in the report and in the period before. */
    record Group(String name, Sums now, Sums before) {}

    /** Takes the current rows of all days. */
    SummedRows(ReportSource source, Dataset<Row> rows) {
        this.source = source;
        this.rows = rows;
        this.columns = source.contract().overview().sums().stream()
                .flatMap(name -> stored(name).stream())
                .toList();
        this.day = source.column(ReportRows.TIME)
                .filter(time -> FormCheck.fits(FormFile.Kind.TIME, time.type()))
                .map(time -> new TimeColumn(time.name(), time.type()).day())
                .orElse(lit(null).cast("date"));
        this.from = source.extent().from().filter(any -> source.hasTime());
        this.to = source.extent().to().filter(any -> source.hasTime());
        source.sealed()
                .forEach(entry ->
                        senders.put(entry.file().fileId(), entry.sender().orElse("")));
    }

    /** A column of the contract, unless it is newer than the files. */
    Optional<Column> stored(String name) {
        int index = source.contract().indexOf(name);
        return index >= 0 && rows.schema().getFieldIndex(name).isDefined()
                ? Optional.of(source.contract().columns().get(index))
                : Optional.empty();
    }

    /** What is added up. Without any, {@link Sums} have one total: the number of rows. */
    List<Measure> measures() {
        if (measures == null) {
            measures = columns.stream().flatMap(this::byUnit).toList();
        }
        return measures;
    }

    /** How many totals {@link Sums} have. */
    int totals() {
        return Math.max(1, measures().size());
    }

    /** How many rows of a group belong to a total. */
    long rowsOf(Sums sums, int total) {
        return isSplit() ? sums.total(totals() + total).longValue() : sums.rows();
    }

    /** If so, the totals of {@link Sums} are followed by the number of rows of each. */
    private boolean isSplit() {
        return measures().size() > columns.size();
    }

    private int width() {
        return isSplit() ? 2 * totals() : totals();
    }

    Stream<Measure> byUnit(Column number) {
        UnitTotals units = units(number, firstRead());
        if (units.isMixed()) {
            org.apache.spark.sql.Column unit = unit(number).orElseThrow();
            return units.parts().stream()
                    .map(part -> new Measure(
                            number,
                            Optional.of(part.unit()),
                            unit.isin(part.spellings().toArray())));
        }
        return Stream.of(new Measure(
                number,
                units.parts().stream()
                        .filter(part -> !part.spellings().contains(""))
                        .map(UnitTotals.Part::unit)
                        .findFirst(),
                lit(true)));
    }

    /** The units of a column in the rows of the report. */
    UnitTotals countedUnits(Column number) {
        return units(number, from);
    }

    private UnitTotals units(Column number, Optional<LocalDate> first) {
        return unit(number)
                .map(unit -> UnitTotals.of(since(first)
                        .filter(exact(number).isNotNull())
                        .groupBy(unit)
                        .agg(sum(exact(number)))
                        .limit(UnitTotals.MAX_UNITS + 1)
                        .collectAsList()
                        .stream()
                        .map(row -> Map.entry(
                                row.getString(0),
                                type(number) instanceof DecimalType
                                        ? row.getDecimal(1)
                                        : row.getDecimal(1)
                                                .setScale(MAX_DIGITS, RoundingMode.HALF_UP)
                                                .stripTrailingZeros()))
                        .toList()))
                .orElse(UnitTotals.NONE);
    }

    private Optional<org.apache.spark.sql.Column> unit(Column number) {
        return stored(number.name())
                .flatMap(any -> UnitColumns.of(source.contract(), number.name()))
                .flatMap(unit -> stored(unit.name()))
                .map(unit -> coalesce(col(unit.name()).cast("string"), lit("")));
    }

    Optional<Column> category() {
        return source.contract().overview().category().flatMap(this::stored);
    }

    String sender(String fileId) {
        return senders.getOrDefault(fileId, "");
    }

    /** Where the period before begins: it has as many months as the report, or else as many days. */
    Optional<LocalDate> beginBefore() {
        return from.flatMap(first -> to.map(last -> {
            LocalDate end = last.plusDays(1);
            ChronoUnit unit =
                    first.getDayOfMonth() == 1 && end.getDayOfMonth() == 1 ? ChronoUnit.MONTHS : ChronoUnit.DAYS;
            return first.minus(unit.between(first, end), unit);
        }));
    }

    /** Whether a month is whole in the report, and the month before it was read whole. */
    boolean isComparable(YearMonth month) {
        return from.filter(month.atDay(1)::isBefore).isEmpty()
                && to.filter(month.atEndOfMonth()::isAfter).isEmpty()
                && firstRead().filter(month.minusMonths(1).atDay(1)::isBefore).isEmpty();
    }

    Optional<Coverage> coverage() {
        return Coverage.of(
                source, firstRead(), () -> cells().stream().map(Cell::fileId).toList());
    }

    private Optional<LocalDate> firstRead() {
        return beginBefore().or(() -> from);
    }

    boolean isBefore(Cell cell) {
        return cell.day().flatMap(own -> from.filter(own::isBefore)).isPresent();
    }

    /** Those of the report and of the period before. */
    List<Cell> cells() {
        if (cells == null) {
            cells = cellsOf(since(firstRead()));
        }
        return cells;
    }

    /** Those of the report. */
    List<Cell> counted() {
        return cells().stream().filter(cell -> !isBefore(cell)).toList();
    }

    List<Cell> cellsOfAllDays() {
        if (cellsOfAllDays == null) {
            cellsOfAllDays = from.isEmpty() && to.isEmpty() ? cells() : cellsOf(rows);
        }
        return cellsOfAllDays;
    }

    private List<Cell> cellsOf(Dataset<Row> some) {
        return some
                .groupBy(col(CuratedRows.FILE_ID), day)
                .agg(count(lit(1)), sums(lit(true)).toArray(org.apache.spark.sql.Column[]::new))
                .collectAsList()
                .stream()
                .map(row -> new Cell(
                        row.getString(0),
                        sender(row.getString(0)),
                        Optional.ofNullable(row.getLocalDate(1)),
                        Sums.of(row, 2, width())))
                .toList();
    }

    /** The categories with the largest totals; the name of rows without one is empty. */
    List<Group> categories() {
        if (category().isEmpty()) {
            return List.of();
        }
        org.apache.spark.sql.Column isCounted =
                from.map(first -> day.geq(lit(first))).orElse(lit(true));
        org.apache.spark.sql.Column isEarlier = not(isCounted);
        List<org.apache.spark.sql.Column> figures =
                new ArrayList<>(sums(isCounted).toList());
        figures.set(0, figures.get(0).as("_total"));
        figures.add(count_if(isEarlier));
        sums(isEarlier).forEach(figures::add);
        return since(firstRead())
                .groupBy(coalesce(col(category().get().name()).cast("string"), lit(""))
                        .as("_name"))
                .agg(count_if(isCounted), figures.toArray(org.apache.spark.sql.Column[]::new))
                .orderBy(abs(col("_total")).desc(), col("_name"))
                .limit(MAX_CATEGORIES)
                .collectAsList()
                .stream()
                .map(row -> new Group(row.getString(0), Sums.of(row, 1, width()), Sums.of(row, 2 + width(), width())))
                .toList();
    }

    /** File, day, description and value of the rows in which the first of the {@link #measures} is farthest from zero. */
    List<Row> largest(List<Column> describing, int limit) {
        org.apache.spark.sql.Column value = value(measures().get(0));
        return since(from)
                .filter(value.isNotNull())
                .select(
                        col(CuratedRows.FILE_ID),
                        day.as("_day"),
                        concat_ws(
                                        ", ",
                                        describing.stream()
                                                .map(column ->
                                                        col(column.name()).cast("string"))
                                                .toArray(org.apache.spark.sql.Column[]::new))
                                .as("_name"),
                        value.as("_total"))
                .orderBy(abs(col("_total")).desc(), col("_day"), col("_name"), col(CuratedRows.FILE_ID), col("_total"))
                .limit(limit)
                .collectAsList();
    }

    /** Lowest value, mean and highest value of each column, one after the other. */
    Row ranges(List<Measure> numbers) {
        return since(from)
                .select(numbers.stream()
                        .map(this::value)
                        .flatMap(value -> Stream.of(min(value), avg(value), max(value)))
                        .toArray(org.apache.spark.sql.Column[]::new))
                .first();
    }

    private Dataset<Row> since(Optional<LocalDate> first) {
        return rows.filter(first.map(begin -> day.geq(lit(begin)))
                .orElse(lit(true))
                .and(to.map(last -> day.leq(lit(last))).orElse(lit(true))));
    }

    private Stream<org.apache.spark.sql.Column> sums(org.apache.spark.sql.Column condition) {
        Stream<org.apache.spark.sql.Column> values = columns.isEmpty()
                ? Stream.of(lit(BigDecimal.ONE))
                : measures().stream().map(this::value);
        Stream<org.apache.spark.sql.Column> ones = isSplit()
                ? measures().stream().map(measure -> when(measure.includes(), lit(BigDecimal.ONE)))
                : Stream.empty();
        return Stream.concat(values, ones).map(value -> sum(when(condition, value)));
    }

    private org.apache.spark.sql.Column value(Measure measure) {
        return when(measure.includes(), exact(measure.column()));
    }

    /** Sums of decimals do not depend on the order of the rows, and those of integers don't overflow. */
    private org.apache.spark.sql.Column exact(Column column) {
        DataType type = type(column);
        return type instanceof DecimalType
                ? col(column.name())
                : col(column.name()).try_cast(type.equals(DataTypes.LongType) ? "decimal(19,0)" : "decimal(34,12)");
    }

    /** As it is stored, which is wider than declared if older files have more decimals. */
    DataType type(Column column) {
        return rows.schema().apply(column.name()).dataType();
    }
}
