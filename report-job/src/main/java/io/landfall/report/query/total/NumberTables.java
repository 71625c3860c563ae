package io.landfall.report.query.total;

import static org.apache.spark.sql.functions.array;
import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.expr;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.struct;
import static org.apache.spark.sql.functions.timestamp_micros;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.form.FormFile;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitTotals;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.query.CountedTimes;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** The tables {@code summed_rows} and {@code summed_columns}, with which a form's own queries add up as the contract says. */
final class NumberTables {
    static final String COLUMNS =
            "column_name STRING, unit_no INT, name STRING, unit STRING, summary STRING, remark STRING";

    private static final String CHANNELS = "_channels";
    private static final String CHANNEL_TYPE = "STRUCT<unit_no INT, unit STRING, value DECIMAL(38,12),"
            + " weighted DECIMAL(38,12), weight DECIMAL(38,12), replaced_on DATE, channel_no INT>";

    /** The {@code replaced_on} of a row without a time: it is no sender's last one. */
    private static final LocalDate NEVER_LAST = LocalDate.of(1, 1, 1);

    /** Holds what is read from the dataset's own columns, which those of the form may hide. */
    private static final String OWN = "_own";

    private final ReportSource source;
    private final SummedRows summed;
    private final List<String> channels;

    /** Of each number that the form names, one for each of its units. */
    private final Map<String, List<Figure>> figures = new LinkedHashMap<>();

    NumberTables(ReportSource source, SummedRows summed) {
        Set<String> words = source.wordsOfQueries();
        this.source = source;
        this.summed = summed;
        this.channels = words.contains(CHANNELS)
                ? source.channels().stream().map(channel -> channel.name()).toList()
                : List.of();
        OverviewColumns.numbers(source.contract().columns()).stream()
                .filter(column -> words.contains(column.name())
                        || channels.contains(column.name())
                        || source.binding().columns().containsValue(column.name()))
                .filter(column -> summed.stored(column.name()).isPresent())
                .forEach(column ->
                        figures.put(column.name(), summed.byUnitInReport(column).toList()));
    }

    List<Row> columns() {
        List<Row> rows = new ArrayList<>();
        figures.forEach((column, units) -> {
            Measure measure = source.rules().measure(column);
            String title =
                    new Labels(source).of(summed.stored(column).orElseThrow()).whole();
            String name = measure.title(title).in(source.language());
            String summary = measure.summary().name().toLowerCase(Locale.ROOT);
            if (units.isEmpty()) {
                Message remark =
                        Message.of("totals.many-units").with("column", title).with("max", UnitTotals.MAX_UNITS);
                rows.add(RowFactory.create(column, 0, name, null, summary, remark.in(source.language())));
            }
            for (int i = 0; i < units.size(); i++) {
                String unit = unit(units.get(i));
                rows.add(RowFactory.create(
                        column, units.size() == 1 ? 0 : i + 1, name, unit.isEmpty() ? null : unit, summary, null));
            }
        });
        return rows;
    }

    /** Takes the table {@code file_senders}. */
    Dataset<Row> rows(ReportRows report, Dataset<Row> senders) {
        Stream<Column> own = figures.keySet().stream().map(column -> own(column).as(column));
        Dataset<Row> rows = report.currentWith(
                        OWN,
                        struct(Stream.concat(own, Stream.of(summed.micros().as("_micros")))
                                .toArray(Column[]::new)))
                .join(broadcast(senders), CuratedRows.FILE_ID);
        Map<String, Column> numbers = new LinkedHashMap<>();
        figures.keySet().forEach(column -> numbers.put(column, number(column)));
        source.form().file().columns().forEach((role, kind) -> {
            if (kind.type() == FormFile.Kind.NUMBER) {
                numbers.put(role, number(source.binding().column(role).orElse("")));
            }
        });
        Column[] named = numbers.entrySet().stream()
                .map(number -> number.getValue().as(number.getKey()))
                .toArray(Column[]::new);
        Column[] chosen = IntStream.range(0, channels.size())
                .mapToObj(i -> number(channels.get(i))
                        .withField("channel_no", lit(i + 1))
                        .cast(CHANNEL_TYPE))
                .toArray(Column[]::new);
        return rows.withColumn("_numbers", struct(named))
                .withColumn(CHANNELS, array(chosen).cast("ARRAY<" + CHANNEL_TYPE + ">"))
                .drop(OWN);
    }

    private Column number(String column) {
        Column number = figures.containsKey(column) ? col(OWN).getField(column) : own(column);
        Measure.Summary summary =
                figures.containsKey(column) ? source.rules().measure(column).summary() : Measure.Summary.NONE;
        Column replaced = switch (summary) {
            case FIRST, LAST -> replacedOn(column, summary);
            case SUM, AVERAGED, MEAN, NONE -> lit(null).cast("date");
        };
        TotalRules rules = source.rules();
        if (rules.form().isPresent() && figures.containsKey(column)) {
            replaced = when(isLine(column, number, rules::neverAdds), lit(NEVER_LAST))
                    .when(
                            isLine(column, number, line -> rules.takesLast(rules.measure(column), line)),
                            replacedOn(column, Measure.Summary.LAST))
                    .when(
                            isLine(column, number, line -> rules.takesFirst(rules.measure(column), line)),
                            replacedOn(column, Measure.Summary.FIRST))
                    .otherwise(replaced);
        }
        return number.withField("replaced_on", replaced);
    }

    /** Whether a number is in one of some lines of a form. */
    private Column isLine(String column, Column number, Predicate<String> wanted) {
        List<Figure> lines = figures.getOrDefault(column, List.of());
        return number.getField("unit_no")
                .isin(IntStream.range(0, lines.size())
                        .filter(i -> wanted.test(unit(lines.get(i))))
                        .mapToObj(i -> lines.size() > 1 ? i + 1 : 0)
                        .toArray());
    }

    /** The day of the sender's next value in the same unit; for first values, of the previous one. */
    private Column replacedOn(String column, Measure.Summary summary) {
        String number = OWN + ".`" + column + "`";
        String time = OWN + "._micros";
        String year = source.rules().measure(column).isYearToDate() ? ", year(timestamp_micros(" + time + "))" : "";
        Column next = expr(new CountedTimes(number + ".value", time, "_sender, " + number + ".unit_no" + year)
                .replacedAt(summary));
        return when(col(time).isNull(), lit(NEVER_LAST))
                .otherwise(timestamp_micros(next).cast("date"));
    }

    private Column own(String column) {
        List<Figure> units = figures.getOrDefault(column, List.of());
        Column value =
                units.isEmpty() ? lit(null).cast("decimal(1,0)") : units.get(0).number();
        boolean isWeighted = !units.isEmpty() && units.get(0).measure().weight().isPresent();
        Column weight = isWeighted ? units.get(0).weight() : lit(BigDecimal.ONE);
        return struct(
                (units.size() > 1 ? byUnit(units, i -> i + 1) : lit(0)).as("unit_no"),
                (units.size() > 1 ? byUnit(units, i -> unit(units.get(i))) : lit(null))
                        .cast("string")
                        .as("unit"),
                value.as("value"),
                (isWeighted ? value.multiply(weight) : value).as("weighted"),
                when(value.isNotNull(), weight).as("weight"));
    }

    private static Column byUnit(List<Figure> units, IntFunction<Object> value) {
        return coalesce(IntStream.range(0, units.size())
                .mapToObj(i -> when(units.get(i).includes(), value.apply(i)))
                .toArray(Column[]::new));
    }

    private String unit(Figure figure) {
        return figure.unit().map(unit -> unit.in(source.language())).orElse("");
    }
}
