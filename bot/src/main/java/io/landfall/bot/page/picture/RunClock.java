package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Field;
import io.landfall.contract.internal.recording.TimeBase;
import java.util.List;
import java.util.Optional;

/**
 * The time of a recording in PostgreSQL.
 *
 * @param axis its own clock; a time of day goes on after midnight
 * @param unit of the coordinates of that axis
 * @param timeOfDay the terms of a time whose days must be counted
 */
record RunClock(Field axis, TimeBase.Unit unit, Optional<Terms> timeOfDay) {

    private static final String ANY_DAY = "date '1970-01-01'";
    private static final String DAY =
            "coalesce(%1$s, max(%1$s) OVER (PARTITION BY _file ORDER BY _row), min(%1$s) OVER (PARTITION BY _file), "
                    + ANY_DAY + ")::date";

    /** A time of day and its date in SQL. */
    record Terms(String time, String day) {}

    /** Empty if no published file has the column. */
    static Optional<RunClock> of(TimeBase time, List<Field> fields) {
        return ShownRows.named(fields, time.column())
                .filter(field -> field.kind() != Field.Kind.TEXT)
                .map(field -> of(time, field, fields));
    }

    private static RunClock of(TimeBase time, Field field, List<Field> fields) {
        if (time instanceof TimeBase.Elapsed elapsed && field.kind() == Field.Kind.NUMBER) {
            String seconds = inSeconds(field.coordinate(), elapsed.unit());
            return elapsed.since1970()
                    ? clock(
                            field,
                            Field.Kind.INSTANT,
                            "CASE WHEN abs(%1$s) < 1e11 THEN to_timestamp(%1$s) END".formatted(seconds))
                    : new RunClock(field, elapsed.unit(), Optional.empty());
        }
        if (field.kind() != Field.Kind.TIME) {
            return clock(field, field.kind(), field.term());
        }
        Optional<String> date = time instanceof TimeBase.TimeOfDay dated ? dated.date() : Optional.empty();
        Optional<Field> day =
                date.flatMap(name -> ShownRows.named(fields, name)).filter(Field::hasMonths);
        Field.Kind kind = day.isPresent() ? Field.Kind.TIMESTAMP : Field.Kind.TIME;
        return new RunClock(
                new Field(field.name(), field.title(), kind, "(_day + _days + " + field.term() + ")"),
                TimeBase.Unit.SECONDS,
                Optional.of(new Terms(
                        field.term(),
                        day.map(found -> DAY.formatted(found.term())).orElse(ANY_DAY))));
    }

    private static RunClock clock(Field field, Field.Kind kind, String term) {
        return new RunClock(
                new Field(field.name(), field.title(), kind, term), TimeBase.Unit.SECONDS, Optional.empty());
    }

    private static String inSeconds(String term, TimeBase.Unit unit) {
        return "(" + term + ") * " + unit.factor() + " / " + unit.divisor();
    }

    /** A table with its condition, with what the axis needs. */
    String source(String rows) {
        // As in the SQL step and in reports: within one date, a clock that goes back by more than 12 hours has passed
        // midnight, and one that
        // goes ahead by more than 23 belongs to a late row from before it.
        return timeOfDay
                .map(terms -> """
                (SELECT *, sum(CASE WHEN _step < '-12 hours' THEN 1 WHEN _step > '23 hours' THEN -1 ELSE 0 END)
                   OVER (PARTITION BY _file, _day ORDER BY _row)::integer AS _days
                 FROM (SELECT *, %1$s - lag(%1$s) OVER (PARTITION BY _file, _day, %1$s IS NULL ORDER BY _row) AS _step
                   FROM (SELECT *, %2$s AS _day FROM %3$s) AS dated) AS stepped) AS timed WHERE true""".formatted(terms.time(), terms.day(), rows))
                .orElse(rows);
    }

    /** The axis of seconds since a coordinate. Times since 1970 are exact only to a microsecond. */
    Field since(double start) {
        String seconds = inSeconds(axis.coordinate() + " - (" + start + ")::float8", unit);
        return new Field(
                axis.name(),
                axis.title(),
                Field.Kind.NUMBER,
                "(round(%1$s * %2$s) / %2$s)".formatted(seconds, axis.kind() == Field.Kind.NUMBER ? "1e9" : "1e6"));
    }
}
