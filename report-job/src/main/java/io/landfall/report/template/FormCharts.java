package io.landfall.report.template;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.message.Message;
import io.landfall.report.chart.ChartMaker;
import io.landfall.report.chart.ChartPicture;
import io.landfall.report.document.Chart;
import io.landfall.report.document.HeatChart;
import io.landfall.report.document.TimeChart;
import io.landfall.report.query.Results;
import io.landfall.report.query.Scope;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Draws the charts that a template names. */
public final class FormCharts {
    private static final double POINTS_A_CENTIMETRE = 72 / 2.54;
    private static final double MARK_HEIGHT = 6.5;
    private static final double FIELD_EDGES = 2;
    private static final double FIELD_LETTER = 0.18;
    private static final double FIELD_ROW = 0.45;
    private static final double MAX_FIELD_HEIGHT = 20;

    private final Results results;
    private final Formats formats;
    private final String language;

    public FormCharts(Results results, Formats formats, String language) {
        this.results = results;
        this.formats = formats;
        this.language = language;
    }

    /** Charts one above the other, and their height in points. */
    public record Picture(List<Chart> charts, double height, Supplier<byte[]> png) {}

    /** A chart of a width in points; empty if it has no values. */
    public Optional<Picture> draw(String name, Scope scope, double width) {
        Optional<TimeChart> ofMark = results.ofMark(name);
        if (ofMark.isPresent()) {
            return ofMark.filter(chart -> !chart.isEmpty())
                    .map(chart -> picture(List.of(chart), width, POINTS_A_CENTIMETRE * MARK_HEIGHT));
        }
        ChartFile chart = results.chart(name);
        List<Chart> made = new ChartMaker(language, results.clock())
                .make(name, chart, scope, text -> formats.fill(text, scope)).stream()
                        .filter(one -> !one.isEmpty())
                        .toList();
        if (made.isEmpty()) {
            return Optional.empty();
        }
        double height = POINTS_A_CENTIMETRE
                * (made.get(0) instanceof HeatChart cells
                        ? Math.min(
                                MAX_FIELD_HEIGHT,
                                FIELD_EDGES + cells.rows().size() * FIELD_ROW + cells.lettersUpwards() * FIELD_LETTER)
                        : chart.height());
        return Optional.of(picture(made, width, height));
    }

    /** A workbook gets a chart for each axis. */
    private Picture picture(List<Chart> charts, double width, double height) {
        return new Picture(
                charts.stream()
                        .<Chart>flatMap(
                                chart -> chart instanceof TimeChart times ? times.axes().stream() : Stream.of(chart))
                        .toList(),
                height,
                () -> ChartPicture.png(charts, width, height, Locale.forLanguageTag(language)));
    }

    /** What stands in the place of a chart without values. */
    public String noData() {
        return Message.of("form.no-data").in(language);
    }
}
