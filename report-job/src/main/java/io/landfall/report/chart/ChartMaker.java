package io.landfall.report.chart;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.ChartFile.Kind;
import io.landfall.contract.form.LocalText;
import io.landfall.report.document.CategoryChart;
import io.landfall.report.document.Chart;
import io.landfall.report.document.HeatChart;
import io.landfall.report.document.SeriesColor;
import io.landfall.report.document.TimeChart;
import io.landfall.report.document.TimeChart.Band;
import io.landfall.report.document.TimeChart.Clock;
import io.landfall.report.document.TimeChart.Limit;
import io.landfall.report.document.TimeChart.Point;
import io.landfall.report.document.TimeChart.Trace;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.Results;
import io.landfall.report.query.Scope;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Makes the charts that a form declares out of the results of its queries. */
public final class ChartMaker {
    private static final double DAY_MILLIS = 86_400_000;

    private final String language;
    private final Clock clock;

    /** Makes charts in a language, of rows whose times have a clock. */
    public ChartMaker(String language, Clock clock) {
        this.clock = clock;
        this.language = language;
    }

    /**
     * The charts for a place in the document, to be drawn one above the other.
     *
     * @param texts fills the placeholders of titles
     */
    public List<Chart> make(String name, ChartFile file, Scope scope, UnaryOperator<String> texts) {
        String xTitle = texts.apply(file.xTitle().in(language));
        String yTitle = texts.apply(file.yTitle().in(language));
        if (file.kind() == Kind.HEATMAP) {
            return List.of(cells(file, scope, xTitle, yTitle));
        }
        if (file.kind() == Kind.DISTRIBUTION) {
            return List.of(distribution(name, file, scope, xTitle, yTitle));
        }
        if (file.kind() != Kind.TIME) {
            return List.of(categories(file, scope, xTitle, yTitle));
        }
        ResultTable points = scope.table(Results.CHART + name);
        List<Integer> rows = scope.rows(Results.CHART + name);
        DoubleSummaryStatistics times =
                rows.stream().mapToDouble(row -> number(points, row, "x")).summaryStatistics();
        // What takes longer than a day is easier to find by its dates.
        boolean elapsed = file.elapsed() && times.getCount() > 0 && times.getMax() - times.getMin() <= DAY_MILLIS;
        double start = elapsed ? times.getMin() : 0;
        String only = file.y().size() == 1 ? file.y().get(0) : "";
        String ofLine = file.names().containsKey(only) ? texts.apply(named(file, only)) : yTitle;
        Map<String, List<Integer>> panels = by(points, rows, file.panels());
        List<Chart> charts = new ArrayList<>();
        panels.forEach((panel, own) -> {
            String title = panel.isEmpty() ? ofLine : panel;
            charts.add(new TimeChart(
                    title,
                    xTitle,
                    panel.isEmpty() ? yTitle : panel,
                    elapsed && clock == Clock.CALENDAR ? Clock.ELAPSED : clock,
                    traces(file, points, own, start, title),
                    bands(file, scope, start),
                    limits(file, scope, panel),
                    file.extremes(),
                    scope.digits()));
        });
        return Collections.unmodifiableList(charts);
    }

    private List<Trace> traces(ChartFile file, ResultTable points, List<Integer> rows, double start, String title) {
        List<Trace> traces = new ArrayList<>();
        by(points, rows, "line")
                .forEach((line, ofLine) -> by(points, ofLine, file.series()).forEach((series, own) -> {
                    String name = series.isEmpty() && file.y().size() == 1
                            ? title
                            : series.isEmpty() ? named(file, line) : series;
                    traces.add(new Trace(
                            name,
                            SeriesColor.ofIndex(traces.size()),
                            own.stream()
                                    .map(row -> new Point(number(points, row, "x") - start, number(points, row, "y")))
                                    .toList()));
                }));
        return traces;
    }

    private String named(ChartFile file, String column) {
        LocalText name = file.names().get(column);
        return name == null ? column : name.in(language);
    }

    private static List<Band> bands(ChartFile file, Scope scope, double start) {
        if (file.bands().isEmpty()) {
            return List.of();
        }
        ResultTable bands = scope.table(file.bands());
        return scope.rows(file.bands()).stream()
                .map(row -> new Band(
                        millis(bands.value(row, "begins")) - start,
                        millis(bands.value(row, "ends")) - start,
                        String.valueOf(bands.value(row, "name"))))
                .toList();
    }

    private static List<Limit> limits(ChartFile file, Scope scope, String panel) {
        if (file.limits().isEmpty()) {
            return List.of();
        }
        ResultTable limits = scope.table(file.limits());
        return scope.rows(file.limits()).stream()
                .filter(row -> limits.value(row, "value") != null)
                .filter(row -> !limits.has("panel") || panel.equals(String.valueOf(limits.value(row, "panel"))))
                .map(row -> new Limit(
                        number(limits, row, "value"),
                        String.valueOf(limits.value(row, "name")),
                        limits.has("band") ? Objects.toString(limits.value(row, "band"), "") : ""))
                .toList();
    }

