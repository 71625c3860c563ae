package io.landfall.report.query.total;

import static org.apache.spark.sql.functions.abs;
import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.unix_micros;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFile;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.total.UnitTotals;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.ElapsedTime;
import io.landfall.report.curated.TimeColumn;
import io.landfall.report.query.source.Coverage;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.query.PartQuery;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataType;
import org.jspecify.annotations.Nullable;

/** Adds up the rows of a report and of the period before it. One pass over them serves all totals by time, file and sender. */
final class SummedRows {
    /** Decimals that are shown of floating-point numbers. */
    static final int MAX_DIGITS = 6;

    private static final int MAX_CATEGORIES = 5_000;

    private final ReportSource source;
    private final Dataset<Row> rows;
    private final ReportRows report;
    private final TotalRules rules;
    private final Map<String, String> senders = new HashMap<>();
    private final org.apache.spark.sql.Column day;
    private final org.apache.spark.sql.Column micros;
    private final Optional<LocalDate> from;
    private final Optional<LocalDate> to;
    private @Nullable List<Cell> cells;
    private @Nullable List<Cell> cellsOfAllDays;
    private @Nullable List<Figure> measures;

    /** The rows of one file and day. The sender is empty if it is not known. */
    record Cell(String fileId, String sender, Optional<LocalDate> day, Sums sums) {}

    /** Rows that have the same name, in the report and in the period before; and those of them that {@link SameSenders} compares. */
    record Group(String name, Sums now, Sums before, Sums sameNow, Sums sameBefore) {
        Group(String name, Sums now, Sums before) {
            this(name, now, before, now, before);
        }

        Group named(String other) {
            return new Group(other, now, before, sameNow, sameBefore);
        }

        Group minus(Group part) {
            return new Group(
                    name,
                    now.minus(part.now),
                    before.minus(part.before),
                    sameNow.minus(part.sameNow),
                    sameBefore.minus(part.sameBefore));
        }
    }

    SummedRows(ReportSource source, ReportRows report) {
        this.source = source;
        this.report = report;
        this.rules = source.rules();
        this.rows = report.ofAllDays();
        this.day = local(source.column(ReportRows.TIME)).cast("date");
        this.micros = unix_micros((rules.isSnapshots()
                        ? col(ReportRows.SNAPSHOT_DAY)
                        : local(rules.time().flatMap(this::stored)))
                .cast("timestamp"));
        this.from = source.extent().from().filter(any -> source.hasTime());
        this.to = source.extent().to().filter(any -> source.hasTime());
        source.sealed().forEach(file -> senders.put(file.id(), file.sender()));
    }

    private static org.apache.spark.sql.Column local(Optional<Column> column) {
        return column.filter(time -> FormCheck.fits(FormFile.Kind.TIME, time.type()))
                .map(time -> new TimeColumn(time.name(), time.type()).local())
                .or(() -> column.flatMap(ElapsedTime::of)
                        .filter(TimeBase.Elapsed::since1970)
                        .map(ElapsedTime::timestamp))
                .orElse(lit(null));
    }

    /** A column of the contract, unless it is newer than the files. */
    Optional<Column> stored(String name) {
        int index = source.contract().indexOf(name);
        return index >= 0 && rows.schema().getFieldIndex(name).isDefined()
                ? Optional.of(source.contract().columns().get(index))
                : Optional.empty();
    }

    /** What is added up. Without any, {@link Sums} have one total: the number of rows. */
    List<Figure> measures() {
        if (measures == null) {
            measures = declared().flatMap(this::byUnit).toList();
        }
        return measures;
    }

    /** How many totals {@link Sums} have. */
    int totals() {
        return Math.max(1, measures().size());
    }

    private Stream<Column> declared() {
        // LineTables adds up a form: a figure for each of its lines would be too many for one query.
        return rules.measures().stream()
                .filter(any -> rules.form().isEmpty())
                .flatMap(measure -> stored(measure.column()).stream());
    }

    /** The columns that have too many units for a total of each. */
    List<String> withoutTotal() {
        return declared()
                .map(Column::name)
                .filter(name -> measures().stream()
                        .noneMatch(figure -> figure.measure().column().equals(name)))
                .toList();
    }

    private Figure figure(int total) {
        return measures().isEmpty() ? Figure.ofRows() : measures().get(total);
    }

    Stream<Figure> byUnit(Column number) {
        return new Figures(rules, since(firstRead())).of(rules.measure(number.name()));
    }

    /** The same for the rows of the report alone. */
    Stream<Figure> byUnitInReport(Column number) {
        return new Figures(rules, current()).of(rules.measure(number.name()));
    }

    /** The local time by which the last value is found. */
    org.apache.spark.sql.Column micros() {
        return micros;
    }

    /** The units of a column in the rows of the report; empty if they are too many. */
    Optional<UnitTotals> countedUnits(Column number) {
        return Optional.of(new Figures(rules, current()).sums(rules.measure(number.name())))
                .filter(sums -> sums.size() <= UnitTotals.MAX_UNITS)
                .map(rules::units);
    }

    private Dataset<Row> current() {
        return report.lastSnapshots(since(from));
    }

    Optional<Column> category() {
        return source.contract().overview().category().flatMap(this::stored);
    }

    String sender(String fileId) {
        return senders.getOrDefault(fileId, "");
    }

