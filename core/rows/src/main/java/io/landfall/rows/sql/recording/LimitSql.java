package io.landfall.rows.sql.recording;

import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.recording.Placeholders;
import java.util.Optional;

/**
 * Finds the exceedances of a limit: readings that follow each other strictly beyond the same bound. Empty cells interrupt none, and
 * a gap or a row of another phase does. The relation needs {@code _row}, {@link SecondsSql#SECONDS}, and {@code _piece}, which changes at
 * each gap.
 *
 * @param phaseColumn that of the dataset
 */
public record LimitSql(Limit limit, Optional<String> phaseColumn, Placeholders placeholders) {
    /** A term for whether a row has a placeholder for its reading. */
    public String isPlaceholder() {
        return placeholders.sql(limit.column(), Terms.reading(limit.column()), "DOUBLE");
    }

    /** A term for the reading of a row; empty if it has none. */
    public String reading() {
        return "if(" + isPlaceholder() + ", NULL, " + Terms.reading(limit.column()) + ")";
    }

    /** A term for how far a value is beyond the limit; negative within it. */
    public String excess(String value) {
        return "greatest(%1$s - %2$s, %3$s - %1$s)"
                .formatted(
                        value,
                        limit.atMost().map(Terms::number).orElse("NULL"),
                        limit.atLeast().map(Terms::number).orElse("NULL"));
    }

    /** A term that is 1 above the limit, -1 below it, 0 within it, and empty without a reading. */
    public String side() {
        String reading = reading();
        String above = limit.atMost()
                .map(Terms::number)
                .map(most -> Terms.isAbove(reading, most, Terms.sizeOfResult(most)))
                .orElse("false");
        String below = limit.atLeast()
                .map(Terms::number)
                .map(least -> Terms.isAbove(least, reading, Terms.sizeOfResult(least)))
                .orElse("false");
        return "CASE WHEN %s THEN 1 WHEN %s THEN -1 WHEN %s IS NOT NULL THEN 0 END".formatted(above, below, reading);
    }

    /** A term for whether the limit applies to a row; empty if that depends on a phase, and the row has none. */
    public String applies() {
        String phase = "CAST(" + phaseColumn.map(Terms::name).orElse("NULL") + " AS VARCHAR)";
        return limit.phase()
                .map(name -> "(" + phase + " = " + Terms.text(name) + ")")
                .orElse("true");
    }

    /** A query for {@code from_row, to_row, peak_row, from_s, to_s, peak_s, peak}, in the order of the rows. */
    public String exceedances(String from) {
        return "SELECT * EXCLUDE (excess, lasts) FROM (" + stretches(from, applies())
                + ") WHERE lasts ORDER BY from_row";
    }

    /**
     * The same for all stretches beyond the limit. {@code excess} is how far the peak is beyond it. {@code lasts} is whether the
     * stretch is long enough, and empty if a time is missing or goes back so that this is not known.
     *
     * @param applies a term for the rows that are judged
     */
    public String stretches(String from, String applies) {
        String lasts = limit.seconds().signum() == 0
                ? "true"
                : "CASE WHEN " + Terms.lasts("from_s", "to_s", limit.seconds())
                        + " THEN true WHEN from_row = to_row OR (timed AND to_s >= from_s AND NOT ("
                        + Terms.lasts("earliest", "latest", limit.seconds()) + ")) THEN false END";
        return """
                SELECT * EXCLUDE (timed, earliest, latest), %s AS excess, %s AS lasts
                FROM (SELECT min(_row) AS from_row, max(_row) AS to_row, arg_max(_row, (_side * _reading, -_row)) AS peak_row,
                    arg_min(_seconds, _row) AS from_s, arg_max(_seconds, _row) AS to_s,
                    arg_max_null(_seconds, (_side * _reading, -_row)) AS peak_s, _side * max(_side * _reading) AS peak,
                    arg_min_null(_seconds, _row) + arg_max_null(_seconds, _row) IS NOT NULL AS timed,
                             min(_seconds) AS earliest, max(_seconds) AS latest
                  FROM (SELECT *, _number - row_number() OVER (PARTITION BY _side ORDER BY _row) AS _stretch
                    FROM (SELECT *, row_number() OVER (ORDER BY _row) AS _number
                      FROM (SELECT _row, _seconds, _piece, %s AS _reading, CASE WHEN %s THEN %s ELSE 0 END AS _side FROM %s)
                      WHERE _side IS NOT NULL)
                    WHERE _side <> 0)
                  GROUP BY _side, _stretch, _piece)
                """.formatted(excess("peak"), lasts, reading(), applies, side(), from);
    }
}
