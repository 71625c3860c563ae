package io.landfall.report.query;

import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.floor;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.struct;
import static org.apache.spark.sql.functions.unix_micros;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.form.ChartFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/**
 * The points of a chart over time. Of each short stretch they are the lowest and the highest value, so that no peak is lost;
 * where values or times are missing, a point without a value interrupts the line. In a recording, an empty cell is no
 * reading: channels have their own rates, and only a long pause interrupts one.
 */
final class ChartPoints {
    /** Columns of the result behind those that divide the data: name of the value's column, milliseconds, value. */
    static final List<String> COLUMNS = List.of("line", "x", "y");

    private static final int STRETCHES = 600;

    /** Times that are farther apart than this many usual distances are a gap. */
    static final double GAP = 10;

    /** Of each line, a stretch has the lowest and the highest point, and the first and the last time. */
    private static final int LINE_COLUMNS = 4;

    private final Dataset<Row> data;
    private final ChartFile chart;
    private final List<String> groups;

    private ChartPoints(Dataset<Row> data, ChartFile chart) {
        this.data = data;
        this.chart = chart;
        this.groups = Stream.of(data.columns())
                .filter(column -> !column.equals(chart.x()) && !chart.y().contains(column))
                .toList();
    }

    static ResultTable of(String name, Dataset<Row> data, ChartFile chart, boolean isRecording) {
        ChartPoints points = new ChartPoints(data, chart);
        return new ResultTable(
                name,
                Stream.concat(points.groups.stream(), COLUMNS.stream()).toList(),
                points.points(points.stretches(), isRecording));
    }

    /** For each group and stretch of time: the number of its rows, and the extremes of each column. */
    private List<Row> stretches() {
        List<Column> selected = new ArrayList<>(
                groups.stream().map(name -> col("`" + name + "`")).toList());
        selected.add(unix_micros(col("`" + chart.x() + "`").cast("timestamp")).as("x_"));
        chart.y().forEach(name -> selected.add(col("`" + name + "`").cast("double")));
        Dataset<Row> rows =
                data.select(selected.toArray(Column[]::new)).filter(col("x_").isNotNull());
        Column[] keys = groups.stream().map(name -> col("`" + name + "`")).toArray(Column[]::new);
        Dataset<Row> spans = rows.groupBy(keys)
                .agg(min("x_").as("lo_"), max("x_").as("hi_"), count(lit(1)).as("n_"));
        Column same = lit(true);
        for (String name : groups) {
            spans = spans.withColumnRenamed(name, name + "_of_span");
            same = same.and(col("`" + name + "`").eqNullSafe(col("`" + name + "_of_span`")));
        }
        Column stretch = floor(col("x_")
                .minus(col("lo_"))
                .multiply(lit((double) STRETCHES))
                .divide(col("hi_").minus(col("lo_")).plus(lit(1))));
        List<Column> extremes = new ArrayList<>();
        for (String name : chart.y()) {
            Column point = when(col("`" + name + "`").isNotNull(), struct(col("`" + name + "`"), col("x_")));
            extremes.add(min(point));
            extremes.add(max(point));
            Column time = when(col("`" + name + "`").isNotNull(), col("x_"));
            extremes.add(min(time));
            extremes.add(max(time));
        }
        return rows.join(broadcast(spans), same)
                .groupBy(Stream.concat(Stream.of(keys), Stream.of(stretch.as("stretch_")))
                        .toArray(Column[]::new))
                .agg(
                        min(col("x_")).as("from_"),
                        Stream.concat(
                                        Stream.of(
                                                max(col("x_")).as("to_"),
                                                min(col("hi_")
                                                                .minus(col("lo_"))
                                                                .divide(col("n_"))
                                                                .multiply(lit(GAP)))
                                                        .as("gap_")),
                                        extremes.stream())
                                .toArray(Column[]::new))
                .collectAsList();
    }

