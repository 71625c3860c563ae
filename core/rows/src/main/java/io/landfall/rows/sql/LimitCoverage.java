package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.Terms;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How much of its phase a limit was measured in, and whether it could have been broken in the rest. A formula has the gaps of its inputs.
 * In a gap of what decides the phase, the run may be in any phase. The tables are those of the limit that was read last.
 */
final class LimitCoverage {
    /** The rows for {@link LimitSql}, with {@code _applies}, which is empty only where the phase is not known. */
    static final String ROWS = "_landfall_judged";

    /** The times in which the limit may apply, as {@code _start} and {@code _end}. */
    private static final String PHASE = "_landfall_phase";

    private final SqlEngine engine;
    private final Evaluation evaluation;
    private final RunGaps run;
    private final LimitSql sql;
    private final Limit limit;
    private final List<String> channels;
    private final String gaps;
    private final boolean hasGaps;

    /** The gaps, and the times in which the phase is not known. */
    private final String unmeasured;

    /** Reads the run. Inputs that are not among the stored columns, since the contract's SQL drops them, have no known gaps. */
    LimitCoverage(SqlEngine engine, Evaluation evaluation, RunGaps run, LimitSql sql, Set<String> stored)
            throws SQLException {
        this.engine = engine;
        this.evaluation = evaluation;
        this.run = run;
        this.sql = sql;
        this.limit = sql.limit();
        this.channels = evaluation.withInputs(limit.column()).stream()
                .filter(column -> column.equals(limit.column()) || isRecorded(column, stored))
                .toList();
        this.gaps = run.in(channels);
        this.hasGaps = any(gaps);
        if (limit.phase().isPresent()) {
            List<String> inputs = deciding().stream()
                    .flatMap(column -> evaluation.withInputs(column).stream())
                    .filter(column -> isRecorded(column, stored))
                    .toList();
            String unknown = RunGaps.tooLong(run.in(inputs), limit);
            this.unmeasured = "(FROM " + gaps + " UNION FROM " + unknown + ")";
            readPhase(unknown, hasPlaceholder(inputs));
        } else {
            this.unmeasured = gaps;
            view(ROWS, "SELECT *, true AS _applies FROM " + readings());
            view(PHASE, "FROM " + RunGaps.SPAN);
        }
    }

    /** A formula such as {@code IF([x] > 5, 1, 0)} has a value for a placeholder. That value must not end an exceedance. */
    private String readings() throws SQLException {
        return "(SELECT * REPLACE (if(%s AND %s = 0, NULL, %3$s) AS %3$s) FROM %4$s)"
                .formatted(
                        hasPlaceholder(evaluation.withInputs(limit.column())),
                        sql.side(),
                        Terms.name(limit.column()),
                        run.inPieces(limit));
    }

    private String hasPlaceholder(Collection<String> columns) {
        return columns.stream()
                .map(column -> " OR " + sql.placeholders().sql(column, Terms.reading(column), "DOUBLE"))
                .collect(Collectors.joining("", "(false", ")"));
    }

    private boolean isRecorded(String column, Set<String> stored) {
        return stored.contains(column) && !evaluation.computed().contains(column);
    }

    private List<Phases.Phase> phases() {
        return sql.phaseColumn().flatMap(evaluation::phasesOf).map(Phases::list).orElse(List.of());
    }

    /** The columns in the conditions of the limit's phase and of those before it; else the phase's own, unless SQL adds it. */
    private List<String> deciding() throws SQLException {
        if (phases().isEmpty()) {
            return sql.phaseColumn().filter(engine.columns("input")::containsKey).stream()
                    .toList();
        }
        int own = phases().stream()
                .map(phase -> Optional.of(phase.name()))
                .toList()
                .lastIndexOf(limit.phase());
        return phases().subList(0, own + 1).stream()
                .flatMap(phase -> phase.when().stream())
                .flatMap(when -> evaluation.columnsIn(when).stream())
                .distinct()
                .toList();
    }

    /**
     * A term for whether a row without a phase may be in the limit's: all rows should have one, or a channel has had no reading yet. Where
     * the file names the phases, it may unless the names around it are others.
     */
    private String isPhaseUnknown() throws SQLException {
        if (phases().isEmpty()) {
            return evaluation.computed().containsAll(deciding()) ? "false" : """
                    greatest(lag(%1$s IGNORE NULLS) OVER (PARTITION BY _member ORDER BY _row),
                      lead(%1$s IGNORE NULLS) OVER (PARTITION BY _member ORDER BY _row)) IS NOT FALSE""".formatted(sql.applies());
        }
        if (phases().stream().anyMatch(phase -> phase.when().isEmpty())) {
            return "true";
        }
        return deciding().stream()
                .map(column -> " OR coalesce(_row < (SELECT min(_row) FROM input WHERE " + Terms.name(column)
                        + " IS NOT NULL), true)")
                .collect(Collectors.joining("", "(false", ")"));
    }

