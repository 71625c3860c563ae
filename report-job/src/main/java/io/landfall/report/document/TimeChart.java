package io.landfall.report.document;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A line chart over time.
 *
 * @param title what it shows
 * @param xTitle title of the horizontal axis
 * @param yTitle title of the vertical axis, with the unit
 * @param clock what the horizontal values count from
 * @param traces the lines
 * @param bands stretches of time that are shaded
 * @param limits lines across
 * @param marksExtremes whether the highest and lowest value of each line are marked
 * @param digits the decimals of these marks; empty: as many as a value needs
 * @param isBesideFigures whether a value needs the digits of a figure, and not those of a query's table
 * @param right what is drawn on a second axis
 */
public record TimeChart(
        String title,
        String xTitle,
        String yTitle,
        Clock clock,
        List<Trace> traces,
        List<Band> bands,
        List<Limit> limits,
        boolean marksExtremes,
        OptionalInt digits,
        boolean isBesideFigures,
        Optional<TimeChart> right)
        implements Chart {

    /** A chart with one vertical axis. */
    public TimeChart(
            String title,
            String xTitle,
            String yTitle,
            Clock clock,
            List<Trace> traces,
            List<Band> bands,
            List<Limit> limits,
            boolean marksExtremes,
            OptionalInt digits) {
        this(title, xTitle, yTitle, clock, traces, bands, limits, marksExtremes, digits, false, Optional.empty());
    }

    /** The same with the lines and limits of another chart on a second axis. */
    public TimeChart with(TimeChart second) {
        return new TimeChart(
                title,
                xTitle,
                yTitle,
                clock,
                traces,
                bands,
                limits,
                marksExtremes,
                digits,
                isBesideFigures,
                Optional.of(second));
    }

    /** The same with extremes that are written as figures are. */
    public TimeChart besideFigures() {
        return new TimeChart(title, xTitle, yTitle, clock, traces, bands, limits, marksExtremes, digits, true, right);
    }

    /** This chart, and that of its second axis. */
    public List<TimeChart> axes() {
        return Stream.concat(Stream.of(this), right.stream()).toList();
    }

    /** What the horizontal values, which are milliseconds, count from. */
    public enum Clock {
        /** Local time since 1970-01-01T00:00. */
        CALENDAR,
        /** Time since the first row, or since the midnight before it. */
        ELAPSED,
        /** The elapsed time of a recording, which is shown in seconds. */
        SECONDS
    }

    /**
     * One line of the chart.
     *
     * @param name name in the legend
     * @param tone colour
     * @param points its points, in order of time
     */
    public record Trace(String name, SeriesColor tone, List<Point> points) {

        /** Cleans the name and copies the list. */
        public Trace {
            name = PrintableText.of(name);
            points = List.copyOf(points);
        }
    }

    /**
     * One point of a trace.
     *
     * @param x time
     * @param y value; not a number where the line is interrupted
     */
    public record Point(double x, double y) {}

    /** A stretch of time with a name. */
    public record Band(double from, double to, String name) {

        /** Cleans the name. */
        public Band {
            name = PrintableText.of(name);
        }
    }

    /** A value that should not be passed, with its name, and that of the bands in which it holds; empty: everywhere. */
    public record Limit(double value, String name, String band) {

        /** Cleans the name. */
        public Limit {
            band = PrintableText.of(band);
            name = PrintableText.of(name);
        }
    }

    @Override
    public boolean isEmpty() {
        return axes().stream()
                .flatMap(axis -> axis.traces().stream())
                .flatMap(trace -> trace.points().stream())
                .allMatch(point -> Double.isNaN(point.y()));
    }

    /** Cleans the texts and copies the lists. */
    public TimeChart {
        title = PrintableText.of(title);
        xTitle = PrintableText.of(xTitle);
        yTitle = PrintableText.of(yTitle);
        traces = List.copyOf(traces);
        bands = List.copyOf(bands);
        limits = List.copyOf(limits);
    }
}
