package io.landfall.report.query;

import static org.apache.spark.sql.functions.array;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.floor;
import static org.apache.spark.sql.functions.inline;
import static org.apache.spark.sql.functions.max_by;
import static org.apache.spark.sql.functions.min_by;
import static org.apache.spark.sql.functions.struct;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.LocalText;
import io.landfall.contract.message.Message;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.mark.FormMark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** Adds the charts that marks ask for to the results of a report. All channels over time are read together. */
public final class ChannelCharts {

    private static final String READINGS = "_readings";
    private static final String RUN = "run";
    private static final String PHASES = "phases";
    private static final int STRETCHES = 600;
    private static final double HEIGHT = 6.5;

    private final ReportSource source;
    private final FormQueries queries;

    public ChannelCharts(ReportSource source, FormQueries queries) {
        this.source = source;
        this.queries = queries;
    }

    /** Takes the charts by their names. */
    public void add(Map<String, FormMark.Chart> charts) {
        List<String> channels = charts.values().stream()
                .filter(chart -> chart.against().isEmpty())
                .map(FormMark.Chart::column)
                .distinct()
                .toList();
        List<Row> overTime = channels.isEmpty() ? List.of() : overTime(channels);
        charts.forEach((name, chart) -> add(
                name,
                chart,
                chart.against()
                        .map(across -> against(chart.column(), across))
                        .orElseGet(() -> overTime.stream()
                                .filter(point -> point.get(1).equals("y" + channels.indexOf(chart.column())))
                                .toList())));
    }

    /** Each point has the id of its file, and then {@link ChartPoints#COLUMNS}. Titles are values, so they never become marks. */
    private void add(String name, FormMark.Chart chart, List<Row> points) {
        boolean isOfOneRun = source.sealed().size() == 1;
        Map<String, String> runs = source.sealed().stream()
                .collect(Collectors.toMap(SourceFile::id, run -> isOfOneRun ? "" : run.label()));
        queries.add(new ResultTable(
                Results.CHART + name,
                Stream.concat(Stream.of(RUN), ChartPoints.COLUMNS.stream()).toList(),
                points.stream()
                        .map(point -> RowFactory.create(
                                runs.get(point.getString(0)), point.get(1), point.get(2), point.get(3)))
                        .toList()));
        String across = chart.against()
                .map(this::title)
                .orElseGet(() -> Message.of("own-form.time")
                        .with("unit", queries.result("run_summary").value(0, "time_unit"))
                        .in(source.language()));
        queries.add(
                new ResultTable(name, List.of("x", "y"), List.of(RowFactory.create(across, title(chart.column())))));

        boolean isOverTime = chart.against().isEmpty();
        boolean hasBands = isOverTime
                && isOfOneRun
                && source.column("phase").isPresent()
                && source.form().queries().containsKey(PHASES);
        String limits = isOverTime && isOfOneRun ? addLimits(name + "_limits", chart.column()) : "";
        queries.add(name, file(name, List.of("y"), hasBands ? PHASES : "", limits), isOverTime);
    }

    private static ChartFile file(String name, List<String> lines, String bands, String limits) {
        return new ChartFile(
                ChartFile.Kind.TIME,
                name,
                ReportRows.TIME,
                lines,
                Map.of(),
                RUN,
                "",
                new LocalText(Map.of("", "{{" + name + ".x}}")),
                new LocalText(Map.of("", "{{" + name + ".y}}")),
                bands,
                limits,
                true,
                false,
                HEIGHT);
    }

    private String addLimits(String name, String channel) {
        ResultTable limits = queries.result("run_limits");
        List<Row> lines = new ArrayList<>();
        for (int row = 0; row < limits.rows().size(); row++) {
            if (channel.equals(limits.value(row, "column_name"))) {
                for (String side : List.of("least", "most")) {
                    lines.add(RowFactory.create(
                            limits.value(row, "at_" + side),
                            limits.value(row, side + "_label"),
                            limits.value(row, "phase")));
                }
            }
        }
        queries.add(new ResultTable(name, List.of("value", "name", "band"), lines));
        return name;
    }

    private String title(String channel) {
        return new Labels(source)
                .of(source.contract().columns().get(source.contract().indexOf(channel)))
                .whole();
    }

    /** The file and a column of each row, with channels as {@code y0}, {@code y1} and so on. */
    private Dataset<Row> readings(String order, List<String> channels) {
        Column all = array(channels.stream()
                .map(channel -> ReportRows.reading(source, channel).cast("double"))
                .toArray(Column[]::new));
        Stream<Column> each = IntStream.range(0, channels.size())
                .mapToObj(i -> col(READINGS).getItem(i).as("y" + i));
        return queries.rows()
                .currentWith(READINGS, all)
                .select(Stream.concat(Stream.of(col(CuratedRows.FILE_ID), col(order)), each)
                        .toArray(Column[]::new));
    }

    private List<Row> overTime(List<String> channels) {
        List<String> lines =
                IntStream.range(0, channels.size()).mapToObj(i -> "y" + i).toList();
        return ChartPoints.of("", readings(ReportRows.TIME, channels), file("", lines, "", ""), true)
                .rows();
    }

    /** Of each stretch of rows, those with the extremes of either channel. They stay in their order, so that a loop is drawn as one. */
    private List<Row> against(String channel, String across) {
        long longest = source.sealed().stream()
                .mapToLong(run -> run.entry().rows().stored())
                .max()
                .orElse(0);
        Column point = struct("_row", "y0", "y1");
        Column[] extremes = Stream.of(col("y0"), col("y1"))
                .map(value -> struct(value, col("_row")))
                .flatMap(order -> Stream.of(min_by(point, order), max_by(point, order)))
                .toArray(Column[]::new);
        return readings("_row", List.of(across, channel))
                .na()
                .drop()
                .groupBy(col(CuratedRows.FILE_ID), floor(col("_row").divide(1 + longest / STRETCHES)))
                .agg(array(extremes).as("points"))
                .select(col(CuratedRows.FILE_ID), inline(col("points")))
                .collectAsList()
                .stream()
                .distinct()
                .sorted(Comparator.comparing((Row row) -> row.getString(0)).thenComparingLong(row -> row.getLong(1)))
                .map(row -> RowFactory.create(row.get(0), "y", row.getDouble(2) * 1e3, row.get(3)))
                .toList();
    }
}
