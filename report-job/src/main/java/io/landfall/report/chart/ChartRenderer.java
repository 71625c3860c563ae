package io.landfall.report.chart;

import io.landfall.contract.internal.formula.Value;
import io.landfall.report.document.CategoryChart;
import io.landfall.report.document.CategoryChart.Shape;
import io.landfall.report.document.Chart;
import io.landfall.report.document.HeatChart;
import io.landfall.report.document.TimeChart;
import io.landfall.report.document.TimeChart.Band;
import io.landfall.report.document.TimeChart.Clock;
import io.landfall.report.document.TimeChart.Point;
import io.landfall.report.document.TimeChart.Trace;
import io.landfall.report.font.Typeface;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.geom.Ellipse2D;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DateFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.text.SimpleDateFormat;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.annotations.XYTitleAnnotation;
import org.jfree.chart.axis.Axis;
import org.jfree.chart.axis.CategoryAxis;
import org.jfree.chart.axis.DateAxis;
import org.jfree.chart.axis.DateTickUnit;
import org.jfree.chart.axis.DateTickUnitType;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.block.BlockBorder;
import org.jfree.chart.plot.CategoryPlot;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.IntervalMarker;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.category.BarRenderer;
import org.jfree.chart.renderer.category.CategoryItemRenderer;
import org.jfree.chart.renderer.category.LineAndShapeRenderer;
import org.jfree.chart.renderer.category.StandardBarPainter;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.title.PaintScaleLegend;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleAnchor;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.category.DefaultCategoryDataset;
import org.jfree.data.xy.DefaultXYDataset;

/** Converts charts to those of the charting library, with a common style. */
final class ChartRenderer {
    private static final int MOST_LABELS = 12;
    private static final int MIN_LABELS = 8;

    /** About so many letters fit below a chart, with gaps between the labels. */
    private static final int AXIS_LETTERS = 88;

    private static final int MAX_DAYS_WITH_HOURS = 20;
    private static final int MAX_MILLIS_WITH_FRACTIONS = 10_000;
    private static final int MAX_DECIMALS = 6;
    private static final int MAX_DATE_STEPS = 5;
    private static final double DATE_MARGIN = 0.06;
    private static final double DAY_MILLIS = 86_400_000;
    private static final double YEAR_MILLIS = 366 * DAY_MILLIS;
    static final double POINTS_A_LETTER = 4.5;
    private static final Color INK = new Color(0x30363C);
    private static final Color GRID = new Color(0xDDE1E5);

    /** Translucent, since bands are drawn over the grid. */
    private static final Color[] SHADES = {new Color(0x145B7FA3, true), new Color(0x2A5B7FA3, true)};

    private static final Ellipse2D DOT = new Ellipse2D.Double(-1.5, -1.5, 3, 3);
    private static final Font SMALL = Typeface.REGULAR.font(7);
    private static final Font USUAL = Typeface.REGULAR.font(8);

    private final Locale locale;
    private final double width;

    ChartRenderer(Locale locale, double width) {
        this.locale = locale;
        this.width = width;
    }

    JFreeChart of(List<? extends Chart> charts) {
        boolean hasLegend = false;
        Plot plot;
        if (charts.get(0) instanceof CategoryChart categories) {
            plot = categories(categories);
            hasLegend = categories.series().size() > 1;
        } else if (charts.get(0) instanceof HeatChart cells) {
            plot = HeatPlot.of(cells, width);
        } else {
            List<TimeChart> times = charts.stream().map(TimeChart.class::cast).toList();
            plot = times(times);
            hasLegend = times.stream()
                    .anyMatch(
                            chart -> chart.traces().size() > 1 || chart.right().isPresent());
        }
        plot.setOutlineVisible(false);
        JFreeChart drawing = new JFreeChart(null, null, plot, hasLegend);
        drawing.setBackgroundPaint(Color.WHITE);
        drawing.setPadding(new RectangleInsets(2, 2, 2, 6));
        if (charts.get(0) instanceof HeatChart cells) {
            HeatPlot.Shades shades = HeatPlot.shades(cells);
            NumberAxis values = values(cells.title());
            values.setRange(shades.lowest(), shades.highest());
            PaintScaleLegend legend = new PaintScaleLegend(shades, values);
            legend.setPosition(RectangleEdge.RIGHT);
            legend.setMargin(4, 8, 20, 0);
            legend.setStripWidth(8);
            drawing.addSubtitle(legend);
        }
        if (hasLegend) {
            drawing.getLegend().setItemFont(USUAL);
            drawing.getLegend().setFrame(BlockBorder.NONE);
        }
        return drawing;
    }

