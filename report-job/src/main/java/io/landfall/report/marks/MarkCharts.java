package io.landfall.report.marks;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.chart.ChartMaker;
import io.landfall.report.document.SeriesColor;
import io.landfall.report.document.TimeChart;
import io.landfall.report.document.TimeChart.Band;
import io.landfall.report.document.TimeChart.Clock;
import io.landfall.report.document.TimeChart.Limit;
import io.landfall.report.document.TimeChart.Point;
import io.landfall.report.document.TimeChart.Trace;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.ChannelPoints;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.template.Formats;
import io.landfall.totals.mark.ChartView;
import io.landfall.totals.mark.FormMark;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the charts that marks ask for. One object makes those that show the same rows. */
final class MarkCharts {

    private static final String PHASES = "phases";
    private static final int MAX_NAMED = 10;

    private final ReportSource source;
    private final FormQueries queries;
    private final ChartView view;
    private final ChannelPoints points;
    private final Map<String, String> runs;
    private int colors;

    private MarkCharts(ReportSource source, FormQueries queries, ChartView view) {
        this.source = source;
        this.queries = queries;
        this.view = view;
        this.points = new ChannelPoints(source, queries, view);
        this.runs = source.sealed().stream().collect(Collectors.toMap(SourceFile::id, SourceFile::label));
    }

    static void add(List<WrittenMark> marks, ReportSource source, FormQueries queries) {
        Map<ChartView, Map<WrittenMark, FormMark.Chart>> views = new LinkedHashMap<>();
        marks.forEach(mark -> mark.as(FormMark.Chart.class)
                .forEach(chart -> views.computeIfAbsent(chart.view(), any -> new LinkedHashMap<>())
                        .put(mark, chart)));
        views.forEach((view, charts) -> new MarkCharts(source, queries, view).add(charts));
    }

    private void add(Map<WrittenMark, FormMark.Chart> charts) {
        Map<String, Map<String, List<Point>>> overTime = points.overTime(charts.values().stream()
                .filter(chart -> chart.against().isEmpty())
                .flatMap(FormMark.Chart::channels)
                .distinct()
                .toList());
        charts.forEach((mark, chart) -> {
            Function<String, Map<String, List<Point>>> lines = channel -> chart.against()
                    .map(across -> points.against(channel, across))
                    .orElseGet(() -> overTime.getOrDefault(channel, Map.of()));
            colors = 0;
            TimeChart left = axis(chart, chart.left(), lines);
            queries.add(mark.name(), chart.right().isEmpty() ? left : left.with(axis(chart, chart.right(), lines)));
            points.zeros().ifPresent(zeros -> explainMissingRuns(mark, zeros));
        });
    }

    private void explainMissingRuns(WrittenMark mark, Map<String, Long> zeros) {
        List<String> lacking = queries.view("run_verdicts").collectAsList().stream()
                .filter(run -> !zeros.containsKey(run.getString(0)))
                .map(run -> run.<String>getAs("file"))
                .toList();
        if (!lacking.isEmpty()) {
            queries.addExplanation(Message.of("own-form.no-event")
                    .with("mark", mark.inner())
                    .with("files", Phrases.first(lacking, MAX_NAMED)));
        }
    }

    private TimeChart axis(
            FormMark.Chart chart, List<String> channels, Function<String, Map<String, List<Point>>> lines) {
        boolean isAlone = chart.channels().count() == 1;
        List<Trace> traces = new ArrayList<>();
        for (String channel : channels) {
            String title = label(channel).whole();
            lines.apply(channel).forEach((run, own) -> {
                String name = runs.size() == 1 ? title : (isAlone ? "" : title + ": ") + runs.get(run);
                traces.add(new Trace(name, SeriesColor.ofIndex(colors++), own));
            });
        }
        boolean hasMarkings = chart.against().isEmpty() && runs.size() == 1;
        return new TimeChart(
                        title(channels),
                        chart.against().map(across -> label(across).whole()).orElseGet(this::timeTitle),
                        title(channels),
                        chart.against().isPresent() || points.zeros().isPresent() ? Clock.SECONDS : queries.clock(),
                        traces,
                        hasMarkings ? bands(traces) : List.of(),
                        hasMarkings ? limits(channels, isAlone) : List.of(),
                        true,
                        OptionalInt.empty())
                .besideFigures();
    }

