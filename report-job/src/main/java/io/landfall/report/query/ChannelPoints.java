package io.landfall.report.query;

import static org.apache.spark.sql.functions.array;
import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.floor;
import static org.apache.spark.sql.functions.inline;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.lower;
import static org.apache.spark.sql.functions.max_by;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.min_by;
import static org.apache.spark.sql.functions.not;
import static org.apache.spark.sql.functions.struct;
import static org.apache.spark.sql.functions.timestamp_micros;
import static org.apache.spark.sql.functions.unix_micros;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.LocalText;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.document.TimeChart.Point;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.mark.ChartView;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.expressions.Window;
import org.apache.spark.sql.types.StructType;

/** Reads the points of the charts that show the same rows. Runs are named by the ids of their files. */
public final class ChannelPoints {

    private static final String FILE = CuratedRows.FILE_ID;
    private static final int STRETCHES = 600;

    private final ReportSource source;
    private final FormQueries queries;
    private final ChartView view;
    private final Optional<Map<String, Long>> zeros;

    public ChannelPoints(ReportSource source, FormQueries queries, ChartView view) {
        this.source = source;
        this.queries = queries;
        this.view = view;
        if (view instanceof ChartView.Span span) {
            this.zeros = Optional.of(events(span.conditions(), span.extreme()));
        } else if (view instanceof ChartView.Phase phase && source.sealed().size() > 1) {
            this.zeros = Optional.of(events(List.of(phase), Optional.empty()));
        } else {
            this.zeros = Optional.empty();
        }
    }

    /** The microseconds from which the times of each run count; empty if they are those of its clock. A run without the event has none. */
    public Optional<Map<String, Long>> zeros() {
        return zeros;
    }

    /** The values of a column in the order in which they first occur, for each run. */
    public static Map<String, List<String>> inOrderOfTime(FormQueries queries, String column) {
        return queries
                .rows()
                .currentWith("_key", col(column).cast("string"))
                .filter(col("_key").isNotNull())
                .groupBy(FILE, "_key")
                .agg(min(struct(micros(), col("_row"))).as("first"))
                .orderBy("first")
                .collectAsList()
                .stream()
                .collect(Collectors.groupingBy(
                        row -> row.getString(0),
                        LinkedHashMap::new,
                        Collectors.mapping(row -> row.getString(1), Collectors.toList())));
    }

    private static Column micros() {
        return unix_micros(col(ReportRows.TIME).cast("timestamp"));
    }

    private Column reading(String channel) {
        return ReportRows.reading(source, channel).cast("double");
    }

    private Column holds(ChartView.Condition condition) {
        if (condition instanceof ChartView.Comparison test) {
            Column value = reading(test.column());
            Column compared = switch (test.sign()) {
                case "<" -> value.lt(test.bound());
                case "<=" -> value.leq(test.bound());
                case ">" -> value.gt(test.bound());
                case ">=" -> value.geq(test.bound());
                case "=" -> value.equalTo(test.bound());
                default -> value.notEqual(test.bound());
            };
            return compared.and(not(value.isNaN())); // Spark orders NaN above all numbers
        }
        return lower(col(condition.column()).cast("string")).equalTo(lower(lit(((ChartView.Phase) condition).name())));
    }

    private Map<String, Long> events(List<ChartView.Condition> conditions, Optional<ChartView.Extreme> extreme) {
        Column rank = extreme.map(of -> reading(of.column()).multiply(of.isHighest() ? -1 : 1))
                .orElse(lit(0.0));
        Column holds =
                conditions.stream().map(this::holds).reduce(rank.isNotNull().and(not(rank.isNaN())), Column::and);
        return queries
                .rows()
                .currentWith("_event", struct(holds.as("holds"), rank.as("rank")))
                .filter(col("_event.holds").and(micros().isNotNull()))
                .groupBy(FILE)
                .agg(min_by(micros(), struct(col("_event.rank"), micros())))
                .collectAsList()
                .stream()
                .collect(Collectors.toMap(row -> row.getString(0), row -> row.getLong(1)));
    }

