package io.landfall.totals.figure;

import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * All rows of some files, with further columns that depend on the rows before them. The SQL is what PostgreSQL, Spark and DuckDB
 * share, so it has no {@code IGNORE NULLS}.
 */
final class RowWindows {
    private static final long HOUR_MICROS = 3_600_000_000L;
    private static final String SO_FAR = "ORDER BY _row ROWS UNBOUNDED PRECEDING";

    private final DatasetRows rows;
    private final Map<String, String> names = new HashMap<>();
    private String query;

    /** Takes values of {@code _file}. */
    RowWindows(DatasetRows rows, Collection<String> files) {
        this.rows = rows;
        this.query = "SELECT * FROM %s WHERE _file IN (%s)"
                .formatted(
                        rows.table(), files.stream().map(id -> "'" + id + "'").collect(Collectors.joining(", ")));
    }

    /** A query for the rows, with all columns that were added so far. */
    String query() {
        return query;
    }

    /** Adds a column, and returns its name. */
    String add(String term) {
        return names.computeIfAbsent(term, any -> {
            String name = "_added" + names.size();
            query = "SELECT *, %s AS %s FROM (%s) AS with%2$s".formatted(term, name, query);
            return name;
        });
    }

    /** This value, or else the last one before it. */
    String held(String term) {
        String value = add(term);
        String count = add("count(%s) OVER (PARTITION BY _file %s)".formatted(value, SO_FAR));
        return add("max(%s) OVER (PARTITION BY _file, %s)".formatted(value, count));
    }

    /** As in a column, a reading holds only for later times: the members of a zip may be channels, each with the whole time of the run. */
    String lastReading(String term) {
        if (!hasTime()) {
            return held(term);
        }
        String value = add(term);
        String readAt = held("CASE WHEN %s IS NOT NULL THEN %s END".formatted(value, seconds()));
        return add("CASE WHEN %s IS NULL AND %s > %s THEN NULL ELSE %s END"
                .formatted(value, readAt, seconds(), held(term)));
    }

    /** A row's place in the order of time. Rows without a time stand first if {@code areUntimedFirst}, or else last. */
    String placeInTime(boolean areUntimedFirst) {
        return hasTime()
                ? add("row_number() OVER (PARTITION BY _file ORDER BY %s NULLS %s, _row)"
                        .formatted(seconds(), areUntimedFirst ? "FIRST" : "LAST"))
                : "_row";
    }

    private boolean hasTime() {
        return Recording.timeOf(rows.rules().contract()).isPresent();
    }

    /** The first row of its file whose time is more than a second before that of the row before; NULL if there is none. */
    String firstStepBack() {
        String isBack = add("CASE WHEN %s < -1 THEN _row END".formatted(step(seconds(), "_file")));
        return add("min(%s) OVER (PARTITION BY _file)".formatted(isBack));
    }

    /** What {@code SECONDS()} is in a column: the elapsed time, or else the time since the first row that has one. */
    String seconds() {
        TimeBase time = Recording.timeOf(rows.rules().contract()).orElseThrow();
        if (time instanceof TimeBase.Elapsed elapsed) {
            return add("%s * %s / %s"
                    .formatted(
                            rows.floating(time.column()),
                            elapsed.unit().factor(),
                            elapsed.unit().divisor()));
        }
        String micros = time instanceof TimeBase.TimeOfDay clock ? pastMidnight(clock) : add(rows.clock(time.column()));
        return add("CAST(%s - %s AS %s) / 1000000".formatted(micros, first(micros), rows.doubleType()));
    }

    /** Within one date, a clock that goes back by more than 12 hours has passed midnight. One that goes ahead by 23 is of a late row. */
    private String pastMidnight(TimeBase.TimeOfDay time) {
        String clock = add(rows.clock(time.column()));
        String day = add(time.date()
                .map(date -> held(rows.clock(date)))
                .map(date -> "coalesce(%s, %s, 0)".formatted(date, first(date)))
                .orElse("0"));
        String days = add(
                "sum(CASE WHEN %1$s < %2$s THEN 1 WHEN %1$s > %3$s THEN -1 ELSE 0 END) OVER (PARTITION BY _file, %4$s %5$s)"
                        .formatted(step(clock, "_file, " + day), -12 * HOUR_MICROS, 23 * HOUR_MICROS, day, SO_FAR));
        return add("%s + %s + %s * %s".formatted(day, clock, days, 24 * HOUR_MICROS));
    }

    private String step(String column, String among) {
        return add("%1$s - lag(%1$s) OVER (PARTITION BY %2$s, %1$s IS NULL ORDER BY _row)".formatted(column, among));
    }

    private String first(String column) {
        String row = add("min(CASE WHEN %s IS NOT NULL THEN _row END) OVER (PARTITION BY _file)".formatted(column));
        return add("max(CASE WHEN _row = %s THEN %s END) OVER (PARTITION BY _file)".formatted(row, column));
    }
}
