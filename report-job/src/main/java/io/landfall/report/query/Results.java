package io.landfall.report.query;

import io.landfall.contract.form.ChartFile;
import io.landfall.report.document.TimeChart;
import io.landfall.report.document.TimeChart.Clock;
import java.util.Optional;

/** What a template can show. */
public interface Results {
    /** Begins the names of the points of charts among the results. */
    String CHART = "chart:";

    /** The rows of a query or table; after {@link #CHART}, the points of a chart over time. */
    ResultTable result(String name);

    /** What the form says of a chart. */
    ChartFile chart(String name);

    /** The chart of a mark, which has no {@link ChartFile}. */
    default Optional<TimeChart> ofMark(String name) {
        return Optional.empty();
    }

    /** What the times of its rows count from. */
    default Clock clock() {
        Clock undated = isElapsed() ? Clock.SECONDS : Clock.ELAPSED;
        return hasDates() ? Clock.CALENDAR : undated;
    }

    /** False if the rows have only times of day or elapsed time, which then count from 1970-01-01. */
    default boolean hasDates() {
        return true;
    }

    /** Whether the rows have elapsed time, which charts show in seconds. */
    default boolean isElapsed() {
        return false;
    }
}
