package io.landfall.report.query.total;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.query.total.SummedRows.Cell;
import io.landfall.report.query.total.SummedRows.Group;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DecimalType;
import org.jspecify.annotations.Nullable;

/** The rows of the tables {@code sums}, {@code sums_by_…}, {@code largest_rows} and {@code averages}. */
final class SumTables {
    static final String COLUMNS =
            "sum_no INT, digits INT, name STRING, sender STRING, number BIGINT, total DECIMAL(38,12), share DECIMAL(38,6), previous DECIMAL(38,12), change DECIMAL(38,6)";
    static final String ABOUT_COLUMNS =
            "category STRING, item STRING, previous_from DATE, previous_to DATE, has_dates BOOLEAN, has_sums BOOLEAN, number BIGINT, change_title STRING";
    static final String LARGEST_COLUMNS =
            "sum_no INT, digits INT, day DATE, name STRING, origin STRING, total DECIMAL(38,12)";
    static final String AVERAGE_COLUMNS =
            "name STRING, digits INT, lowest DECIMAL(38,12), mean DECIMAL(38,12), highest DECIMAL(38,12)";

    private static final int MAX_CATEGORIES = 30;
    private static final int MAX_LARGEST = 10;
    private static final int MAX_AVERAGES = 20;
    private static final int MAX_DAYS = 31;
    private static final int MAX_NAMED = 10;
    /** So many of the columns that add up have tables of their own. */
    private static final int MAX_DETAILED = 6;
    /** A longer table of senders and months is of no use on paper. */
    private static final int MAX_PAIRS = 600;

    private final ReportSource source;
    private final SummedRows rows;
    private final SameSenders same;
    private final Group all;
    private final int[] digits;

    SumTables(ReportSource source, SummedRows rows) {
        this.source = source;
        this.rows = rows;
        this.same = new SameSenders(source, rows);
        this.all = group("", rows.cells());
        this.digits = IntStream.range(0, rows.totals())
                .map(i -> rows.measures().isEmpty()
                        ? 0
                        : digits(
                                rows.measures().get(i).measure(),
                                rows.cells().stream().map(cell -> cell.sums().total(i))))
                .toArray();
    }

