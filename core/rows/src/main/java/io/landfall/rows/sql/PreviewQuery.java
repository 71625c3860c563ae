package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.formula.FormulaPreview.Counts;
import io.landfall.contract.internal.formula.FormulaPreview.Exceedance;
import io.landfall.contract.internal.formula.FormulaPreview.Point;
import io.landfall.contract.internal.formula.FormulaPreview.Result;
import io.landfall.contract.internal.formula.FormulaPreview.Row;
import io.landfall.contract.internal.formula.FormulaPreview.Span;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.formula.Formulas;
import io.landfall.rows.sql.formula.Scope;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.SecondsSql;
import io.landfall.rows.sql.recording.Terms;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what a preview shows from the views of a file. */
final class PreviewQuery {
    private static final String LIMIT = "limit:";
    private static final int ROWS = 10;
    private static final int POINTS = 500;
    private static final int MAX_INPUTS = 12;
    private static final int MAX_SPANS = 500;

    private final SqlViews views;
    private final SqlEngine engine;
    private final SqlRequest request;
    private final Scope scope;
    private final Evaluation evaluation;
    private final String subject;

    private PreviewQuery(SqlViews views, SqlRequest request) {
        this.views = views;
        this.engine = views.engine();
        this.request = request;
        this.scope = request.scope();
        this.evaluation = request.sql().evaluation();
        this.subject = request.preview().orElseThrow();
    }

    static FormulaPreview answer(Path folder, SqlRequest request)
            throws SQLException, IOException, SqlMistakeException {
        try (SqlViews views = SqlViews.open(folder, request, request.inputs(), request.memory())) {
            return preview(request, Optional.empty(), Optional.of(new PreviewQuery(views, request).result()));
        } catch (FormulaException e) {
            return preview(request, Optional.of(e.mistake()), Optional.empty());
        }
    }

    /**
     * The typed columns that a preview can read, as they stand behind {@code SELECT}. Each further one would cost time in every
     * query. Empty for other requests, and if SQL or a figure may read any column.
     */
    static Optional<String> inputs(SqlRequest request) {
        if (request.preview().isEmpty()
                || (request.preview().get().startsWith(LIMIT)
                        && request.sql().evaluation().document().isPresent())
                || !request.sql().text().isEmpty()
                || !request.sql().columns().isEmpty()) {
            return Optional.empty();
        }
        Evaluation all = request.sql().evaluation();
        return Optional.of(Stream.of(
                        List.of("_row", request.preview().get()),
                        List.copyOf(all.names().values()),
                        all.derived(),
                        all.limited(),
                        request.scope().time().map(SecondsSql::columns).orElse(List.of()),
                        request.scope().phase().stream().toList())
                .flatMap(List::stream)
                .map(Terms::text)
                .collect(Collectors.joining(", ", "COLUMNS(lambda name: name IN (", "))")));
    }

    static FormulaPreview preview(
            SqlRequest request, Optional<FormulaPreview.Mistake> mistake, Optional<Result> result) {
        return new FormulaPreview(
                request.file().name(),
                new Parameters(request.parameters()).beside(request.scope().names()),
                mistake,
                result);
    }

    private Result result() throws SQLException, SqlMistakeException {
        if (subject.startsWith(Formulas.RULE)) {
            int index = index(evaluation.rules());
            Rule rule = evaluation.rules().get(index);
            String from =
                    views.from() + " JOIN (SELECT _row, holds AS _holds FROM (" + views.rule(index) + ")) USING (_row)";
            return result(from, evaluation.columnsIn(rule.formula()), "_holds", rule.title(), Optional.empty());
        }
        if (subject.startsWith(LIMIT)) {
            return result(evaluation.limits().get(index(evaluation.limits())));
        }
        if (evaluation.spikesOf(subject).isPresent()) {
            String from = "input JOIN (SELECT _row, " + Terms.name(subject) + " AS _old FROM " + SqlViews.READ
                    + ") USING (_row)";
            return result(from, List.of("_old"), subject, title(subject), Optional.empty());
        }
        List<String> inputs = evaluation.textsOf(subject).stream()
                .flatMap(text -> evaluation.columnsIn(text).stream())
                .distinct()
                .toList();
        return result("input", inputs, subject, title(subject), Optional.empty());
    }

