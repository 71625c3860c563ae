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
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.TimeColumn;
import java.math.BigDecimal;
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
    private static final int MAX_CATEGORIES = 5_000;

    private final ReportSource source;
    private final Dataset<Row> rows;
    private final List<Column> columns;
    private final Map<String, String> senders = new HashMap<>();
    private final org.apache.spark.sql.Column day;
    private final Optional<LocalDate> from;
    private final Optional<LocalDate> to;
    private @Nullable List<Cell> cells;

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

    /** The columns that add up. Without any, {@link Sums} have one total: the number of rows. */
    List<Column> columns() {
        return columns;
    }

    int measures() {
        return Math.max(1, columns.size());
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
        return from.isEmpty() && to.isEmpty() ? cells() : cellsOf(rows);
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
                        Sums.of(row, 2, measures())))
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
                .map(row -> new Group(
                        row.getString(0), Sums.of(row, 1, measures()), Sums.of(row, 2 + measures(), measures())))
                .toList();
    }

    /** File, day, description and value of the rows in which the first of the {@link #columns} is farthest from zero. */
    List<Row> largest(List<Column> describing, int limit) {
        org.apache.spark.sql.Column value = exact(columns.get(0));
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
    Row ranges(List<Column> numbers) {
        return since(from)
                .select(numbers.stream()
                        .map(this::exact)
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
        return (columns.isEmpty()
                        ? Stream.of(lit(BigDecimal.ONE))
                        : columns.stream().map(this::exact))
                .map(value -> sum(when(condition, value)));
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
