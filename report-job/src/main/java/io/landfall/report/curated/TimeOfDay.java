package io.landfall.report.curated;

import static org.apache.spark.sql.functions.call_function;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.lag;
import static org.apache.spark.sql.functions.make_dt_interval;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.min;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.unix_seconds;
import static org.apache.spark.sql.functions.when;

import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.expressions.Window;
import org.apache.spark.sql.expressions.WindowSpec;

/** Joins a day and a time of day to a timestamp that goes on past midnight, also where the day stays the same. */
public final class TimeOfDay {
    /** A clock that goes back by more seconds has passed midnight. */
    private static final int MAX_STEP_BACK = 12 * 3600;

    /** A clock that goes ahead by more seconds belongs to a late row from before midnight. */
    private static final int MAX_STEP_AHEAD = 23 * 3600;

    private TimeOfDay() {}

    /** The timestamp of rows that don't {@linkplain #mayPassMidnight pass midnight}. */
    public static Column onDay(Column day, Column clock) {
        return call_function("make_timestamp_ntz", day, clock);
    }

    /** Runs one query. Few runs span half a day, and only those need {@link #addTo}, which sorts all rows for each query. */
    public static boolean mayPassMidnight(Dataset<Row> rows, Column day, Column clock) {
        Column seconds = unix_seconds(onDay(day, clock).cast("timestamp"));
        return !rows.groupBy(col(CuratedRows.FILE_ID), day.as("_day"))
                .agg(max(seconds).minus(min(seconds)).as("_span"))
                .filter(col("_span").gt(MAX_STEP_BACK))
                .isEmpty();
    }

    /** The rows with the timestamp in a new column. */
    public static Dataset<Row> addTo(Dataset<Row> rows, String name, Column day, Column clock) {
        WindowSpec inFile = Window.partitionBy(col(CuratedRows.FILE_ID), day).orderBy("_row");
        Column time = onDay(day, clock);
        Column seconds = unix_seconds(time.cast("timestamp"));
        Column days = sum(when(col(name).lt(-MAX_STEP_BACK), 1)
                        .when(col(name).gt(MAX_STEP_AHEAD), -1)
                        .otherwise(0))
                .over(inFile.rowsBetween(Window.unboundedPreceding(), Window.currentRow()));
        return rows.withColumn(name, seconds.minus(lag(seconds, 1, null, true).over(inFile)))
                .withColumn(name, time.plus(make_dt_interval(days.cast("int"))));
    }
}