    private NumberAxis seconds(String title) {
        NumberAxis axis = values(title);
        axis.setNumberFormatOverride(new SecondsFormat(locale));
        axis.setAutoRangeIncludesZero(false);
        axis.setTickLabelInsets(new RectangleInsets(2, 8, 2, 8));
        axis.setLowerMargin(0);
        axis.setUpperMargin(0);
        return axis;
    }

    private DateAxis clock(List<TimeChart> charts) {
        TimeChart first = charts.get(0);
        DateAxis time = new DateAxis(first.xTitle());
        look(time);
        time.setTimeZone(TimeZone.getTimeZone("UTC"));
        time.setLowerMargin(0);
        time.setUpperMargin(0);
        double days = span(charts) / DAY_MILLIS;
        boolean isOfDates = first.clock() == Clock.CALENDAR && hasOnlyDates(charts);
        if (isOfDates && days >= 1 && days <= MAX_DAYS_WITH_HOURS) { // or the axis would have several labels a day
            time.setTickUnit(new DateTickUnit(DateTickUnitType.DAY, (int) Math.ceil(days / MAX_DATE_STEPS)));
            time.setLowerMargin(DATE_MARGIN);
            time.setUpperMargin(DATE_MARGIN);
        }
        time.setDateFormatOverride(format(first.clock(), span(charts), isOfDates));
        return time;
    }

    private Plot times(List<TimeChart> charts) {
        TimeChart first = charts.get(0);
        CombinedDomainXYPlot all =
                new CombinedDomainXYPlot(first.clock() == Clock.SECONDS ? seconds(first.xTitle()) : clock(charts));
        all.setGap(6);
        for (int i = 0; i < charts.size(); i++) {
            XYPlot panel = panel(charts.get(i), i == 0, span(charts));
            if (charts.size() > 1) { // titles beside low panels would cover each other
                panel.getRangeAxis().setLabel(null);
                boolean namesBands = i == 0 && !first.bands().isEmpty();
                panel.addAnnotation(title(charts.get(i).yTitle(), namesBands ? 0.82 : 0.98));
                panel.getRangeAxis().setUpperMargin(namesBands ? 0.7 : 0.35);
            }
            all.add(panel);
        }
        return all;
    }

    private XYPlot panel(TimeChart chart, boolean isFirst, double span) {
        XYPlot plot = new XYPlot();
        PointLabels labels = new PointLabels();
        for (int axis = 0; axis < chart.axes().size(); axis++) {
            addAxis(plot, axis, chart, labels);
        }
        plot.addAnnotation(labels);
        plot.setDomainZeroBaselineVisible(chart.clock() == Clock.SECONDS); // the event of a span
        plot.setDomainZeroBaselinePaint(Color.GRAY);
        plot.setBackgroundPaint(Color.WHITE);
        plot.setOutlinePaint(GRID);
        plot.setRangeGridlinePaint(GRID);
        plot.setDomainGridlinePaint(GRID);
        int shade = 0;
        for (Band band : chart.bands()) {
            IntervalMarker marker = new IntervalMarker(band.from(), band.to(), SHADES[shade++ % SHADES.length]);
            if (isFirst
                    && (band.to() - band.from()) / span * width > band.name().length() * POINTS_A_LETTER) {
                marker.setLabel(band.name());
                marker.setLabelFont(SMALL);
                marker.setLabelPaint(INK);
                marker.setLabelBackgroundColor(new Color(0, true));
                marker.setLabelAnchor(RectangleAnchor.TOP);
                marker.setLabelTextAnchor(TextAnchor.TOP_CENTER);
            }
            plot.addDomainMarker(marker, Layer.BACKGROUND);
        }
        return plot;
    }