    /** While a limit is written, a parameter that the file lacks is a mistake. */
    private Result result(Limit written) throws SQLException, SqlMistakeException {
        String stored =
                views.rejects() ? views.from() + " ANTI JOIN " + SqlViews.ALL_REJECTED + " USING (_row)" : views.from();
        long rows = engine.number("SELECT count(*) FROM " + stored);
        RunFigures figures = new RunFigures(engine, request, stored);
        RunFigures.Bounded bounded = figures.bounded(written);
        if (bounded.lack().isPresent() && rows > 0) {
            throw new FormulaException(bounded.lack().get());
        }
        Limit limit = bounded.limit();
        if (!limit.isOfFigure()) {
            return result(stored, List.of(), limit.column(), title(limit.column()), Optional.of(limit));
        }
        Value value = figures.value(figures.parse(limit.formulas().figure().orElseThrow()));
        if (value instanceof Value.Missing missing && !value.equals(Value.NONE)) {
            throw new FormulaException(missing.why());
        }
        boolean isBeyond =
                value.number().isPresent() && figures.side(value.number().get(), limit) != 0;
        return new Result(
                "",
                List.of(limit.column()),
                value.number().map(number -> new Row(0, List.of(number.toPlainString()))).stream()
                        .toList(),
                new Counts(rows, value.number().isPresent() ? 0 : rows, isBeyond ? 1 : 0, 0),
                List.of(),
                List.of(),
                false,
                List.of(),
                List.of(),
                bounds(limit));
    }

    private static List<Double> bounds(Limit limit) {
        return Stream.concat(limit.atLeast().stream(), limit.atMost().stream())
                .map(BigDecimal::doubleValue)
                .toList();
    }

    private int index(List<?> items) throws SqlMistakeException {
        int index = Integer.parseInt(subject.substring(subject.indexOf(':') + 1)) - 1;
        if (index >= items.size()) {
            throw unknown();
        }
        return index;
    }

    private SqlMistakeException unknown() {
        return new SqlMistakeException(
                SqlAnswer.Mistake.general(Message.of("formula.no-subject").with("subject", subject)));
    }

    private String title(String column) {
        return scope.names().spelling(column.equals("_old") ? subject : column);
    }

    private Result result(String from, List<String> all, String column, String title, Optional<Limit> limit)
            throws SQLException, SqlMistakeException {
        Map<String, String> types = engine.columns("SELECT * FROM " + from);
        if (!types.containsKey(column)) {
            throw unknown();
        }
        List<String> inputs = all.stream().limit(MAX_INPUTS).toList();
        List<String> shown = Stream.concat(inputs.stream(), Stream.of(column)).toList();
        Optional<TimeBase> time = scope.time().filter(known -> types.keySet().containsAll(SecondsSql.columns(known)));
        Optional<String> phase = evaluation
                .phasesOf(subject)
                .map(any -> subject)
                .or(scope::phase)
                .filter(types::containsKey);
        String narrow = Stream.of(
                        shown,
                        time.map(SecondsSql::columns).orElse(List.of()),
                        phase.stream().toList())
                .flatMap(List::stream)
                .distinct()
                .map(Terms::name)
                .collect(Collectors.joining(", ", "(SELECT _row, ", " FROM " + from + ")"));
        engine.execute("CREATE TABLE _shown AS "
                + time.map(known -> SecondsSql.of(narrow, known))
                        .orElse("SELECT *, CAST(_row AS DOUBLE) AS _seconds FROM " + narrow));

        String broken = column.equals("_holds") ? "NOT _holds" : "false";
        String changed = inputs.contains("_old") ? "CAST(_old AS DOUBLE) <> " + Terms.name(column) : "false";
        Predicate<String> isNumber = name -> types.getOrDefault(name, "").matches("DOUBLE|BIGINT|INTEGER|DECIMAL.*");
        String values = shown.stream()
                .map(name -> "DOUBLE".equals(types.get(name))
                        ? "printf('%.15g', " + Terms.name(name) + ")"
                        : "CAST(" + Terms.name(name) + " AS VARCHAR)")
                .collect(Collectors.joining(", "));
        return new Result(
                views.inferredType().orElse(""),
                Stream.concat(inputs.stream().map(this::title), Stream.of(title))
                        .toList(),
                rows(values, "(" + broken + " OR " + changed + ") IS NOT TRUE, " + Terms.name(column) + " IS NULL"),
                counts(column, broken, changed),
                series(inputs.stream().filter(isNumber).findFirst()),
                series(Optional.of(column).filter(isNumber)),
                time.isPresent(),
                phase.isPresent() ? spans(phase.get()) : List.of(),
                limit.isPresent() ? exceedances(new LimitSql(limit.get(), phase, scope.placeholders())) : List.of(),
                limit.map(PreviewQuery::bounds).orElse(List.of()));
    }

