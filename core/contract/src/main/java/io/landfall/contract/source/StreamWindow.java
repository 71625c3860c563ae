package io.landfall.contract.source;

import java.time.Duration;
import java.util.List;

/**
 * Figures of the rows of a topic for each stretch of time, as soon as it is over.
 *
 * @param length of each stretch; they begin at whole multiples of it since 1970
 * @param time name of the column with each row's time
 * @param lateness how much later than others a row may come
 * @param by names of the columns whose values each have figures of their own
 * @param figures what is calculated, besides the number of rows
 * @param topic where the results go, on Landfall's own broker
 */
public record StreamWindow(
        Duration length, String time, Duration lateness, List<String> by, List<Figure> figures, String topic) {
    /** Follows the topic's name in the name of the one for rows that come too late. */
    public static final String LATE = ".late";

    public StreamWindow {
        by = List.copyOf(by);
        figures = List.copyOf(figures);
    }

    /** What is calculated of a column. */
    public enum Kind {
        /** Of its values. */
        COUNT,
        /** All of them together. */
        SUM,
        /** Sum by count. */
        MEAN,
        /** The least one. */
        MIN,
        /** The greatest one. */
        MAX,
        /** That of the earliest row. */
        FIRST,
        /** That of the latest row. */
        LAST
    }

    /**
     * A figure.
     *
     * @param column whose values it is made of
     * @param kind what is calculated
     * @param name what it is called in the result
     */
    public record Figure(String column, Kind kind, String name) {}
}