    private void addAxis(XYPlot plot, int axis, TimeChart whole, PointLabels labels) {
        TimeChart chart = whole.axes().get(axis);
        DefaultXYDataset lines = new DefaultXYDataset();
        XYLineAndShapeRenderer renderer = new LinesAndDots();
        for (int i = 0; i < chart.traces().size(); i++) {
            Trace trace = chart.traces().get(i);
            lines.addSeries(name(trace.name(), i), new double[][] {
                trace.points().stream().mapToDouble(Point::x).toArray(),
                trace.points().stream().mapToDouble(Point::y).toArray()
            });
            renderer.setSeriesPaint(i, trace.tone().color());
            renderer.setSeriesShape(i, DOT);
            renderer.setSeriesStroke(i, new BasicStroke(0.8f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
        }
        NumberAxis values = values(chart.yTitle());
        values.setAutoRangeIncludesZero(false);
        DoubleSummaryStatistics range = chart.traces().stream()
                .flatMap(trace -> trace.points().stream())
                .mapToDouble(Point::y)
                .filter(Double::isFinite)
                .summaryStatistics();
        if (range.getMin() == range.getMax()) { // or all labels of the axis would be the same
            values.setAutoRangeMinimumSize(Math.max(2, Math.abs(range.getMax()) / 10));
        }
        Color limitColor = LimitLines.ALARM;
        if (whole.right().isPresent() && chart.traces().size() == 1) {
            values.setLabelPaint(chart.traces().get(0).tone().color());
            values.setTickLabelPaint(values.getLabelPaint());
            limitColor = chart.traces().get(0).tone().color();
        }
        plot.setRangeAxis(axis, values);
        addLayer(plot, axis, lines, renderer);
        if (chart.marksExtremes()) {
            markExtremes(
                    plot,
                    axis,
                    chart,
                    labels,
                    whole.right().isPresent() || chart.traces().size() > 1);
            values.setUpperMargin(chart.bands().isEmpty() ? 0.25 : 0.35);
            values.setLowerMargin(0.15);
            values.setAutoRangeStickyZero(false); // room for the label below a minimum of 0
        }
        if (!chart.limits().isEmpty()) {
            LimitLines.addTo(plot, axis, chart, limitColor, labels);
            values.setUpperMargin(Math.max(0.15, values.getUpperMargin()));
        }
        if (axis > 0) { // or its highest value would seem to touch the limit of the first axis
            values.setUpperMargin(2 * values.getUpperMargin());
        }
    }

    /** Adds lines or dots to a vertical axis. */
    static void addLayer(XYPlot plot, int axis, DefaultXYDataset points, XYLineAndShapeRenderer renderer) {
        int layer = plot.getDataset() == null ? 0 : plot.getDatasetCount();
        plot.mapDatasetToRangeAxis(layer, axis);
        plot.setDataset(layer, points);
        plot.setRenderer(layer, renderer);
    }

    private static XYTitleAnnotation title(String text, double top) {
        TextTitle title = new TextTitle(text, USUAL);
        title.setPaint(INK);
        return new XYTitleAnnotation(0.01, top, title, RectangleAnchor.TOP_LEFT);
    }

    /** A dot and its value at the highest and the lowest point of each line. */
    private void markExtremes(XYPlot plot, int axis, TimeChart chart, PointLabels labels, boolean hasColors) {
        DefaultXYDataset dots = new DefaultXYDataset();
        XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(false, true);
        for (int i = 0; i < chart.traces().size(); i++) {
            List<Point> points = chart.traces().get(i).points().stream()
                    .filter(point -> !Double.isNaN(point.y()))
                    .toList();
            Optional<Point> highest = points.stream().max(Comparator.comparingDouble(Point::y));
            Optional<Point> lowest = points.stream().min(Comparator.comparingDouble(Point::y));
            List<Point> both = Stream.concat(highest.stream(), lowest.stream()).toList();
            dots.addSeries(name("", i), new double[][] {
                both.stream().mapToDouble(Point::x).toArray(),
                both.stream().mapToDouble(Point::y).toArray()
            });
            renderer.setSeriesPaint(i, chart.traces().get(i).tone().color());
            renderer.setSeriesShape(i, DOT);
            renderer.setSeriesVisibleInLegend(i, false);
            Color color = hasColors ? chart.traces().get(i).tone().color() : INK;
            highest.ifPresent(point -> labels.add(extreme(point.y(), chart), point, axis, true, color));
            lowest.ifPresent(point -> labels.add(extreme(point.y(), chart), point, axis, false, color));
        }
        addLayer(plot, axis, dots, renderer);
    }

    /** As tables write it: all digits of a measured value, and at least four of a computed one. */
    String extreme(double value, TimeChart chart) {
        if (Double.isInfinite(value)) {
            return "";
        }
        BigDecimal exact = BigDecimal.valueOf(value);
        NumberFormat number = NumberFormat.getInstance(locale);
        number.setGroupingUsed(false);
        number.setRoundingMode(RoundingMode.HALF_UP);
        number.setMaximumFractionDigits(
                exact.scale() <= MAX_DECIMALS ? MAX_DECIMALS : Math.max(3, exact.scale() - exact.precision() + 4));
        if (chart.digits().isPresent() || chart.isBesideFigures()) {
            int digits = chart.digits()
                    .orElse(new Value.Number(exact.stripTrailingZeros()).shown().scale());
            number.setMaximumFractionDigits(digits);
            number.setMinimumFractionDigits(digits);
            return number.format(exact.setScale(digits, RoundingMode.HALF_UP));
        }
        return number.format(exact);
    }

    private Plot categories(CategoryChart chart) {
        DefaultCategoryDataset data = new DefaultCategoryDataset();
        CategoryItemRenderer renderer = chart.shape() == Shape.LINES ? new LineAndShapeRenderer(true, true) : bars();
        for (int i = 0; i < chart.series().size(); i++) {
            CategoryChart.Series series = chart.series().get(i);
            for (int at = 0; at < chart.categories().size(); at++) {
                data.addValue(
                        series.values().get(at).orElse(null),
                        name(series.name(), i),
                        name(chart.categories().get(at), at));
            }
            renderer.setSeriesPaint(i, series.tone().color());
            renderer.setSeriesStroke(i, new BasicStroke(1.2f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
            renderer.setSeriesShape(i, DOT);
        }
        CategoryAxis names = new CategoryAxis(chart.xTitle());
        look(names);

        int longestWord = chart.categories().stream()
                .flatMap(label -> Stream.of(label.split(" ", -1)))
                .mapToInt(String::length)
                .reduce(1, Math::max);
        int labels = Math.max(MIN_LABELS, Math.min(MOST_LABELS, AXIS_LETTERS / longestWord));
        int stride = (chart.categories().size() + labels - 1) / labels;
        // A label may also take the gap beside its column, and the places of the hidden labels.
        names.setMaximumCategoryLabelWidthRatio(1.2f * stride);
        names.setMaximumCategoryLabelLines(3);
        for (int at = 0; at < chart.categories().size(); at++) {
            if (at % stride != 0) {
                names.setTickLabelPaint(name(chart.categories().get(at), at), new Color(0, true));
            }
        }
        NumberAxis values = values(chart.yTitle());
        values.setAutoRangeIncludesZero(chart.shape() == Shape.COLUMNS);
        CategoryPlot plot = new CategoryPlot(data, names, values, renderer);
        plot.setBackgroundPaint(Color.WHITE);
        plot.setRangeGridlinePaint(GRID);
        return plot;
    }

    private static BarRenderer bars() {
        BarRenderer bars = new BarRenderer();
        bars.setBarPainter(new StandardBarPainter());
        bars.setShadowVisible(false);
        bars.setMaximumBarWidth(0.08);
        return bars;
    }

    private NumberAxis values(String title) {
        NumberAxis axis = new NumberAxis(title);
        look(axis);
        NumberFormat number = NumberFormat.getInstance(locale);
        number.setMaximumFractionDigits(MAX_DECIMALS);
        axis.setNumberFormatOverride(number);
        return axis;
    }

    static void look(Axis axis) {
        axis.setLabelFont(USUAL);
        axis.setLabelPaint(INK);
        axis.setTickLabelFont(USUAL);
        axis.setTickLabelPaint(INK);
        axis.setAxisLinePaint(GRID);
        axis.setTickMarkPaint(GRID);
    }

    private static double span(List<TimeChart> charts) {
        double[] times = charts.stream()
                .flatMap(chart -> chart.traces().stream())
                .flatMap(trace -> trace.points().stream())
                .mapToDouble(Point::x)
                .sorted()
                .toArray();
        return times.length == 0 ? 1 : Math.max(1, times[times.length - 1] - times[0]);
    }

    private static boolean hasOnlyDates(List<TimeChart> charts) {
        return charts.stream()
                .flatMap(chart -> chart.traces().stream())
                .flatMap(trace -> trace.points().stream())
                .allMatch(point -> Double.isNaN(point.y()) || point.x() % DAY_MILLIS == 0);
    }

    private DateFormat format(Clock clock, double span, boolean isOfDates) {
        String pattern = isOfDates || span > MAX_DAYS_WITH_HOURS * DAY_MILLIS
                ? "yyyy-MM-dd"
                : span > DAY_MILLIS ? "MM-dd HH:mm" : "HH:mm:ss";
        if (clock == Clock.ELAPSED && span > DAY_MILLIS) {
            pattern = locale.getLanguage().equals("ru") ? "'сут.' D HH:mm" : "'day' D HH:mm";
        } else if (!isOfDates && span < MAX_MILLIS_WITH_FRACTIONS) {
            pattern += DecimalFormatSymbols.getInstance(locale).getDecimalSeparator() + "SSS";
        } else if (span > YEAR_MILLIS) { // there is a label every month at most
            pattern = "LLL yyyy";
        } else if (locale.getLanguage().equals("ru") && clock == Clock.CALENDAR) {
            pattern = pattern.replace("yyyy-MM-dd", "dd.MM.yyyy").replace("MM-dd", "dd.MM");
        }
        DateFormat format = new SimpleDateFormat(pattern, locale);
        format.setTimeZone(TimeZone.getTimeZone("UTC"));
        return format;
    }

    /** A name that differs from all others although it looks like one of them. */
    private static Name name(String text, int index) {
        return new Name(text, index);
    }

    private record Name(String text, int index) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            return Integer.compare(index, other.index);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
