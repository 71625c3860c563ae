package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.rows.sql.formula.Formulas;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.SecondsSql;
import io.landfall.rows.sql.recording.Terms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rejected rows of a file, as far as they matter to its limits. */
final class RejectedReadings {
    private static final String BY_SQL = "_landfall_faults";

    /** The rows that were rejected before the SQL, with {@code _cut}, {@code _unread}, and what their good cells give. */
    private static final String INVALID = "_landfall_invalid";

    private final SqlEngine engine;
    private final ContractSql sql;
    private final String result;

    /** The columns whose values were a reason. */
    private final Set<String> faulty = new HashSet<>();

    private long beforeSql;
    private long bySql;
    private boolean hasCells;
    private List<String> timeColumns = List.of();

    private RejectedReadings(SqlEngine engine, ContractSql sql, String result) {
        this.engine = engine;
        this.sql = sql;
        this.result = result;
    }

    /**
     * Reads them after the SQL has written its own.
     *
     * @param result the view that still has the rows which the SQL rejects
     */
    static RejectedReadings read(SqlEngine engine, Path folder, SqlRequest request, String result) throws SQLException {
        RejectedReadings read = new RejectedReadings(engine, request.sql(), result);
        read.beforeSql = request.invalidRows();
        Path faults = folder.resolve(SqlProcess.REJECTED);
        if (faults.toFile().length() > 0) {
            read.readFaults(faults);
        }
        if (Files.exists(folder.resolve(InvalidCells.FILE))) {
            read.readCells(folder.resolve(InvalidCells.FILE), request);
        }
        read.faulty.remove("");
        return read;
    }

    private void readFaults(Path faults) throws SQLException {
        engine.execute("CREATE TABLE " + BY_SQL + " AS SELECT * FROM read_ndjson(" + Terms.text(faults.toString())
                + ", columns={'row': 'BIGINT', 'rule': 'VARCHAR', 'column': 'VARCHAR'})");
        bySql = engine.number("SELECT count(DISTINCT \"row\") FROM " + BY_SQL);
        Evaluation evaluation = sql.evaluation();
        Set<String> broken = texts("SELECT DISTINCT rule FROM " + BY_SQL);
        faulty.addAll(texts("SELECT DISTINCT \"column\" FROM " + BY_SQL));
        evaluation.rules().stream()
                .filter(rule -> broken.contains(rule.title()))
                .forEach(rule -> faulty.addAll(evaluation.columnsIn(rule.formula())));
    }

    /** Computes formulas and phases once more, with the invalid rows among the others. */
    private void readCells(Path cells, SqlRequest request) throws SQLException {
        Map<String, String> types = engine.columns(SqlViews.READ);
        Set<String> judged = ResultTables.judgedColumns(request);
        String values = judged.stream()
                .filter(types::containsKey)
                .map(column -> ", TRY_CAST(j.cells[%s] AS %s) AS %s"
                        .formatted(Terms.text(column), types.get(column), Terms.name(column)))
                .collect(Collectors.joining());
        engine.execute("""
                CREATE VIEW _landfall_both AS FROM %s UNION ALL BY NAME SELECT j.number AS _row, j.cut AS _cut, j.unread AS _unread %s
                FROM read_ndjson(%s, columns={number: 'BIGINT', cut: 'BOOLEAN', unread: 'VARCHAR[]', cells: 'MAP(VARCHAR, VARCHAR)'}) j
                ORDER BY _row
                """.formatted(SqlViews.READ, values, Terms.text(cells.toString())));
        String all = new Formulas(engine, sql.evaluation(), request.scope(), request.parameters(), request.preview())
                .derived("_landfall_both", "_landfall_again");
        Set<String> computed = engine.columns(all).keySet();
        String kept = judged.stream()
                .map(column -> (computed.contains(column) ? ", " : ", NULL AS ") + Terms.name(column))
                .collect(Collectors.joining());
        engine.execute("CREATE TABLE " + INVALID + " AS SELECT _row, _cut, _unread" + kept + " FROM (" + all
                + ") WHERE _cut IS NOT NULL");
        timeColumns = request.scope().time().map(SecondsSql::columns).orElse(List.of());
        hasCells = true;
    }