    /** The rows of the view, with a further column, and with the channels as {@code y0}, {@code y1} and so on. */
    private Dataset<Row> readings(String order, List<String> channels) {
        Column all = array(channels.stream().map(this::reading).toArray(Column[]::new));
        Column isShown = view instanceof ChartView.Phase phase ? holds(phase) : lit(true);
        Dataset<Row> rows = queries.rows()
                .currentWith("_drawn", struct(isShown.as("shown"), all.as("readings")))
                .filter(col("_drawn.shown"));
        if (zeros.isPresent()) {
            List<Row> known = zeros.get().entrySet().stream()
                    .map(zero -> RowFactory.create(zero.getKey(), zero.getValue()))
                    .toList();
            StructType columns = StructType.fromDDL(FILE + " STRING, _zero BIGINT");
            rows = rows.join(broadcast(rows.sparkSession().createDataFrame(known, columns)), FILE)
                    .withColumn(ReportRows.TIME, timestamp_micros(micros().minus(col("_zero"))));
        }
        if (view instanceof ChartView.Span span) {
            rows = rows.filter(micros().between(-Math.round(span.before() * 1e6), Math.round(span.after() * 1e6)));
        }
        Stream<Column> each = IntStream.range(0, channels.size())
                .mapToObj(i -> col("_drawn.readings").getItem(i).as("y" + i));
        return rows.select(Stream.concat(Stream.of(col(FILE), col(order)), each).toArray(Column[]::new));
    }

    /** The lines of each channel by their runs. All channels are read together. */
    public Map<String, Map<String, List<Point>>> overTime(List<String> channels) {
        if (channels.isEmpty()) {
            return Map.of();
        }
        List<String> lines =
                IntStream.range(0, channels.size()).mapToObj(i -> "y" + i).toList();
        LocalText none = new LocalText(Map.of("", ""));
        ChartFile file = new ChartFile(
                ChartFile.Kind.TIME,
                "rows",
                ReportRows.TIME,
                lines,
                Map.of(),
                "",
                "",
                none,
                none,
                "",
                "",
                false,
                false,
                0);
        return ChartPoints.of("", readings(ReportRows.TIME, channels), file, true).rows().stream()
                .collect(Collectors.groupingBy(
                        row -> channels.get(lines.indexOf(row.getString(1))),
                        Collectors.groupingBy(
                                row -> row.getString(0),
                                LinkedHashMap::new,
                                Collectors.mapping(
                                        row -> new Point(row.getDouble(2), row.getDouble(3)), Collectors.toList()))));
    }

    /**
     * The lines of one channel against another, whose thousandths stand for milliseconds. Of each stretch of rows they have those
     * with the extremes of either channel. These stay in their order, so that a loop is drawn as one.
     */
    public Map<String, List<Point>> against(String channel, String across) {
        Column point = struct("_row", "y0", "y1");
        Column[] extremes = Stream.of(col("y0"), col("y1"))
                .map(value -> struct(value, col("_row")))
                .flatMap(order -> Stream.of(min_by(point, order), max_by(point, order)))
                .toArray(Column[]::new);
        Column length = floor(count(lit(1)).over(Window.partitionBy(FILE)).divide(STRETCHES))
                .plus(1);
        return readings("_row", List.of(across, channel))
                .na()
                .drop()
                .withColumn("stretch", floor(col("_row").divide(length)))
                .groupBy(FILE, "stretch")
                .agg(array(extremes).as("points"))
                .select(col(FILE), inline(col("points")))
                .collectAsList()
                .stream()
                .distinct()
                .sorted(Comparator.comparing((Row row) -> row.getString(0)).thenComparingLong(row -> row.getLong(1)))
                .collect(Collectors.groupingBy(
                        row -> row.getString(0),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                row -> new Point(row.getDouble(2) * 1e3, row.getDouble(3)), Collectors.toList())));
    }
}
