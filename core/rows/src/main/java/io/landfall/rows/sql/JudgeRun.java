package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.verdict.ResultTable;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Judges the stored rows of a run by each limit. A limit passes only if nothing may hide an exceedance. */
final class JudgeRun {
    private static final int MAX_REASONS = 5;
    private static final int PEAK_DIGITS = 6;
    private static final String STRETCHES = "_landfall_stretches";
    private static final String WORST = " FROM " + STRETCHES + " WHERE lasts ORDER BY excess DESC, from_row LIMIT ";

    private final SqlEngine engine;
    private final SqlRequest request;
    private final RejectedReadings rejected;
    private final RunFigures figures;
    private final RunGaps gaps;
    private final FrozenChannels frozen;

    /**
     * What was found of a limit.
     *
     * @param measured a query for its worst value with row and time, the measured share, and the longest gap
     */
    private record Judged(RunVerdict verdict, String measured) {}

    JudgeRun(SqlEngine engine, SqlRequest request, RejectedReadings rejected, RunFigures figures) throws SQLException {
        this.figures = figures;
        this.engine = engine;
        this.request = request;
        this.rejected = rejected;
        this.gaps =
                RunGaps.of(engine, ResultTables.STORED, rejected.withStoredRows(), request.members(), request.scope());
        this.frozen = FrozenChannels.find(engine, request);
        gaps.add(frozen);
    }

    /** Fills the tables of verdict, limits and exceedances. The contract must have a limit. */
    RunVerdict judge(Set<String> storedColumns) throws SQLException {
        List<RunVerdict> limits = new ArrayList<>();
        for (Limit limit : request.sql().evaluation().limits()) {
            int number = limits.size() + 1;
            RunFigures.Bounded bounded = figures.bounded(limit);
            Judged judged = limit.isOfFigure()
                    ? judgeFigure(number, bounded, storedColumns)
                    : judgeChannel(number, bounded, storedColumns);
            limits.add(judged.verdict());
            insertLimit(number, bounded.limit(), judged);
        }
        limits.sort(Comparator.comparing(RunVerdict::verdict));
        RunVerdict run = new RunVerdict(
                limits.get(0).verdict(),
                limits.stream().mapToLong(RunVerdict::exceedances).sum(),
                reasons(limits));
        insert(ResultTable.VERDICT, Terms.text(run.verdict().word()), Long.toString(run.exceedances()));
        return run;
    }

    private void insertLimit(int number, Limit limit, Judged judged) throws SQLException {
        insert(
                ResultTable.LIMITS,
                Integer.toString(number),
                Terms.text(limit.column()),
                number(limit.atLeast()),
                number(limit.atMost()),
                Terms.number(limit.seconds()),
                text(limit.phase()),
                Terms.text(judged.verdict().verdict().word()),
                Long.toString(judged.verdict().exceedances()),
                number(limit.gap()),
                "*",
                text(limit.formulas().atLeast()),
                text(limit.formulas().atMost()) + " FROM (" + judged.measured() + ")");
    }

    private static String number(Optional<? extends Number> value) {
        return value.map(Terms::number).orElse("NULL");
    }

    private static String text(Optional<String> value) {
        return value.map(Terms::text).orElse("NULL");
    }

    /** A bound that the run has can be broken, also if the other one is missing. */
    private Judged judgeChannel(int number, RunFigures.Bounded bounded, Set<String> storedColumns) throws SQLException {
        Limit limit = bounded.limit();
        Optional<Message> elsewhere =
                new FigureCoverage(engine, request, gaps, rejected, storedColumns).doubtOfAggregates(limit);
        LimitSql sql =
                new LimitSql(limit, request.scope().phase(), request.scope().placeholders());
        LimitCoverage coverage = new LimitCoverage(engine, request.sql().evaluation(), gaps, sql, storedColumns);
        RunVerdict found = judge(number, sql, coverage);
        if (found.verdict() == Verdict.PASS && elsewhere.isPresent()) {
            found = notJudged(limit, elsewhere.get());
        }
        boolean isOpen = bounded.lack().isPresent() && found.verdict() != Verdict.FAIL && any("true");
        String measured = coverage.figures();
        if (limit.atLeast().isEmpty() && limit.atMost().isEmpty()) { // no reading is the worst
            measured =
                    "SELECT NULL, NULL, NULL, _share, _gap FROM (" + measured + ") m(_worst, _at, _time, _share, _gap)";
        }
        return new Judged(isOpen ? notJudged(limit, bounded.lack().get()) : found, measured);
    }