    /** Floating-point numbers get as many decimals as their values need, but never one: they may be money. */
    int digits(Measure measure, Stream<BigDecimal> values) {
        if (measure.summary() == Measure.Summary.MEAN) {
            return source.rules().digitsOfMean(measure);
        }
        if (rows.type(measure.column()) instanceof DecimalType decimal) {
            return decimal.scale();
        }
        int needed = values.mapToInt(value -> value.setScale(SummedRows.MAX_DIGITS, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .scale())
                .reduce(0, Math::max);
        return needed == 1 ? 2 : needed;
    }

    List<Row> totals() {
        return IntStream.range(0, rows.totals())
                .mapToObj(i -> row(i, "", all.named(title(i))))
                .toList();
    }

    /** The senders that the change from the period before leaves out. */
    Set<String> uncompared() {
        return same.leftOut();
    }

    /** A sentence for each change in percent that leaves out senders. */
    List<Message> comparisons() {
        List<Message> remarks = new ArrayList<>();
        Days days = Days.of(source.extent().from(), source.extent().to());
        Set<YearMonth> months = by(rows.counted(), YearMonth::from).keySet();
        if (!uncompared().isEmpty() && months.stream().map(SameSenders::days).noneMatch(days::equals)) {
            remarks.add(comparison(
                    Message.of("totals.days").with("from", days.first()).with("to", days.last()), all, uncompared()));
        }
        Iterator<Group> groups = months(rows.cells()).iterator();
        for (YearMonth month : months) {
            Group group = groups.next();
            if (!same.leftOut(month).isEmpty()
                    && (source.rules().form().isEmpty()
                            || SameSenders.days(month).equals(days))) {
                remarks.add(comparison(Message.text(group.name()), group, same.leftOut(month)));
            }
        }
        return remarks;
    }

    private Message comparison(Message period, Group group, Set<String> leftOut) {
        List<String> names = leftOut.stream()
                .map(name -> name.isEmpty() ? said(Message.of("totals.empty")) : name)
                .toList();
        Message remark = Message.of("figures.same-senders")
                .with("period", period)
                .with("senders", Phrases.first(names, MAX_NAMED));
        return source.rules().form().isPresent() || change(0, group) == null
                ? remark
                : Message.of("figures.same-totals")
                        .with("remark", remark)
                        .with("column", title(0))
                        .with("now", group.sameNow().total(0).setScale(digits[0], RoundingMode.HALF_UP))
                        .with("before", group.sameBefore().total(0).setScale(digits[0], RoundingMode.HALF_UP));
    }

    List<Row> about() {
        Optional<LocalDate> begin =
                rows.beginBefore().filter(any -> all.before().rows() > 0);
        return List.of(RowFactory.create(
                rows.category().map(this::title).orElse(null),
                describing().stream().map(this::title).collect(Collectors.joining(", ")),
                begin.orElse(null),
                begin.flatMap(any -> source.extent().from())
                        .map(first -> first.minusDays(1))
                        .orElse(null),
                rows.cells().stream().anyMatch(cell -> cell.day().isPresent()),
                !rows.measures().isEmpty(),
                all.now().rows(),
                said(
                        source.contract().senders().all().size() > 1
                                ? Message.of("figures.change-of-same")
                                : Message.of("figures.change"))));
    }

    List<Row> byMonth() {
        return source.hasTime() ? table("", months(rows.cells())) : List.of();
    }

    /** Each day from the first to the last; none if they are more than a month's. */
    List<Row> byDay() {
        NavigableMap<LocalDate, Sums> days = by(rows.counted(), day -> day);
        return days.isEmpty() || ChronoUnit.DAYS.between(days.firstKey(), days.lastKey()) >= MAX_DAYS
                ? List.of()
                : table(
                        "",
                        days.firstKey()
                                .datesUntil(days.lastKey().plusDays(1))
                                .map(day -> new Group(
                                        Integer.toString(day.getDayOfMonth()),
                                        days.getOrDefault(day, Sums.NONE),
                                        Sums.NONE))
                                .toList());
    }

    List<Row> bySender() {
        List<Group> groups = senders().entrySet().stream()
                .map(sender -> group(sender.getKey(), sender.getValue()))
                .toList();
        return groups.size() < 2 ? List.of() : ranked(groups, groups.size());
    }

    /** Nothing if another table says the same. */
    List<Row> bySenderAndMonth() {
        Map<String, List<Cell>> senders = senders();
        int months = months(rows.cells()).size();
        return senders.size() < 2 || months < 2 || senders.size() * months > MAX_PAIRS
                ? List.of()
                : senders.entrySet().stream()
                        .flatMap(sender -> table(sender.getKey(), months(sender.getValue())).stream())
                        .toList();
    }

    List<Row> byCategory() {
        return ranked(
                rows.categories(uncompared()).stream()
                        .map(group -> group.name().isEmpty() ? group.named(said(Message.of("totals.empty"))) : group)
                        .toList(),
                MAX_CATEGORIES);
    }

    List<Row> largest() {
        if (rows.measures().isEmpty() || all.now().rows() <= MAX_LARGEST) {
            return List.of();
        }
        Map<String, String> origins = source.sealed().stream()
                .collect(Collectors.toMap(
                        SourceFile::id, file -> file.sender().isEmpty() ? file.label() : file.sender()));
        return rows.largest(describing(), MAX_LARGEST).stream()
                .map(row -> RowFactory.create(
                        1, digits[0], row.get(1), row.get(2), origins.get(row.getString(0)), row.get(3)))
                .toList();
    }

    /** What people recognise a row by: its key, or else its first text; and its category. */
    private List<Column> describing() {
        List<String> key = source.contract().fileRules().keys().stream()
                .findFirst()
                .orElseGet(() -> source.contract().columns().stream()
                        .filter(column -> column.type() instanceof ColumnType.Text)
                        .limit(1)
                        .map(Column::name)
                        .toList());
        return OverviewColumns.categories(Stream.concat(
                        key.stream().flatMap(name -> rows.stored(name).stream()), rows.category().stream())
                .distinct()
                .toList());
    }

    List<Row> averages() {
        List<Figure> numbers = OverviewColumns.numbers(source.contract().columns()).stream()
                .filter(column -> source.rules().measure(column.name()).summary() == Measure.Summary.NONE
                        && !describing().contains(column)
                        && !SummedHeaders.isCode(column.title()))
                .filter(column -> rows.stored(column.name()).isPresent())
                .flatMap(rows::byUnit)
                .toList();
        List<Row> listed = new ArrayList<>(averages(numbers.subList(0, Math.min(MAX_AVERAGES, numbers.size()))));
        if (numbers.size() > MAX_AVERAGES) {
            listed.add(RowFactory.create(
                    said(Message.of("totals.unlisted").with("count", numbers.size() - MAX_AVERAGES)),
                    0,
                    null,
                    null,
                    null));
        }
        return listed;
    }

    private List<Row> averages(List<Figure> numbers) {
        if (numbers.isEmpty()) {
            return List.of();
        }
        Row ranges = rows.ranges(numbers);
        return IntStream.range(0, numbers.size())
                .filter(i -> !ranges.isNullAt(3 * i))
                .mapToObj(i -> {
                    BigDecimal lowest = ranges.getDecimal(3 * i);
                    BigDecimal highest = ranges.getDecimal(3 * i + 2);
                    return RowFactory.create(
                            titleOfMean(numbers.get(i)),
                            Math.max(2, digits(numbers.get(i).measure(), Stream.of(lowest, highest))),
                            lowest,
                            ranges.get(3 * i + 1),
                            highest);
                })
                .toList();
    }

    private Map<String, List<Cell>> senders() {
        String unknown = said(Message.of("totals.empty"));
        return rows.cells().stream().allMatch(cell -> cell.sender().isEmpty())
                ? Map.of()
                : rows.cells().stream()
                        .collect(Collectors.groupingBy(
                                cell -> cell.sender().isEmpty() ? unknown : cell.sender(),
                                TreeMap::new,
                                Collectors.toList()));
    }

    private List<Group> months(List<Cell> cells) {
        Map<Optional<YearMonth>, List<Cell>> read =
                cells.stream().collect(Collectors.groupingBy(cell -> cell.day().map(YearMonth::from)));
        List<Group> months = new ArrayList<>();
        for (YearMonth month : by(
                        cells.stream().filter(cell -> !rows.isBefore(cell)).toList(), YearMonth::from)
                .keySet()) {
            months.add(group(
                    name(month, source.language()),
                    read.getOrDefault(Optional.of(month), List.of()).stream()
                            .filter(cell -> !rows.isBefore(cell))
                            .toList(),
                    rows.isComparable(month)
                            ? read.getOrDefault(Optional.of(month.minusMonths(1)), List.of())
                            : List.of(),
                    same.leftOut(month)));
        }
        cells.stream()
                .filter(cell -> cell.day().isEmpty())
                .map(Cell::sums)
                .reduce(Sums::plus)
                .ifPresent(undated -> months.add(new Group(said(Message.of("totals.undated")), undated, Sums.NONE)));
        return months;
    }

    static String name(YearMonth month, String language) {
        return DateTimeFormatter.ofPattern("LLLL uuuu", Locale.forLanguageTag(language))
                .format(month);
    }

    private static <T extends Comparable<? super T>> NavigableMap<T, Sums> by(
            List<Cell> cells, Function<LocalDate, T> period) {
        NavigableMap<T, Sums> sums = new TreeMap<>();
        cells.forEach(cell -> cell.day().map(period).ifPresent(key -> sums.merge(key, cell.sums(), Sums::plus)));
        return sums;
    }

    private Group group(String name, List<Cell> cells) {
        return group(
                name,
                cells.stream().filter(cell -> !rows.isBefore(cell)).toList(),
                cells.stream().filter(rows::isBefore).toList(),
                uncompared());
    }

    private static Group group(String name, List<Cell> now, List<Cell> before, Set<String> leftOut) {
        return new Group(name, sums(now, Set.of()), sums(before, Set.of()), sums(now, leftOut), sums(before, leftOut));
    }

    private static Sums sums(List<Cell> cells, Set<String> leftOut) {
        return cells.stream()
                .filter(cell -> !leftOut.contains(cell.sender()))
                .map(Cell::sums)
                .reduce(Sums.NONE, Sums::plus);
    }

    /** The largest first, and one row for the rest, so that each table has the same total. */
    private List<Row> ranked(List<Group> groups, int limit) {
        return detailed()
                .flatMap(i -> {
                    List<Group> own =
                            groups.stream().filter(group -> belongs(group, i)).toList();
                    List<Group> shown = new ArrayList<>(own.stream()
                            .sorted(Comparator.comparing((Group group) ->
                                            group.now().total(i).abs())
                                    .reversed())
                            .limit(limit)
                            .toList());
                    if (own.size() > limit) {
                        shown.add(shown.stream().reduce(all, Group::minus).named(said(Message.of("totals.others"))));
                    }
                    return shown.stream().map(group -> row(i, "", group));
                })
                .toList();
    }

    private List<Row> table(String sender, List<Group> groups) {
        return detailed()
                .flatMap(i -> groups.stream()
                        .filter(group -> sender.isEmpty() || belongs(group, i))
                        .map(group -> row(i, sender, group)))
                .toList();
    }

    /** A group may have no rows of a total's currency or unit. */
    private boolean belongs(Group group, int total) {
        return group.now().of(total).rows() + group.before().of(total).rows() > 0;
    }

    private Stream<Integer> detailed() {
        return IntStream.range(0, Math.min(MAX_DETAILED, rows.totals())).boxed();
    }

    private Row row(int column, String sender, Group group) {
        Total now = group.now().of(column);
        Total whole = all.now().of(column);
        Optional<BigDecimal> total = now.value().filter(any -> !whole.isMean() || now.rows() > 0);
        Optional<BigDecimal> before = group.before()
                .of(column)
                .value()
                .filter(any -> group.before().of(column).rows() > 0);
        boolean isShare = !whole.isMean() && now.within(whole).rows() == now.rows();
        return RowFactory.create(
                column + 1,
                digits[column],
                group.name(),
                sender,
                now.rows(),
                total.orElse(null),
                isShare ? percent(group.now().total(column), all.now().total(column)) : null,
                before.orElse(null),
                change(column, group));
    }

    private static @Nullable BigDecimal change(int column, Group group) {
        Total now = group.sameNow().of(column);
        Total before = group.sameBefore().of(column);
        return before.rows() == 0 || (before.isMean() && now.rows() == 0) ? null : change(now.value(), before.value());
    }

    static @Nullable BigDecimal change(Optional<BigDecimal> now, Optional<BigDecimal> before) {
        return now.isPresent() && before.isPresent()
                ? percent(now.get().subtract(before.get()), before.get().abs())
                : null;
    }

    private static @Nullable BigDecimal percent(BigDecimal part, BigDecimal whole) {
        return whole.signum() == 0
                ? null
                : part.movePointRight(2).divide(whole, SummedRows.MAX_DIGITS, RoundingMode.DOWN);
    }

    private String titleOfMean(Figure figure) {
        return figure.measure()
                .weight()
                .flatMap(rows::stored)
                .map(weight -> said(Message.of("figures.weighted")
                        .with("column", title(figure))
                        .with("weight", title(weight))))
                .orElse(title(figure));
    }

    private String title(int total) {
        return rows.measures().isEmpty()
                ? said(Message.of("totals.rows"))
                : title(rows.measures().get(total));
    }

    private String title(Figure figure) {
        return said(figure.measure()
                        .title(title(rows.stored(figure.measure().column()).orElseThrow())))
                + figure.unit().map(unit -> ", " + said(unit)).orElse("");
    }

    private String title(Column column) {
        return new Labels(source).of(column).whole();
    }

    private String said(Message message) {
        return message.in(source.language());
    }
}
