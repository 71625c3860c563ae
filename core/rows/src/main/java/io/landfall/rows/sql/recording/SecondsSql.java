package io.landfall.rows.sql.recording;

import io.landfall.contract.internal.recording.TimeBase;
import java.util.List;

/**
 * The time of each row in seconds: the value of an elapsed column, else the time since the first row that has one. Clocks are
 * subtracted as integers and divided last, so the result is the DOUBLE that is nearest to the true time.
 */
public final class SecondsSql {
    /** The name of the column that is added. */
    public static final String SECONDS = "_seconds";

    private static final long HOUR_MICROS = 3_600_000_000L;

    private SecondsSql() {}

    /** The columns that the time is computed from. */
    public static List<String> columns(TimeBase time) {
        return time instanceof TimeBase.TimeOfDay clock && clock.date().isPresent()
                ? List.of(clock.column(), clock.date().get())
                : List.of(time.column());
    }

    /** A query for all columns of a relation with {@code _row}, and {@link #SECONDS}. */
    public static String of(String from, TimeBase time) {
        String column = Terms.name(time.column());
        if (time instanceof TimeBase.Elapsed elapsed) {
            String value = Terms.reading(time.column());
            String seconds = elapsed.unit().factor() == 1
                    ? value + " / " + elapsed.unit().divisor()
                    : "round(" + value + " * " + elapsed.unit().factor() + ", 9)";
            return "SELECT *, " + seconds + " AS _seconds FROM " + from;
        }
        String micros = time instanceof TimeBase.TimeOfDay clock
                ? pastMidnight(from, clock)
                : "SELECT *, epoch_us(" + column + ") AS _micros FROM " + from;
        return "SELECT * EXCLUDE (_micros), (_micros - first_value(_micros IGNORE NULLS) OVER (ORDER BY _row)) / 1e6"
                + " AS _seconds FROM (" + micros + ")";
    }

    /**
     * As in reports: within one date, a clock that goes back by more than 12 hours has passed midnight, and one that goes ahead by
     * more than 23 belongs to a late row from before it. A row without a date has the one before it.
     */
    private static String pastMidnight(String from, TimeBase.TimeOfDay time) {
        String day = time.date().map(date -> """
                        coalesce(epoch_us(CAST(coalesce(last_value(%1$s IGNORE NULLS) OVER (ORDER BY _row),
                          first_value(%1$s IGNORE NULLS) OVER (ORDER BY _row ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING))
                          AS DATE)), 0)""".formatted(Terms.name(date))).orElse("0");
        return """
                SELECT * EXCLUDE (_day, _clock, _step), _day + _clock + 24 * %4$s * CAST(
                  sum(CASE WHEN _step < -12 * %4$s THEN 1 WHEN _step > 23 * %4$s THEN -1 ELSE 0 END)
                    OVER (PARTITION BY _day ORDER BY _row) AS BIGINT) AS _micros
                FROM (SELECT *, _clock - lag(_clock IGNORE NULLS) OVER (PARTITION BY _day ORDER BY _row) AS _step
                  FROM (SELECT *, %2$s AS _day, epoch_us(%3$s) AS _clock FROM %1$s))
                """.formatted(from, day, Terms.name(time.column()), HOUR_MICROS);
    }
}
