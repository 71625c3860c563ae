package io.landfall.contract.form;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * A chart of a form.
 *
 * @param kind how it is drawn
 * @param data the query whose rows are drawn
 * @param x column with times or names; not for distributions
 * @param y columns with numbers, each a line
 * @param names what the columns in {@code y} are called in the legend
 * @param series column that says to which line a row belongs
 * @param panels column by whose values the chart is divided, one above the other over the same times
 * @param xTitle title of the horizontal axis; texts may contain placeholders
 * @param yTitle title of the vertical axis
 * @param bands query of stretches of time to be shaded; docs/reference/reports/own-forms.md lists its columns
 * @param limits query of lines to be drawn across
 * @param extremes whether the highest and the lowest value are marked
 * @param elapsed whether time counts from the first row
 * @param height in centimetres
 */
public record ChartFile(
        @JsonProperty(required = true) Kind kind,
        @JsonProperty(required = true) String data,
        String x,
        @JsonProperty(required = true) List<String> y,
        Map<String, LocalText> names,
        String series,
        String panels,
        LocalText xTitle,
        LocalText yTitle,
        String bands,
        String limits,
        boolean extremes,
        boolean elapsed,
        double height) {
    private static final double USUAL_HEIGHT = 6;

    /** Sets the usual height if there is none. */
    public ChartFile {
        y = List.copyOf(y);
        names = Map.copyOf(names);
        height = height > 0 ? height : USUAL_HEIGHT;
    }

    /** How a chart is drawn. */
    public enum Kind {
        /** Lines over time. */
        TIME,
        /** Lines over names, such as months. */
        LINES,
        /** Columns that start at zero. */
        COLUMNS,
        /** How often values are within equal steps. */
        DISTRIBUTION,
        /** A field of cells, which are darker the higher their values are. */
        HEATMAP
    }
}