    /** A common unit is named once. */
    private String title(List<String> channels) {
        List<Labels.Label> labels = channels.stream().map(this::label).toList();
        return labels.stream().map(Labels.Label::unit).distinct().count() == 1
                ? new Labels.Label(
                                labels.stream().map(Labels.Label::title).collect(Collectors.joining(", ")),
                                labels.get(0).unit())
                        .whole()
                : labels.stream().map(Labels.Label::whole).collect(Collectors.joining("; "));
    }

    private Labels.Label label(String channel) {
        return new Labels(source)
                .of(source.contract().columns().get(source.contract().indexOf(channel)));
    }

    private Optional<Long> onlyZero() {
        return points.zeros()
                .filter(any -> runs.size() == 1)
                .flatMap(zeros -> zeros.values().stream().findFirst());
    }

    private String timeTitle() {
        Message title = Message.of("own-form.time")
                .with("unit", queries.result("run_summary").value(0, "time_unit"));
        if (points.zeros().isPresent()) {
            title = onlyZero()
                    .map(zero -> Message.of("own-form.time-since").with("time", written(zero)))
                    .orElse(
                            view instanceof ChartView.Span
                                    ? Message.of("own-form.time-since-event")
                                    : Message.of("own-form.time-since-phase"));
        }
        return title.in(source.language());
    }

    private String written(long micros) {
        if (queries.isElapsed()) {
            return Message.of("own-form.seconds")
                    .with("value", BigDecimal.valueOf(micros, 6).stripTrailingZeros())
                    .in(source.language());
        }
        return new Formats(source.language(), Map.of())
                .of(LocalDateTime.ofInstant(Instant.EPOCH.plus(micros, ChronoUnit.MICROS), ZoneOffset.UTC)
                        .toLocalTime());
    }

    /** The phases, cut to the times that are shown. */
    private List<Band> bands(List<Trace> traces) {
        if (source.column("phase").isEmpty() || !source.form().queries().containsKey(PHASES)) {
            return List.of();
        }
        DoubleSummaryStatistics times = traces.stream()
                .flatMap(trace -> trace.points().stream())
                .mapToDouble(Point::x)
                .summaryStatistics();
        double zero = onlyZero().orElse(0L) / 1e3;
        ResultTable phases = queries.result(PHASES);
        return IntStream.range(0, phases.rows().size())
                .mapToObj(row -> new Band(
                        Math.max(times.getMin(), ChartMaker.millis(phases.value(row, "begins")) - zero),
                        Math.min(times.getMax(), ChartMaker.millis(phases.value(row, "ends")) - zero),
                        String.valueOf(phases.value(row, "name"))))
                .filter(band -> band.from() <= band.to())
                .filter(band ->
                        !(view instanceof ChartView.Phase phase) || phase.name().equalsIgnoreCase(band.name()))
                .toList();
    }

    private List<Limit> limits(List<String> channels, boolean isAlone) {
        ResultTable limits = queries.result("run_limits");
        List<Limit> lines = new ArrayList<>();
        for (int row = 0; row < limits.rows().size(); row++) {
            String channel = String.valueOf(limits.value(row, "column_name"));
            for (String side : List.of("least", "most")) {
                if (channels.contains(channel) && limits.value(row, "at_" + side) instanceof Number bound) {
                    lines.add(new Limit(
                            bound.doubleValue(),
                            (isAlone ? "" : label(channel).title() + ": ") + limits.value(row, side + "_label"),
                            Objects.toString(limits.value(row, "phase"), "")));
                }
            }
        }
        return lines;
    }
}