    /** Where the period before begins. */
    Optional<LocalDate> beginBefore() {
        return source.extent().beginBefore().filter(any -> source.hasTime());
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
        List<Figure> figures =
                Stream.concat(measures().stream(), Stream.of(Figure.ofRows())).toList();
        boolean needsTime = rules.hasMeansOverPeriods()
                || figures.stream().map(Figure::measure).anyMatch(rules::takesOneTime);
        List<Cell> found = new ArrayList<>();
        for (PartQuery.Group group : new Figures(rules, some)
                .by(
                        List.of(col(CuratedRows.FILE_ID), day),
                        figures,
                        Optional.of(micros).filter(any -> needsTime),
                        Optional.empty())) {
            String sender = sender(group.keys().get(0));
            List<Total> totals = IntStream.range(0, figures.size())
                    .mapToObj(i -> rules.total(
                            figures.get(i).measure(),
                            sender,
                            group.parts().get(i).sum()))
                    .toList();
            found.add(cell(group, new Sums(totals.get(measures().size()), totals.subList(0, totals()))));
        }
        return found;
    }

    /** Of a group whose first keys are file and day. */
    Cell cell(PartQuery.Group group, Sums sums) {
        String file = group.keys().get(0);
        Optional<String> date = Optional.of(group.keys().get(1)).filter(text -> !text.isEmpty());
        return new Cell(file, sender(file), date.map(LocalDate::parse), sums);
    }

    /** One number of a form by file, day and line. */
    List<PartQuery.Group> lines(Measure measure) {
        Figures terms = new Figures(rules, rows);
        Figure figure =
                new Figure(measure, Optional.empty(), lit(true), terms.exact(measure.column()), terms.weight(measure));
        return new Figures(rules, since(firstRead()).filter(figure.number().isNotNull()))
                .by(
                        List.of(col(CuratedRows.FILE_ID), day, terms.unit(measure)),
                        List.of(figure),
                        Optional.of(micros),
                        Optional.empty());
    }

    /** The categories with the largest totals; the name of rows without one is empty. */
    List<Group> categories(Set<String> uncompared) {
        if (category().isEmpty()) {
            return List.of();
        }
        List<Figure> figures = new ArrayList<>();
        Object[] leftOut = senders.keySet().stream()
                .filter(file -> uncompared.contains(sender(file)))
                .toArray();
        for (org.apache.spark.sql.Column chosen : uncompared.isEmpty()
                ? List.of(lit(true))
                : List.of(lit(true), col(CuratedRows.FILE_ID).isin(leftOut).equalTo(false))) {
            for (boolean isBefore : List.of(false, true)) {
                for (int i = 0; i < totals(); i++) {
                    figures.add(figure(i).where(counts(i, isBefore).and(chosen)));
                }
            }
        }
        int same = uncompared.isEmpty() ? 0 : 2;
        org.apache.spark.sql.Column name = coalesce(col(category().get().name()).cast("string"), lit(""));
        List<PartQuery.Group> largest = new Figures(rules, since(firstRead()))
                .by(List.of(name), figures, Optional.empty(), Optional.of(MAX_CATEGORIES));
        return largest.stream()
                .map(row -> new Group(
                        row.keys().get(0), plain(row, 0), plain(row, 1), plain(row, same), plain(row, same + 1)))
                .toList();
    }

    private Sums plain(PartQuery.Group group, int block) {
        List<PartQuery.Part> parts = group.parts().subList(block * totals(), (block + 1) * totals());
        return new Sums(
                Total.NONE,
                IntStream.range(0, totals())
                        .mapToObj(i ->
                                Total.plain(figure(i).measure(), parts.get(i).sum()))
                        .toList());
    }

    /** Whether a row counts in a total of the report, or of the period before. */
    private org.apache.spark.sql.Column counts(int total, boolean isBefore) {
        if (!rules.takesOneTime(figure(total).measure())) {
            return from.map(first -> day.lt(lit(first))).orElse(lit(false)).equalTo(isBefore);
        }
        List<Cell> own =
                cells().stream().filter(cell -> isBefore(cell) == isBefore).toList();
        Total all = own.stream().map(cell -> cell.sums().of(total)).reduce(Total.NONE, Total::plus);
        return concat_ws("/", col(CuratedRows.FILE_ID), micros)
                .isin(own.stream()
                        .flatMap(cell -> cell.sums().of(total).within(all).parts().values().stream()
                                .map(part -> cell.fileId() + "/" + part.asOf()))
                        .toArray());
    }

    /** File, day, description and value of the rows in which the first of the {@link #measures} is farthest from zero. */
    List<Row> largest(List<Column> describing, int limit) {
        org.apache.spark.sql.Column value = measures().get(0).value();
        return current()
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
    Row ranges(List<Figure> numbers) {
        return current()
                .select(numbers.stream()
                        .flatMap(number -> Stream.of(min(number.value()), number.mean(), max(number.value())))
                        .toArray(org.apache.spark.sql.Column[]::new))
                .first();
    }

    private Dataset<Row> since(Optional<LocalDate> first) {
        return rows.filter(first.map(begin -> day.geq(lit(begin)))
                .orElse(lit(true))
                .and(to.map(last -> day.leq(lit(last))).orElse(lit(true))));
    }

    /** As it is stored, which is wider than declared if older files have more decimals. */
    DataType type(String column) {
        return rows.schema().apply(column).dataType();
    }
}
