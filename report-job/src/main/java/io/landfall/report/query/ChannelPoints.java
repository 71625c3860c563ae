package io.landfall.report.query;

import static org.apache.spark.sql.functions.abs;
import static org.apache.spark.sql.functions.array;
import static org.apache.spark.sql.functions.avg;
import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.floor;
import static org.apache.spark.sql.functions.greatest;
import static org.apache.spark.sql.functions.inline;
import static org.apache.spark.sql.functions.lag;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.lower;
import static org.apache.spark.sql.functions.max_by;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.min_by;
import static org.apache.spark.sql.functions.struct;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.timestamp_micros;
import static org.apache.spark.sql.functions.unix_micros;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.LocalText;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Value;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.document.TimeChart.Point;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.mark.ChartView;
import java.util.ArrayList;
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
import org.apache.spark.sql.expressions.WindowSpec;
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
            this.zeros = Optional.of(times(span.event()));
        } else if (view instanceof ChartView.Phase phase && source.sealed().size() > 1) {
            this.zeros = Optional.of(times(phase.start()));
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

    /** The time of each run's first row with some conditions. */
    private Map<String, Long> times(List<Node> conditions) {
        Figure event = Figure.firstRow(conditions, source.contract());
        Map<String, String> ids = source.sealed().stream()
                .collect(Collectors.toMap(file -> file.entry().file().key(), SourceFile::id));
        List<String> byFile = List.of(FigureTable.FILE);
        List<Row> found = new ArrayList<>();
        for (FigureTable.Line line :
                queries.figures().read(List.of(event), byFile).by(byFile)) {
            Value value = line.values().get(0);
            if (value instanceof Value.Missing missing && !value.equals(Value.NONE)) {
                queries.addWarning(missing.why());
            }
            value.number()
                    .ifPresent(row ->
                            found.add(RowFactory.create(ids.get(line.keys().get(0)), row.longValueExact())));
        }
        Dataset<Row> rows = queries.rows().current();
        StructType columns = StructType.fromDDL(FILE + " STRING, _row BIGINT");
        return rows
                .join(broadcast(rows.sparkSession().createDataFrame(found, columns)), columns.fieldNames())
                .filter(micros().isNotNull())
                .select(col(FILE), micros())
                .collectAsList()
                .stream()
                .collect(Collectors.toMap(row -> row.getString(0), row -> row.getLong(1)));
    }

    /** The rows of the view, with some of their columns, and with the channels as {@code y0}, {@code y1} and so on. */
    private Dataset<Row> readings(List<String> channels, String... kept) {
        Column all = array(channels.stream().map(this::reading).toArray(Column[]::new));
        Column isShown = view instanceof ChartView.Phase phase
                ? lower(col(phase.column()).cast("string")).equalTo(lower(lit(phase.name())))
                : lit(true);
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
        return rows.select(
                Stream.concat(Stream.of(kept).map(name -> col(name)), each).toArray(Column[]::new));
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
        return ChartPoints.of("", readings(channels, FILE, ReportRows.TIME), file, true).rows().stream()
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
     * with the extremes of either channel. These stay in their order, so that a loop is drawn as one. A gap interrupts a line.
     */
    public Map<String, List<Point>> against(String channel, String across) {
        Column point = struct("_row", "y0", "y1", "piece");
        Column[] extremes = Stream.of(col("y0"), col("y1"))
                .map(value -> struct(value, col("_row")))
                .flatMap(order -> Stream.of(min_by(point, order), max_by(point, order)))
                .toArray(Column[]::new);
        Column length = floor(count(lit(1)).over(Window.partitionBy(FILE)).divide(STRETCHES))
                .plus(1);
        Dataset<Row> pairs = readings(List.of(across, channel), FILE, "_row", ReportRows.TIME)
                .na()
                .drop(new String[] {"y0", "y1"});
        return withPieces(pairs)
                .withColumn("stretch", floor(col("_row").divide(length)))
                .groupBy(FILE, "piece", "stretch")
                .agg(array(extremes).as("points"))
                .select(col(FILE), inline(col("points")))
                .collectAsList()
                .stream()
                .distinct()
                .sorted(Comparator.comparing((Row row) -> row.getString(0)).thenComparingLong(row -> row.getLong(1)))
                .collect(Collectors.groupingBy(
                        row -> row.getString(0),
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), ChannelPoints::line)));
    }

    /** Adds the number of gaps before each row. A step that a chart over time would not show is none. */
    private static Dataset<Row> withPieces(Dataset<Row> rows) {
        WindowSpec run = Window.partitionBy(FILE);
        WindowSpec inOrder = run.orderBy("_row");
        Column step = col("step");
        Column longest = greatest(
                avg(step).over(run).multiply(ChartPoints.GAP),
                sum(step).over(run).divide(STRETCHES));
        return rows.withColumn("step", abs(micros().minus(lag(micros(), 1).over(inOrder))))
                .withColumn("gap", when(step.gt(longest), 1))
                .withColumn("piece", count("gap").over(inOrder));
    }

    private static List<Point> line(List<Row> rows) {
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            double x = row.getDouble(2) * 1e3;
            if (i > 0 && row.getLong(4) != rows.get(i - 1).getLong(4)) {
                points.add(new Point(x, Double.NaN));
            }
            points.add(new Point(x, row.getDouble(3)));
        }
        return points;
    }
}