    private static HeatChart cells(ChartFile file, Scope scope, String xTitle, String yTitle) {
        ResultTable table = scope.table(file.data());
        List<String> columns = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        List<HeatChart.Cell> cells = new ArrayList<>();
        for (int row : scope.rows(file.data())) {
            int column = place(columns, String.valueOf(table.value(row, file.x())));
            int line = place(lines, file.series().isEmpty() ? "" : String.valueOf(table.value(row, file.series())));
            double value = number(table, row, file.y().get(0));
            if (!Double.isNaN(value)) {
                cells.add(new HeatChart.Cell(column, line, value));
            }
        }
        return new HeatChart(yTitle, xTitle, "", columns, lines, cells);
    }

    private static int place(List<String> names, String name) {
        int known = names.indexOf(name);
        if (known < 0) {
            names.add(name);
        }
        return known < 0 ? names.size() - 1 : known;
    }

    private CategoryChart distribution(String name, ChartFile file, Scope scope, String xTitle, String yTitle) {
        ResultTable counts = scope.table(Results.CHART + name);
        List<Integer> rows = scope.rows(Results.CHART + name);
        Map<String, Map<BigDecimal, BigDecimal>> series = new LinkedHashMap<>();
        NavigableSet<BigDecimal> begins = new TreeSet<>();
        for (int row : rows) {
            BigDecimal begin = decimal(counts.value(row, "x")).orElseThrow();
            begins.add(begin);
            series.computeIfAbsent(String.valueOf(counts.value(row, "line")), any -> new TreeMap<>())
                    .merge(begin, decimal(counts.value(row, "y")).orElseThrow(), BigDecimal::add);
        }
        addSteps(begins);
        List<CategoryChart.Series> shown = new ArrayList<>();
        series.forEach((column, values) -> shown.add(new CategoryChart.Series(
                named(file, column),
                SeriesColor.ofIndex(shown.size()),
                begins.stream()
                        .map(begin -> Optional.of(values.getOrDefault(begin, BigDecimal.ZERO)))
                        .toList())));
        return new CategoryChart(
                yTitle,
                xTitle,
                yTitle,
                CategoryChart.Shape.COLUMNS,
                begins.stream().map(BigDecimal::toPlainString).toList(),
                shown);
    }

    /** Steps without a value are part of the axis. */
    private static void addSteps(NavigableSet<BigDecimal> begins) {
        BigDecimal step = null;
        BigDecimal last = null;
        for (BigDecimal begin : begins) {
            BigDecimal distance = last == null ? null : begin.subtract(last);
            step = step == null || (distance != null && distance.compareTo(step) < 0) ? distance : step;
            last = begin;
        }
        if (step != null && last != null) {
            for (BigDecimal at = begins.first(); at.compareTo(last) < 0; at = at.add(step)) {
                begins.add(at);
            }
        }
    }

    private CategoryChart categories(ChartFile file, Scope scope, String xTitle, String yTitle) {
        ResultTable table = scope.table(file.data());
        List<Integer> rows = scope.rows(file.data());
        Map<String, List<Integer>> lines = by(table, rows, file.series());
        // Rows of different lines share their names; those of a single one may have the same name.
        List<Integer> first = lines.size() < 2
                ? rows
                : by(table, rows, file.x()).values().stream()
                        .map(own -> own.get(0))
                        .toList();
        List<CategoryChart.Series> series = new ArrayList<>();
        lines.forEach((line, own) -> {
            Map<String, List<Integer>> ofLine = by(table, own, file.x());
            for (String column : file.y()) {
                String name = line.isEmpty()
                        ? named(file, column)
                        : file.y().size() == 1 ? line : line + ", " + named(file, column);
                series.add(new CategoryChart.Series(
                        name,
                        SeriesColor.ofIndex(series.size()),
                        first.stream()
                                .map(row -> lines.size() < 2
                                        ? Optional.of(row)
                                        : Optional.ofNullable(ofLine.get(String.valueOf(table.value(row, file.x()))))
                                                .map(found -> found.get(0)))
                                .map(row -> row.flatMap(found -> decimal(table.value(found, column))))
                                .toList()));
            }
        });
        return new CategoryChart(
                yTitle,
                xTitle,
                yTitle,
                file.kind() == Kind.LINES ? CategoryChart.Shape.LINES : CategoryChart.Shape.COLUMNS,
                first.stream()
                        .map(row -> String.valueOf(table.value(row, file.x())))
                        .toList(),
                series);
    }

    /** Rows by the text of a column, in the order of their first; all under an empty text without a column. */
    private static Map<String, List<Integer>> by(ResultTable table, List<Integer> rows, String column) {
        Map<String, List<Integer>> groups = new LinkedHashMap<>();
        for (int row : rows) {
            String key = column.isEmpty() ? "" : String.valueOf(table.value(row, column));
            groups.computeIfAbsent(key, any -> new ArrayList<>()).add(row);
        }
        return groups;
    }

    private static double number(ResultTable table, int row, String column) {
        return table.value(row, column) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    private static Optional<BigDecimal> decimal(@Nullable Object value) {
        return value instanceof Number number && Double.isFinite(number.doubleValue())
                ? Optional.of(new BigDecimal(number.toString()))
                : Optional.empty();
    }

    /** The horizontal value of a time; not a number if there is none. */
    public static double millis(@Nullable Object time) {
        if (time instanceof Instant instant) {
            return instant.getEpochSecond() * 1e3 + instant.getNano() / 1e6;
        }
        if (time instanceof LocalDateTime moment) {
            return millis(moment.toInstant(ZoneOffset.UTC));
        }
        return time instanceof LocalDate day
                ? day.atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli()
                : Double.NaN;
    }
}