    private Judged judgeFigure(int number, RunFigures.Bounded bounded, Set<String> storedColumns) throws SQLException {
        Figure figure = figures.parse(bounded.limit().formulas().figure().orElseThrow());
        Value value = figures.value(figure);
        FigureCoverage.Found coverage = new FigureCoverage(engine, request, gaps, rejected, storedColumns)
                .of(figure, bounded.limit().gap());
        Optional<Value> certain =
                coverage.doubt().isPresent() ? certainExtreme(figure, value, bounded.limit()) : Optional.empty();
        return new Judged(
                judge(number, bounded, certain.orElse(value), coverage.doubt().filter(any -> certain.isEmpty())),
                "SELECT %s, NULL, NULL, %s, %s"
                        .formatted(number(value.number()), number(coverage.share()), number(coverage.longestGap())));
    }

    /**
     * An extreme that breaks its limit whatever is missing. As for a channel, its row must surely be in the phase, which the figure's
     * {@link LimitCoverage#ROWS} show.
     */
    private Optional<Value> certainExtreme(Figure figure, Value value, Limit limit) throws SQLException {
        if (figure.direction() == 0) {
            return Optional.empty();
        }
        Value sure = any("_applies IS NULL")
                ? figures.valueInPhaseOf(figure, "SELECT _row FROM " + LimitCoverage.ROWS + " WHERE _applies")
                : value;
        Optional<BigDecimal> found = sure.number();
        return found.isPresent() && figures.side(found.get(), limit) == figure.direction()
                ? Optional.of(sure)
                : Optional.empty();
    }

    /** Missing readings may move a figure either way, so with a doubt it neither passes nor fails. */
    private RunVerdict judge(int number, RunFigures.Bounded bounded, Value value, Optional<Message> doubt)
            throws SQLException {
        Limit limit = bounded.limit();
        if (engine.number("SELECT count(*) FROM " + ResultTables.STORED) == 0) {
            return notJudged(limit, Message.of("verdict.no-rows"));
        }
        if (value instanceof Value.Missing missing) {
            return notJudged(limit, doubt.orElse(missing.why()));
        }
        BigDecimal found = value.number().orElseThrow();
        if (figures.side(found, limit) == 0) {
            return bounded.lack()
                    .or(() -> doubt)
                    .map(why -> notJudged(limit, why))
                    .orElse(new RunVerdict(Verdict.PASS, 0, Message.NONE));
        }
        Message beyond = beyond(found.doubleValue(), limit);
        if (doubt.isPresent()) {
            return notJudged(
                    limit,
                    Message.of("verdict.uncertain").with("finding", beyond).with("doubt", doubt.get()));
        }
        engine.execute("INSERT INTO %s (number, column_name, peak) VALUES (%s, %s, %s)"
                .formatted(
                        ResultTables.inEngine(ResultTable.EXCEEDANCES),
                        number,
                        Terms.text(limit.column()),
                        Terms.number(found)));
        return new RunVerdict(Verdict.FAIL, 1, about(limit, beyond));
    }

    private RunVerdict notJudged(Limit limit, Message why) {
        return new RunVerdict(Verdict.NOT_JUDGED, 0, about(limit, why));
    }

    private RunVerdict judge(int number, LimitSql sql, LimitCoverage coverage) throws SQLException {
        Limit limit = sql.limit();
        Optional<Message> doubt = Optional.empty();
        if (any("_applies AND " + sql.side() + " <> 0")) {
            engine.execute(
                    "CREATE OR REPLACE TABLE " + STRETCHES + " AS " + sql.stretches(LimitCoverage.ROWS, "_applies"));
            long exceedances = engine.number("SELECT count(*) FROM " + STRETCHES + " WHERE lasts");
            if (exceedances > 0) {
                engine.execute(
                        "INSERT INTO " + ResultTables.inEngine(ResultTable.EXCEEDANCES) + " SELECT " + number + ", "
                                + Terms.text(limit.column()) + ", * EXCLUDE (excess, lasts) FROM (SELECT *" + WORST
                                + ResultTable.MAX_ROWS + ") ORDER BY from_row");
                return new RunVerdict(Verdict.FAIL, exceedances, about(limit, worstPeak(limit)));
            }
            if (engine.number("SELECT count(*) FROM " + STRETCHES + " WHERE lasts IS NULL") > 0) {
                doubt = Optional.of(Message.of("verdict.unknown-duration"));
            }
        }
        return (doubt.isPresent() ? doubt : doubt(sql, coverage))
                .map(why -> notJudged(limit, why))
                .orElse(new RunVerdict(Verdict.PASS, 0, Message.NONE));
    }