    private void readPhase(String unknown, String isUndecided) throws SQLException {
        String rows = any(unknown)
                ? readings() + " ASOF LEFT JOIN " + merged(unknown, ">=") + " ON _clock > _from"
                : "(SELECT *, NULL AS _to FROM " + readings() + ")";
        view(
                ROWS,
                "SELECT *, CASE WHEN _clock < _to OR %4$s OR (%1$s IS NULL AND %2$s) THEN NULL ELSE %1$s IS TRUE END AS _applies FROM %3$s"
                        .formatted(sql.applies(), isPhaseUnknown(), rows, isUndecided));
        String stretches = """
                (SELECT min(_clock) AS _from, max(_clock) AS _to
                  FROM (SELECT _clock, _applies, count(*) FILTER (_applies IS FALSE) OVER (ORDER BY _row) AS _stretch
                    FROM %s WHERE isfinite(_clock)) WHERE _applies GROUP BY _stretch
                  UNION SELECT greatest(_from, _start), least(_to, _end) FROM %s, %s)
                """.formatted(ROWS, unknown, RunGaps.SPAN);
        view(PHASE, "SELECT _from AS _start, _to AS _end FROM " + merged(stretches, ">"));
    }

    /**
     * Joins the spans that overlap.
     *
     * @param isApart compares the start of a span with the end of those before it. Gaps with one reading between them stay apart
     */
    private static String merged(String spans, String isApart) {
        return """
                (SELECT min(_from) AS _from, max(_to) AS _to
                  FROM (SELECT *, count(*) FILTER (_from %s _reached) OVER (ORDER BY _from, _to) AS _group
                    FROM (SELECT *, max(_to) OVER (ORDER BY _from, _to ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS _reached FROM %s))
                  GROUP BY _group)
                """.formatted(isApart, spans);
    }

    /** The parts of some gaps that are in the phase, with {@code _since} and {@code _length}. */
    private static String inPhase(String some) {
        return "(SELECT greatest(_from, _start) AS _since, round(least(_to, _end) - _since, 6) AS _length FROM "
                + merged(some, ">=") + " JOIN " + PHASE + " ON _from < _end AND _to > _start)";
    }

    /** A query for one row: the worst reading with its row and time, the measured share, and the longest gap. Allowed gaps count, too. */
    String figures() throws SQLException {
        String worst = """
                SELECT first(_reading) AS _worst, first(_row) AS _at, first(_seconds) FROM (SELECT _row, _seconds, %s AS _reading FROM %s
                  WHERE _applies AND _reading IS NOT NULL ORDER BY %s DESC, _row LIMIT 1)
                """.formatted(sql.reading(), ROWS, sql.excess("_reading"));
        String missing = any(unmeasured)
                ? "SELECT coalesce(sum(_length) / (SELECT nullif(sum(_end - _start), 0) FROM " + PHASE
                        + "), 0), coalesce(max(_length), 0) FROM " + inPhase(unmeasured)
                : run.hasTime() ? "SELECT 0, 0" : "SELECT NULL, NULL";
        return "SELECT w.*, if(_worst IS NULL, 0, abs(round(1 - _share, 9))), _longest FROM (" + worst + ") w, ("
                + missing + ") m(_share, _longest)";
    }

    /** Why missing data may hide an exceedance. A gap that is shorter than the limit's seconds has no room for one. */
    Optional<Message> doubt() throws SQLException {
        String beyond = "(SELECT _row, _clock FROM " + ROWS + " WHERE _applies AND " + sql.side() + " <> 0)";
        if (hasGaps) {
            Optional<Message> longest = longest(gaps);
            if (longest.isPresent()) {
                return longest;
            }
            if (any(beyond + " JOIN " + gaps + " ON _clock >= _from AND _clock <= _to")) {
                return Optional.of(Message.of("verdict.at-gap"));
            }
        }
        // A file of a zip has edges of its own, unless the next one goes on where it ends.
        String edges = """
                SELECT unnest([if(lag(_to) OVER w <= _from, NULL, _first), if(lead(_from) OVER w >= _to, NULL, _last)])
                FROM (SELECT min(_row) AS _first, max(_row) AS _last, min(_seconds) AS _from, max(_seconds) AS _to
                  FROM %s WHERE %s IS NOT NULL GROUP BY _member) WINDOW w AS (ORDER BY _first)
                """.formatted(ROWS, sql.reading());
        return any(beyond + " WHERE _row IN (" + edges + ")")
                ? Optional.of(Message.of("verdict.at-edge"))
                : Optional.empty();
    }

    /** Names the longest time that the limit does not allow in which its channel or its phase is not known. */
    Optional<Message> longestUnmeasured() throws SQLException {
        return any(unmeasured) ? longest(unmeasured) : Optional.empty();
    }

    /** Names the longest of some gaps in the phase that the limit does not allow. */
    private Optional<Message> longest(String some) throws SQLException {
        List<List<String>> found = engine.texts("SELECT _length, round(_since, 6) FROM "
                + inPhase(RunGaps.tooLong(some, limit)) + " WHERE _length >= " + Terms.number(limit.seconds())
                + " ORDER BY _length DESC, _since LIMIT 1");
        if (found.isEmpty()) {
            return Optional.empty();
        }
        List<String> gap = found.get(0);
        return Optional.of(run.doubt(channels, new BigDecimal(gap.get(1)), new BigDecimal(gap.get(0))));
    }

    private boolean any(String rows) throws SQLException {
        return engine.number("SELECT count(*) FROM " + rows) > 0;
    }

    private void view(String name, String query) throws SQLException {
        engine.execute("CREATE OR REPLACE VIEW " + name + " AS " + query);
    }
}
