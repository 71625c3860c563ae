package io.landfall.totals.query;

import io.landfall.contract.internal.total.Measure;

/**
 * "The last value counts", in SQL that both Spark and PostgreSQL read; likewise the first one. An empty value replaces none, and a
 * row without a time is never the first or last.
 *
 * @param time a term that orders the rows; {@link #replacedAt} needs an integer
 * @param among the terms that are equal in rows that replace each other, with commas
 */
public record CountedTimes(String value, String time, String among) {

    /** The condition for the rows that a summary counts. */
    public String counts(Measure.Summary summary) {
        return switch (summary) {
            case FIRST -> time + " = " + filled("min", "");
            case LAST -> time + " = " + filled("max", "");
            case SUM, AVERAGED, MEAN, NONE -> "true";
        };
    }

    /** The time of the nearest value that counts instead of a row's; NULL if there is none. */
    public String replacedAt(Measure.Summary summary) {
        String before = " NULLS LAST RANGE BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING";
        return switch (summary) {
            case FIRST -> filled("max", " ORDER BY " + time + " ASC" + before);
            case LAST -> filled("min", " ORDER BY " + time + " DESC" + before);
            case SUM, AVERAGED, MEAN, NONE -> "CAST(NULL AS BIGINT)";
        };
    }

    private String filled(String extreme, String frame) {
        return "%s(CASE WHEN %s IS NOT NULL THEN %s END) OVER (PARTITION BY %s%s)"
                .formatted(extreme, value, time, among, frame);
    }
}
