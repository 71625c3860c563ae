package io.landfall.rows.sql.recording;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Gives each row the first phase whose condition holds. Where a condition before it has no value, the phase is not known and stays
 * empty: a missing channel must not put the row into the last phase.
 */
public final class PhaseSql {
    private PhaseSql() {}

    /**
     * A phase.
     *
     * @param condition a term of SQL; {@code true} for all other rows
     */
    public record Case(String name, String condition) {}

    /**
     * A query for all columns of a relation with {@code _row}, and the phase as {@code _phase}.
     *
     * @param seconds a stretch that is shorter, from its first row to its last, joins the phase before it, and at the start of the
     *     file the one after it. Unless it is 0, the relation needs {@link SecondsSql#SECONDS}
     */
    public static String of(String from, List<Case> phases, Number seconds) {
        // An empty text is "no phase fits", which can be too short like any phase.
        String fitting = phases.stream()
                .map(phase -> " WHEN (%1$s\n) THEN %2$s WHEN (%1$s\n) IS NULL THEN NULL"
                        .formatted(phase.condition(), Terms.text(phase.name())))
                .collect(Collectors.joining("", "CASE", " ELSE '' END"));
        if (seconds.doubleValue() == 0) {
            return "SELECT *, nullif(" + fitting + ", '') AS _phase FROM " + from;
        }
        String lasts = Terms.lasts(
                "min(_seconds) OVER (PARTITION BY _stretch)", "max(_seconds) OVER (PARTITION BY _stretch)", seconds);
        return """
                SELECT * EXCLUDE (_fitting, _begins, _stretch, _lasting), CASE WHEN _fitting IS NOT NULL THEN nullif(coalesce(
                  last_value(_lasting IGNORE NULLS) OVER (ORDER BY _row),
                  first_value(_lasting IGNORE NULLS) OVER (ORDER BY _row ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING)), '')
                  END AS _phase
                FROM (SELECT *, CASE WHEN %3$s THEN _fitting END AS _lasting
                  FROM (SELECT *, sum(CAST(_begins AS INTEGER)) OVER (ORDER BY _row) AS _stretch
                    FROM (SELECT *, _fitting IS DISTINCT FROM lag(_fitting) OVER (ORDER BY _row) AS _begins
                      FROM (SELECT *, %2$s AS _fitting FROM %1$s))))
                """.formatted(from, fitting, lasts);
    }
}
