package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureTable;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calculates the figures and the bounds of limits for one run, with the code that pages and reports use. */
final class RunFigures {
    private final SqlEngine engine;
    private final SqlRequest request;
    private final String rows;
    private @Nullable DatasetContract contract;

    /**
     * A limit with the bounds that it has in the run.
     *
     * @param lack why one of them is missing
     */
    record Bounded(Limit limit, Optional<Message> lack) {}

    /** Takes a relation with {@code _row} and the columns of the contract. */
    RunFigures(SqlEngine engine, SqlRequest request, String rows) {
        this.engine = engine;
        this.request = request;
        this.rows = rows;
    }

    /** It is read only if a limit has a formula. */
    private DatasetContract contract() {
        if (contract == null) {
            String document = request.sql().evaluation().document().orElseThrow();
            contract = ContractReader.read(
                    request.file().dataset() + ContractReader.SUFFIX,
                    Base64.getDecoder().decode(document));
        }
        return contract;
    }

    /** Throws a {@link FormulaException} at the first mistake in the formulas of the limits. */
    void check() {
        request.sql().evaluation().limits().stream()
                .flatMap(limit -> limit.formulas().own().stream())
                .forEach(this::parse);
    }

    /** A run is judged alone, so a figure that names another dataset has a mistake. */
    Figure parse(String formula) {
        try {
            return Figure.parse(formula, contract(), List.of());
        } catch (FormulaException e) {
            throw e.in(Limit.PROPERTY, formula);
        }
    }

    /** A number, or why there is none. */
    Value value(Figure figure) throws SQLException {
        return value(figure, rows);
    }

    /** The same if only the rows that a query numbers have a phase. */
    Value valueInPhaseOf(Figure figure, String numbers) throws SQLException {
        return value(
                figure,
                "(SELECT * REPLACE (CASE WHEN _row IN (%s) THEN %s END AS %2$s) FROM %s)"
                        .formatted(numbers, Terms.name(request.scope().phase().orElseThrow()), rows));
    }

    private Value value(Figure figure, String relation) throws SQLException {
        RunRows run = new RunRows(engine, request.file(), request.parameters(), contract(), relation);
        try {
            FigureTable table = FigureTable.read(List.of(figure), List.of(), Optional.empty(), run, Days.ALL, other -> {
                throw new IllegalStateException("a limit reads " + other.dataset());
            });
            return Evaluator.asNumber(table.total().get(0));
        } catch (RunRows.QueryException e) {
            throw e.failure;
        }
    }

    Bounded bounded(Limit limit) throws SQLException {
        Optional<Value> least = bound(limit.atLeast(), limit.formulas().atLeast());
        Optional<Value> most = bound(limit.atMost(), limit.formulas().atMost());
        Optional<BigDecimal> low = least.flatMap(Value::number);
        Optional<BigDecimal> high = most.flatMap(Value::number);
        if (low.isPresent() && high.isPresent() && low.get().compareTo(high.get()) > 0) {
            Message crossed = Message.of("verdict.crossed-bounds")
                    .with("least", new Value.Number(low.get()).shown())
                    .with("most", new Value.Number(high.get()).shown());
            return new Bounded(limit.between(Optional.empty(), Optional.empty()), Optional.of(crossed));
        }
        Optional<Message> lack = Stream.concat(least.stream(), most.stream())
                .flatMap(bound -> whyMissing(bound).stream())
                .map(why -> Message.of("verdict.no-bound").with("why", why))
                .findFirst();
        return new Bounded(limit.between(low, high), lack);
    }

    private Optional<Value> bound(Optional<BigDecimal> number, Optional<String> formula) throws SQLException {
        return formula.isPresent() ? Optional.of(value(parse(formula.get()))) : number.map(Value::of);
    }

    static Optional<Message> whyMissing(Value value) {
        return value instanceof Value.Missing missing ? Optional.of(missing.why()) : Optional.empty();
    }

    /** 1 above a limit, -1 below it, and 0 within it. A figure is compared as a reading is. */
    long side(BigDecimal value, Limit limit) throws SQLException {
        String side = new LimitSql(limit, Optional.empty(), Placeholders.NONE).side();
        return engine.number(
                "SELECT " + side + " FROM (SELECT " + Terms.number(value) + " AS " + Terms.name(limit.column()) + ")");
    }
}