    /** Why a limit without exceedances does not pass. */
    private Optional<Message> doubt(LimitSql sql, LimitCoverage coverage) throws SQLException {
        String column = sql.limit().column();
        if (!any("true")) {
            return Optional.of(Message.of("verdict.no-rows"));
        }
        if (rejected.mayHideExceedance(sql)) {
            return Optional.of(Message.of("verdict.rejected-readings"));
        }
        if (!any("_applies AND " + sql.reading() + " IS NOT NULL")) {
            return Optional.of(Message.of("verdict.no-readings"));
        }
        if (any("_applies IS NULL AND " + sql.side() + " <> 0")) {
            return Optional.of(Message.of("verdict.unknown-phase"));
        }
        if (any("_applies IS NOT FALSE AND " + sql.isPlaceholder() + " AND " + sql.excess(Terms.reading(column))
                + " > 0")) {
            return Optional.of(Message.of("verdict.placeholder"));
        }
        if (!request.scope().isRecording()) {
            return Optional.empty(); // the rows of a table have no rate
        }
        return !gaps.hasTime() && any("_applies AND " + sql.reading() + " IS NULL")
                ? Optional.of(Message.of("verdict.untimed"))
                : coverage.doubt();
    }

    private boolean any(String condition) throws SQLException {
        return engine.number("SELECT count(*) FROM " + LimitCoverage.ROWS + " WHERE " + condition) > 0;
    }

    private Message worstPeak(Limit limit) throws SQLException {
        try (PreparedStatement select = engine.prepare("SELECT peak" + WORST + 1);
                ResultSet row = select.executeQuery()) {
            row.next();
            return beyond(row.getDouble(1), limit);
        }
    }

    private static Message beyond(double peak, Limit limit) {
        Optional<BigDecimal> most = limit.atMost().filter(bound -> peak > bound.doubleValue());
        BigDecimal exact = most.or(limit::atLeast).orElseThrow();
        boolean isCalculated =
                (most.isPresent() ? limit.formulas().atMost() : limit.formulas().atLeast()).isPresent();
        BigDecimal bound = isCalculated && Double.isFinite(peak)
                ? new BigDecimal(shown(exact.doubleValue(), BigDecimal.valueOf(peak)))
                : exact;
        return most.isPresent()
                ? Message.of("verdict.above").with("peak", shown(peak, bound)).with("bound", bound)
                : Message.of("verdict.below").with("peak", shown(peak, bound)).with("bound", bound);
    }

    /** Few digits, unless the peak would then seem to keep the bound. */
    private static String shown(double peak, BigDecimal bound) {
        if (Double.isInfinite(peak)) {
            return peak > 0 ? "∞" : "-∞";
        }
        BigDecimal exact = BigDecimal.valueOf(peak);
        BigDecimal rounded = exact.round(new MathContext(Math.max(PEAK_DIGITS, exact.precision() - exact.scale())));
        return (rounded.compareTo(bound) == exact.compareTo(bound) ? rounded : exact)
                .stripTrailingZeros()
                .toPlainString();
    }

    private Message about(Limit limit, Message finding) {
        return about(request.scope().names().spelling(limit.column()), limit.phase(), finding);
    }

    static Message about(String title, Optional<String> phase, Message finding) {
        Message subject = phase.map(name ->
                        Message.of("verdict.in-phase").with("column", title).with("phase", name))
                .orElse(Message.text(title));
        return Message.of("common.about").with("subject", subject).with("message", finding);
    }

    private Message reasons(List<RunVerdict> limits) throws SQLException {
        List<Message> all = limits.stream()
                .flatMap(limit -> limit.reasons().ifAny().stream())
                .distinct()
                .toList();
        List<Message> shown = new ArrayList<>(all.subList(0, Math.min(all.size(), MAX_REASONS)));
        if (all.size() > MAX_REASONS) {
            shown.add(Message.of("verdict.more").with("count", all.size() - MAX_REASONS));
        }
        shown.addAll(frozen.remarks());
        if (rejected.rows() > 0) {
            shown.add(Message.of("verdict.rejected-rows").with("rows", rejected.rows()));
        }
        return Message.all(shown);
    }

    private void insert(ResultTable table, String... values) throws SQLException {
        engine.execute("INSERT INTO " + ResultTables.inEngine(table) + " SELECT " + String.join(", ", values));
    }
}
