package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Field;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code chart-limits.js} paints around the curves of runs.
 *
 * @param tooManyPhases whether the phases are left out for their number
 */
record Bands(List<Line> limits, List<Beyond> exceedances, List<Phase> phases, boolean tooManyPhases) {

    /** One side of a limit. The phase is empty if it holds all the time. */
    record Line(String column, double value, String phase) {}

    /** The time of an exceedance. */
    record Beyond(String column, double from, double to) {}

    /** From its first row to its last. */
    record Phase(String name, double from, double to) {}

    /** Of one run. */
    static Bands of(ShownRows run, Series.Span span) throws SQLException {
        List<Beyond> exceedances = new ArrayList<>();
        for (RunLimits.Exceedance found : new RunLimits(run).exceedances(Integer.MAX_VALUE)) {
            found.from()
                    .x()
                    .flatMap(from -> found.to().x().map(to -> new Beyond(found.column(), from, to)))
                    .filter(beyond -> beyond.to() >= span.from() && beyond.from() <= span.to())
                    .ifPresent(exceedances::add);
        }
        List<Phase> phases = phases(run, span);
        boolean tooMany = phases.size() > Series.STEPS;
        return new Bands(lines(run), exceedances, tooMany ? List.of() : phases, tooMany);
    }

    /** The limits that hold all the time in each of some runs. */
    static Bands shared(Collection<ShownRows> runs) throws SQLException {
        List<Line> all = new ArrayList<>();
        for (ShownRows run : runs) {
            all.addAll(lines(run));
        }
        List<Line> shared = all.stream()
                .distinct()
                .filter(line -> line.phase().isEmpty() && Collections.frequency(all, line) == runs.size())
                .toList();
        return new Bands(shared, List.of(), List.of(), false);
    }

    private static List<Line> lines(ShownRows run) throws SQLException {
        return new RunLimits(run)
                .limitsWithoutClock().stream()
                        .flatMap(limit -> Stream.concat(limit.atLeast().stream(), limit.atMost().stream())
                                .map(value -> new Line(limit.column(), value, limit.phase())))
                        .distinct()
                        .toList();
    }

    private static List<Phase> phases(ShownRows run, Series.Span span) throws SQLException {
        Optional<Field> phase = run.phase();
        if (phase.isEmpty()) {
            return List.of();
        }
        // A row without a phase ends one, too.
        String sql = """
                SELECT name, min(x), max(x) FROM (
                  SELECT name, x, count(*) FILTER (WHERE begins) OVER (ORDER BY _row) AS number FROM (
                    SELECT _row, %1$s AS name, %2$s AS x, %1$s IS DISTINCT FROM lag(%1$s) OVER (ORDER BY _row) AS begins FROM %3$s)
                  AS marked) AS numbered
                WHERE name <> '' GROUP BY number, name HAVING max(x) >= ? AND min(x) <= ? ORDER BY number LIMIT ?""".formatted(phase.get().term(), run.time(), run.source());
        return run.queries()
                .rows(
                        sql,
                        row -> new Phase(row.getString(1), row.getDouble(2), row.getDouble(3)),
                        span.from(),
                        span.to(),
                        Series.STEPS + 1);
    }
}