    private Set<String> texts(String query) throws SQLException {
        return engine.texts(query).stream().map(row -> row.get(0)).collect(Collectors.toSet());
    }

    /** How many rows were rejected. */
    long rows() {
        return beforeSql + bySql;
    }

    /** A relation with the {@code _row} of the stored rows, and of the rejected ones that are known. */
    String withStoredRows() {
        return "(SELECT _row FROM " + ResultTables.STORED
                + (hasCells ? " UNION ALL SELECT _row FROM " + INVALID : "")
                + (bySql > 0 ? " UNION ALL SELECT \"row\" FROM " + BY_SQL : "") + ")";
    }

    /**
     * Whether a rejected row has unknown readings, has one beyond the limit, or was rejected for a value that the limit depends on. It needs
     * the limit's {@link LimitCoverage#ROWS}.
     */
    boolean mayHideExceedance(LimitSql limit) throws SQLException {
        String column = limit.limit().column();
        Set<String> inputs = new HashSet<>(sql.evaluation().withInputs(column));
        if (limit.limit().phase().isPresent()) {
            limit.phaseColumn().map(sql.evaluation()::withInputs).ifPresent(inputs::addAll);
        }
        // What SQL computes from what is not known: any column that it names may be an input of any other.
        List<String> texts = Stream.concat(
                        Stream.of(sql.text()), sql.columns().stream().map(each -> each.name() + " " + each.term()))
                .filter(text -> namesAny(text, inputs))
                .toList();
        if (!Collections.disjoint(inputs, faulty) || texts.stream().anyMatch(text -> namesAny(text, faulty))) {
            return true;
        }
        if (beforeSql > 0 && (!hasCells || invalidRowMatters(limit, inputs, texts.isEmpty()))) {
            return true;
        }
        return bySql > 0
                && engine.columns(result).containsKey(column)
                && engine.number("SELECT count(*) FROM " + result + " WHERE _row IN (SELECT \"row\" FROM " + BY_SQL
                                + ") AND " + limit.side() + " <> 0")
                        > 0;
    }

    /**
     * An invalid row matters if it may be in the phase, and its reading is unknown or beyond the limit, unless the good readings around it
     * leave no time for an exceedance. A cut line is only the end of the file, but a phase that it ends is incomplete.
     *
     * @param inputs of the limit and of its phase
     * @param isComputable false if the contract's SQL, which never sees these rows, may change the inputs
     */
    private boolean invalidRowMatters(LimitSql limit, Set<String> inputs, boolean isComputable) throws SQLException {
        Set<String> own =
                new HashSet<>(sql.evaluation().withInputs(limit.limit().column()));
        if (sql.evaluation().usesTime(limit.limit().column())) {
            timeColumns.forEach(column -> own.addAll(sql.evaluation().withInputs(column)));
        }
        return engine.number("""
                WITH _good AS (SELECT _row, _clock, _applies IS NOT FALSE AS _in, %1$s AS _side FROM %2$s),
                _bad AS (SELECT _row, %1$s <> 0 AS _beyond, %4$s OR (_beyond AND %5$s) AS _in, %6$s OR (_cut AND %7$s) AS _unknown FROM %3$s)
                SELECT count(*) FROM _bad ASOF LEFT JOIN _good a ON _bad._row > a._row ASOF LEFT JOIN _good b ON _bad._row < b._row
                WHERE (_bad._in OR a._in OR b._in) AND (_beyond OR _unknown)
                  AND (a._side = 0 AND b._side = 0 AND b._clock >= a._clock AND NOT (%8$s)) IS NOT TRUE
                """.formatted(
                        limit.side(),
                        LimitCoverage.ROWS,
                        INVALID,
                        limit.applies(),
                        lacksAny(inputs),
                        isComputable ? lacksAny(own) : "true",
                        limit.limit().phase().isPresent(),
                        Terms.lasts("a._clock", "b._clock", limit.limit().seconds())))
                > 0;
    }

    private static String lacksAny(Set<String> columns) {
        return "list_has_any(_unread, " + columns.stream().map(Terms::text).toList() + ")";
    }

    private static boolean namesAny(String text, Set<String> columns) {
        return columns.stream()
                .anyMatch(column -> Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(column) + "(?!\\w)")
                        .matcher(text)
                        .find());
    }
}
