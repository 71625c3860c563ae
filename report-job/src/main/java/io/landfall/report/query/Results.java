package io.landfall.report.query;

import io.landfall.contract.form.ChartFile;

/** What a template can show. */
public interface Results {
    /** Begins the names of the points of charts among the results. */
    String CHART = "chart:";

    /** The rows of a query or table; after {@link #CHART}, the points of a chart over time. */
    ResultTable result(String name);

    /** What the form says of a chart. */
    ChartFile chart(String name);

    /** False for a chart of one channel against another, whose points have thousandths of that other one for milliseconds. */
    default boolean isOverTime(String chart) {
        return true;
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
