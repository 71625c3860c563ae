package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.Spikes;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.SqlAnswer.Stored;
import io.landfall.rows.sql.recording.SecondsSql;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.totals.verdict.ResultTable;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Fills the {@link ResultTable}s of a file. It reads the rows as they were written, and only the columns that it needs. */
final class ResultTables {
    /** The stored rows, with their seconds. */
    static final String STORED = "_landfall_stored";

    private static final int MAX_TEXT_LENGTH = 1_000;

    private final SqlEngine engine;
    private final Path folder;
    private final SqlRequest request;
    private final Evaluation evaluation;
    private final Set<ResultTable> filled = EnumSet.noneOf(ResultTable.class);

    ResultTables(SqlEngine engine, Path folder, SqlRequest request) {
        this.engine = engine;
        this.folder = folder;
        this.request = request;
        this.evaluation = request.sql().evaluation();
    }

    /** The name of a table in the engine, where the contract's SQL may have a view with the plain one. */
    static String inEngine(ResultTable table) {
        return "_landfall_" + table.tableName();
    }

    List<ResultTable> filled() {
        return filled.stream()
                .filter(table -> !table.isReplacedIn(request.sql()))
                .toList();
    }

    /**
     * Fills the tables that the contract has a use for, and returns notes with the verdict.
     *
     * @param result the view with the rows to store and the rejected ones
     * @param warnings the view with the warnings, if there is one
     */
    List<Message> fill(List<Stored> stored, String result, Optional<String> warnings)
            throws SQLException, SqlMistakeException {
        boolean isRecording = request.scope().isRecording();
        List<Message> notes = new ArrayList<>();
        boolean despikes = isRecording && DespikeCalls.mayBeIn(request.sql().text());
        boolean changes = despikes || !evaluation.spikes().isEmpty();
        if (changes || !evaluation.limits().isEmpty()) {
            readStored(stored);
        }
        if (!evaluation.limits().isEmpty()) {
            create(ResultTable.VERDICT, ResultTable.LIMITS, ResultTable.EXCEEDANCES);
            if (isRecording) {
                create(ResultTable.STANDSTILLS);
            }
            RejectedReadings rejected = RejectedReadings.read(engine, folder, request, result);
            Set<String> columns = engine.columns(result).keySet();
            RunFigures figures = new RunFigures(engine, request, relation(stored, columns));
            notes.add(new JudgeRun(engine, request, rejected, figures)
                    .judge(columns)
                    .note());
        }
        if (changes) {
            create(ResultTable.CHANGED_VALUES);
        }
        for (Spikes spikes : evaluation.spikes()) {
            String values =
                    "SELECT _row AS _at, _read.%1$s AS _old, input.%1$s AS _new FROM _read JOIN input USING (_row)"
                            .formatted(Terms.name(spikes.column()));
            listChanges(spikes.column(), values, notes);
        }
        if (despikes) {
            listDespiked(notes);
        }
        if (isRecording && warnings.isPresent()) {
            listWarnings(warnings.get());
        }
        return notes;
    }

    private void create(ResultTable... tables) throws SQLException {
        for (ResultTable table : tables) {
            engine.execute("CREATE TABLE " + inEngine(table) + " (" + table.columns() + ")");
            filled.add(table);
        }
    }

    /** The columns of limits, phases and time, and what they are computed from. */
    static Set<String> judgedColumns(SqlRequest request) {
        Evaluation evaluation = request.sql().evaluation();
        Set<String> columns = new LinkedHashSet<>();
        columns.addAll(evaluation.limited());
        request.scope().phase().ifPresent(columns::add);
        if (evaluation.limits().stream().anyMatch(Limit::isOfFigure)) {
            evaluation.phases().forEach(phases -> columns.add(phases.column()));
        }
        request.scope().time().map(SecondsSql::columns).ifPresent(columns::addAll);
        List.copyOf(columns).forEach(column -> columns.addAll(evaluation.withInputs(column)));
        return columns;
    }