    private List<Row> points(List<Row> stretches, boolean isRecording) {
        int first = groups.size();
        List<Row> sorted = new ArrayList<>(stretches);
        Comparator<Row> order = Comparator.comparingLong(row -> row.getLong(first + 1));
        for (int i = 0; i < first; i++) { // panels that begin together stand in the order of their numbers
            int column = i;
            order = order.thenComparingDouble(
                    row -> row.get(column) instanceof Number number ? number.doubleValue() : 0);
        }
        sorted.sort(order);
        Map<List<Object>, List<Row>> lines = new LinkedHashMap<>();
        for (Row stretch : sorted) {
            List<Object> group = new ArrayList<>();
            for (int i = 0; i < first; i++) {
                group.add(Objects.requireNonNullElse(stretch.get(i), ""));
            }
            lines.computeIfAbsent(group, any -> new ArrayList<>()).add(stretch);
        }
        List<Row> points = new ArrayList<>();
        for (int y = 0; y < chart.y().size(); y++) {
            Map<Row, Step> steps = new HashMap<>();
            for (List<Row> line : lines.values()) {
                if (isRecording) {
                    followReadings(steps, line, placeOf(y));
                } else {
                    followRows(steps, line);
                }
            }
            for (Row stretch : sorted) {
                if (steps.get(stretch) == Step.INTERRUPT) {
                    points.add(point(stretch, y, stretch.getLong(first + 1) - 1, Double.NaN));
                }
                if (steps.get(stretch) != Step.SKIP) {
                    addExtremes(points, stretch, y);
                }
            }
        }
        return points;
    }

    /** What a line does at a stretch, unless it just goes on. */
    private enum Step {
        INTERRUPT,
        SKIP
    }

    private void followRows(Map<Row, Step> steps, List<Row> line) {
        int first = groups.size();
        for (int i = 1; i < line.size(); i++) {
            Row stretch = line.get(i);
            if (stretch.getLong(first + 1) - line.get(i - 1).getLong(first + 2) > stretch.getDouble(first + 3)) {
                steps.put(stretch, Step.INTERRUPT);
            }
        }
    }

    private void followReadings(Map<Row, Step> steps, List<Row> line, int at) {
        List<Row> read = line.stream().filter(stretch -> !stretch.isNullAt(at)).toList();
        long[] pauses = IntStream.range(1, read.size())
                .mapToLong(i -> read.get(i).getLong(at + 2) - read.get(i - 1).getLong(at + 3))
                .toArray();
        long median = Arrays.stream(pauses)
                .sorted()
                .skip(pauses.length / 2)
                .findFirst()
                .orElse(0);
        double gap = Math.max(GAP * median, line.get(0).getDouble(groups.size() + 3));
        IntStream.range(1, read.size())
                .filter(i -> pauses[i - 1] > gap)
                .forEach(i -> steps.put(read.get(i), Step.INTERRUPT));
        // Empty ends stay, so that the axis is as long as the run.
        IntStream.range(1, line.size() - 1)
                .mapToObj(line::get)
                .filter(stretch -> stretch.isNullAt(at))
                .forEach(stretch -> steps.put(stretch, Step.SKIP));
    }

    private int placeOf(int y) {
        return groups.size() + 4 + LINE_COLUMNS * y;
    }

    private void addExtremes(List<Row> points, Row stretch, int y) {
        int at = placeOf(y);
        if (stretch.isNullAt(at)) {
            points.add(point(stretch, y, stretch.getLong(groups.size() + 1), Double.NaN));
            return;
        }
        Row lowest = stretch.getStruct(at);
        Row highest = stretch.getStruct(at + 1);
        boolean isRising = lowest.getLong(1) <= highest.getLong(1);
        Row one = isRising ? lowest : highest;
        Row other = isRising ? highest : lowest;
        points.add(point(stretch, y, one.getLong(1), one.getDouble(0)));
        if (!one.equals(other)) { // times may repeat
            points.add(point(stretch, y, other.getLong(1), other.getDouble(0)));
        }
    }

    private Row point(Row stretch, int y, long micros, double value) {
        Object[] values = new Object[groups.size() + COLUMNS.size()];
        for (int i = 0; i < groups.size(); i++) {
            values[i] = stretch.get(i);
        }
        values[groups.size()] = chart.y().get(y);
        values[groups.size() + 1] = micros / 1e3;
        values[groups.size() + 2] = value;
        return RowFactory.create(values);
    }
}
