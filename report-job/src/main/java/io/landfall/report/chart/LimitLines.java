package io.landfall.report.chart;

import io.landfall.report.document.TimeChart;
import java.awt.BasicStroke;
import java.awt.Color;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.xy.DefaultXYDataset;

/** Draws the limits of a chart over time. The axis of values includes them, so that the margin of a run is visible. */
final class LimitLines {
    static final Color ALARM = new Color(0xB3261E);
    private static final BasicStroke DASHES =
            new BasicStroke(0.8f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10, new float[] {4, 3}, 0);

    private LimitLines() {}

    static void addTo(XYPlot plot, int axis, TimeChart chart, Color color, PointLabels labels) {
        DoubleSummaryStatistics times = chart.traces().stream()
                .flatMap(trace -> trace.points().stream())
                .mapToDouble(TimeChart.Point::x)
                .summaryStatistics();
        DefaultXYDataset lines = new DefaultXYDataset();
        XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(true, false);
        renderer.setDefaultSeriesVisibleInLegend(false);
        for (TimeChart.Limit limit : chart.limits()) {
            List<double[]> spans = limit.band().isEmpty()
                    ? List.of(new double[] {times.getMin(), times.getMax()})
                    : chart.bands().stream()
                            .filter(band -> band.name().equals(limit.band()))
                            .map(band -> new double[] {band.from(), band.to()})
                            .toList();
            for (double[] span : spans) {
                int series = lines.getSeriesCount();
                lines.addSeries(series, new double[][] {span, {limit.value(), limit.value()}});
                renderer.setSeriesPaint(series, color);
                renderer.setSeriesStroke(series, DASHES);
            }
            if (!spans.isEmpty()) {
                double[] first = spans.get(0);
                double x = first[first[1] > (times.getMin() + times.getMax()) / 2 ? 1 : 0];
                labels.add(limit.name(), new TimeChart.Point(x, limit.value()), axis, true, color);
            }
        }
        ChartRenderer.addLayer(plot, axis, lines, renderer);
    }
}