    private List<Row> rows(String values, String order) throws SQLException {
        return engine
                .texts("SELECT _row, " + values + " FROM _shown ORDER BY " + order + ", _row LIMIT " + ROWS)
                .stream()
                .map(row -> new Row(Long.parseLong(row.get(0)), row.subList(1, row.size())))
                .toList();
    }

    private Counts counts(String column, String broken, String changed) throws SQLException {
        String count = "SELECT count(*) FROM _shown WHERE ";
        return new Counts(
                engine.number(count + "true"),
                engine.number(count + Terms.name(column) + " IS NULL"),
                engine.number(count + broken),
                engine.number(count + changed));
    }

    private List<Point> series(Optional<String> column) throws SQLException {
        if (column.isEmpty()) {
            return List.of();
        }
        String query = """
                SELECT arg_min(_seconds, _row), min(_v), max(_v)
                FROM (SELECT _row, _seconds, CAST(%1$s AS DOUBLE) AS _v, ntile(%2$s) OVER (ORDER BY _row) AS _tile
                  FROM _shown WHERE isfinite(CAST(%1$s AS DOUBLE)) AND isfinite(_seconds))
                GROUP BY _tile ORDER BY _tile""".formatted(Terms.name(column.get()), POINTS);
        return engine.texts(query).stream()
                .map(row -> new Point(number(row, 0), number(row, 1), number(row, 2)))
                .toList();
    }

    private List<Span> spans(String phase) throws SQLException {
        String query = """
                SELECT _name, arg_min(_seconds, _row), arg_max(_seconds, _row)
                FROM (SELECT _row, _seconds, %1$s AS _name, section(%1$s, _row) AS _section FROM _shown)
                WHERE _name IS NOT NULL AND _seconds IS NOT NULL GROUP BY _name, _section ORDER BY min(_row) LIMIT %2$s""".formatted(Terms.name(phase), MAX_SPANS);
        return engine.texts(query).stream()
                .map(row -> new Span(row.get(0), number(row, 1), number(row, 2)))
                .toList();
    }

    private List<Exceedance> exceedances(LimitSql limit) throws SQLException {
        String rows = RunGaps.of(engine, "_shown", "_shown", List.of(), scope).inPieces(limit.limit());
        String query = "SELECT from_s, to_s, coalesce(peak_s, from_s), peak FROM (" + limit.exceedances(rows)
                + ") WHERE from_s IS NOT NULL ORDER BY from_row LIMIT " + MAX_SPANS;
        return engine.texts(query).stream()
                .map(row -> new Exceedance(number(row, 0), number(row, 1), number(row, 2), number(row, 3)))
                .toList();
    }

    private static double number(List<String> row, int index) {
        return Double.parseDouble(row.get(index));
    }
}
