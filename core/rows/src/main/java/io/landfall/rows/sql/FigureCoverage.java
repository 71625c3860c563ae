package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.totals.figure.Figure;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a run has all that a figure reads. Each of its columns is checked in its phase as a limit on that channel would be. No single
 * reading shows whether a figure keeps its bounds, so each one that is missing matters.
 */
final class FigureCoverage {
    /** Below each reading. */
    private static final BigDecimal LOWEST = new BigDecimal("-1e300");

    private final SqlEngine engine;
    private final SqlRequest request;
    private final RunGaps gaps;
    private final RejectedReadings rejected;
    private final Set<String> storedColumns;

    /**
     * What was measured of a figure or of one of its inputs.
     *
     * @param doubt why its value may be wrong
     * @param longestGap in seconds; empty if the run has no time
     */
    record Found(Optional<Message> doubt, Optional<Double> share, Optional<Double> longestGap) {}

    FigureCoverage(
            SqlEngine engine, SqlRequest request, RunGaps gaps, RejectedReadings rejected, Set<String> storedColumns) {
        this.engine = engine;
        this.request = request;
        this.gaps = gaps;
        this.rejected = rejected;
        this.storedColumns = storedColumns;
    }

    /** The first doubt, the least share and the longest gap among its inputs. */
    Found of(Figure figure, Optional<BigDecimal> allowedGap) throws SQLException {
        List<Found> all = new ArrayList<>();
        for (Figure.Input input : figure.inputs()) {
            all.add(of(input, allowedGap));
        }
        return new Found(
                all.stream().flatMap(found -> found.doubt.stream()).findFirst(),
                all.stream().flatMap(found -> found.share.stream()).min(Comparator.naturalOrder()),
                all.stream().flatMap(found -> found.longestGap.stream()).max(Comparator.naturalOrder()));
    }

    /**
     * Why the channel of a limit may be wrong although its own phase was measured: its formulas have aggregates, which read other rows.
     * A duration or a conditional sum needs all that its figure would. Others, such as the mean that zeroes a gauge, bear single missing readings, but no gap.
     */
    Optional<Message> doubtOfAggregates(Limit limit) throws SQLException {
        for (ColumnAggregate aggregate : ColumnAggregate.in(limit.column(), request)) {
            for (Figure.Input input : aggregate.inputs()) {
                Optional<Message> doubt =
                        aggregate.addsChosenRows() ? of(input, limit.gap()).doubt() : gap(input, limit.gap());
                if (doubt.isPresent()) {
                    return doubt;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Message> gap(Figure.Input input, Optional<BigDecimal> allowedGap) throws SQLException {
        return coverage(unbounded(input, allowedGap)).longestUnmeasured().map(why -> about(input, why));
    }

    private LimitSql unbounded(Figure.Input input, Optional<BigDecimal> allowedGap) throws SQLException {
        return sql(new Limit(
                input.column().orElse("_row"),
                Optional.empty(),
                Optional.empty(),
                BigDecimal.ZERO,
                spelled(input.phase()),
                allowedGap,
                Limit.Formulas.NONE));
    }

    /** A formula finds a phase in any case, and a limit only as the rows spell it. */
    private Optional<String> spelled(Optional<String> phase) throws SQLException {
        Optional<String> column = request.scope().phase();
        if (phase.isEmpty() || column.isEmpty()) {
            return phase;
        }
        String query = """
                SELECT _spelling FROM (SELECT CAST(%s AS VARCHAR) AS _spelling FROM %s)
                WHERE lower(_spelling) = lower(%s) ORDER BY _spelling = %3$s DESC, _spelling LIMIT 1
                """.formatted(Terms.name(column.get()), ResultTables.STORED, Terms.text(phase.get()));
        return engine.texts(query).stream().map(row -> row.get(0)).findFirst().or(() -> phase);
    }

    private LimitCoverage coverage(LimitSql sql) throws SQLException {
        return new LimitCoverage(engine, request.sql().evaluation(), gaps, sql, storedColumns);
    }

    private Found of(Figure.Input input, Optional<BigDecimal> allowedGap) throws SQLException {
        LimitSql sql = unbounded(input, allowedGap);
        LimitCoverage coverage = coverage(sql);
        List<String> measured = engine.texts(coverage.figures()).get(0);
        Optional<Double> longestGap = number(measured.get(4));
        boolean hasLongGap =
                longestGap.orElse(0.0) > allowedGap.orElse(BigDecimal.ZERO).doubleValue();
        Optional<Message> doubt = doubt(input, sql, coverage, hasLongGap);
        // Texts are no readings for a limit, and a phase may rightly have no rows.
        boolean hasShare = !measured.get(0).isEmpty() || doubt.isPresent();
        return new Found(
                doubt.map(why -> about(input, why)), number(measured.get(3)).filter(any -> hasShare), longestGap);
    }

    private LimitSql sql(Limit limit) {
        return new LimitSql(limit, request.scope().phase(), request.scope().placeholders());
    }

    private Optional<Message> doubt(Figure.Input input, LimitSql sql, LimitCoverage coverage, boolean hasLongGap)
            throws SQLException {
        if (rejected.mayHideExceedance(sql(sql.limit().between(Optional.empty(), Optional.of(LOWEST))))) {
            return Optional.of(Message.of("verdict.rejected-readings"));
        }
        String isFilled = Terms.name(sql.limit().column()) + " IS NOT NULL";
        if (input.column().isPresent() && !any("_applies AND " + isFilled)) {
            return Optional.of(Message.of("verdict.no-readings"));
        }
        // If the file names the phases, one that never occurs can't be distinguished from a misspelt one.
        if (input.phase().isPresent() && request.sql().evaluation().phases().isEmpty() && !any("_applies")) {
            return Optional.of(Message.of("verdict.phase-absent")
                    .with("phase", input.phase().get()));
        }
        if (request.scope().isRecording() && !gaps.hasTime() && any("_applies AND NOT " + isFilled)) {
            return Optional.of(Message.of("verdict.untimed"));
        }
        Optional<Message> gap = request.scope().isRecording() ? coverage.doubt() : Optional.empty();
        if (gap.isPresent()) {
            return gap;
        }
        // The first rows have no phase until a slow channel has its first reading. If that takes long, it is a gap.
        String known = "SELECT coalesce(min(_row), 0) FROM " + LimitCoverage.ROWS + " WHERE _applies IS NOT NULL";
        return hasLongGap || any("_applies IS NULL AND _row > (" + known + ")")
                ? Optional.of(Message.of("verdict.phase-not-known"))
                : Optional.empty();
    }

    private Message about(Figure.Input input, Message why) {
        return input.column()
                .map(column -> JudgeRun.about(request.scope().names().spelling(column), input.phase(), why))
                .orElse(why);
    }

    private boolean any(String condition) throws SQLException {
        return engine.number("SELECT count(*) FROM " + LimitCoverage.ROWS + " WHERE " + condition) > 0;
    }

    private static Optional<Double> number(String returned) {
        return Optional.of(returned).filter(text -> !text.isEmpty()).map(Double::valueOf);
    }
}