    private void readStored(List<Stored> stored) throws SQLException {
        Set<String> columns = new LinkedHashSet<>(List.of("_row"));
        columns.addAll(judgedColumns(request));
        String rows = relation(stored, columns);
        Map<String, String> types = engine.columns("SELECT * FROM " + rows);
        // The contract's SQL may have dropped the time, or made a text of it.
        String timed = request.scope()
                .time()
                .filter(time -> time instanceof TimeBase.Elapsed
                        || SecondsSql.columns(time).stream()
                                .allMatch(
                                        column -> types.getOrDefault(column, "").matches("DATE|TIME.*")))
                .map(time -> SecondsSql.of(rows, time))
                .orElse("SELECT *, CAST(NULL AS DOUBLE) AS _seconds FROM " + rows);
        engine.execute("CREATE TABLE " + STORED + " AS " + timed);
    }

    private String relation(List<Stored> stored, Set<String> columns) throws SQLException {
        List<String> parts = new ArrayList<>();
        for (Stored part : stored) {
            parts.add(select(part, columns));
        }
        return "(" + String.join(" UNION ALL ", parts) + ")";
    }

    /** A part may have only its new columns, and the others in its typed part. A column that is not stored is empty. */
    private String select(Stored part, Set<String> columns) throws SQLException {
        String from = parquet(SqlProcess.result(part.index())) + " AS _made";
        Set<String> made = engine.columns("SELECT * FROM " + from).keySet();
        String values = columns.stream()
                .map(column -> made.contains(column)
                        ? "_made." + Terms.name(column)
                        : (part.columns().contains(column) ? "_typed." : "NULL AS ") + Terms.name(column))
                .collect(Collectors.joining(", "));
        return "SELECT " + values + " FROM " + from
                + (part.columns().isEmpty()
                        ? ""
                        : " POSITIONAL JOIN " + parquet(SqlProcess.typed(part.index())) + " AS _typed");
    }

    private String parquet(String file) {
        return "read_parquet(" + SqlEngine.literal(folder.resolve(file)) + ")";
    }

    /** Lists the rows of a query for {@code _at, _old, _new} in which the two values differ. */
    private void listChanges(String column, String values, List<Message> notes) throws SQLException {
        engine.execute("CREATE OR REPLACE TABLE _landfall_changes AS SELECT DISTINCT _row, _seconds, _old, _new"
                + " FROM (SELECT _at, _old, _new FROM (" + values + ")) JOIN " + STORED
                + " ON _at = _row WHERE _old <> _new");
        engine.execute("INSERT INTO " + inEngine(ResultTable.CHANGED_VALUES) + " SELECT " + Terms.text(column)
                + ", * FROM _landfall_changes ORDER BY _row, _old, _new LIMIT " + ResultTable.MAX_ROWS);
        long changed = engine.number("SELECT count(*) FROM _landfall_changes");
        if (changed > ResultTable.MAX_ROWS) {
            notes.add(Message.of("verdict.many-changes")
                    .with("column", request.scope().names().spelling(column))
                    .with("count", changed)
                    .with("max", ResultTable.MAX_ROWS));
        }
    }

    private void listDespiked(List<Message> notes) throws SQLException, SqlMistakeException {
        for (DespikeCalls.Call call : new DespikeCalls(engine).in(request.sql().text())) {
            try {
                listChanges(call.column(), call.query(), notes);
            } catch (SQLException e) {
                // Such as a call in a macro, which has no rows of its own. The stored rows are right all the same.
                notes.add(Message.of("verdict.changes-unlisted")
                        .with("column", call.column())
                        .with("error", SqlEngine.message(e).shortened()));
            }
        }
    }

    private void listWarnings(String view) throws SQLException {
        create(ResultTable.WARNED_ROWS);
        engine.execute("""
                INSERT INTO %1$s SELECT * FROM (SELECT TRY_CAST(_row AS BIGINT) AS _row, left(CAST(rule AS VARCHAR), %2$s) AS rule,
                    left(CAST(message AS VARCHAR), %2$s) AS message FROM %3$s)
                QUALIFY row_number() OVER (PARTITION BY rule ORDER BY _row, message) <= %4$s ORDER BY _row, rule, message
                """.formatted(inEngine(ResultTable.WARNED_ROWS), MAX_TEXT_LENGTH, view, ResultTable.MAX_ROWS));
    }
}
