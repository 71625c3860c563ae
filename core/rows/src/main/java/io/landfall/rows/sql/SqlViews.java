package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.ContractSql.Check;
import io.landfall.contract.dataset.ContractSql.Computed;
import io.landfall.contract.dataset.ContractSql.Place;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import io.landfall.rows.sql.SqlAnswer.Stored;
import io.landfall.rows.sql.formula.Formulas;
import io.landfall.totals.verdict.ResultTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The views of a contract over the typed rows of a file, or over some of its parts. */
final class SqlViews implements AutoCloseable {
    /** The typed rows after {@code transformLogic}, before spikes and formulas. */
    static final String READ = "_read";

    /** The view {@code warnings} and the broken rules that warn, if the contract has either. */
    static final String ALL_WARNINGS = "_all_warnings";

    /** The same for {@code rejected}. */
    static final String ALL_REJECTED = "_all_rejected";

    private static final String RESULT = "result";
    private static final String REJECTED = "rejected";
    private static final String WARNINGS = "warnings";
    private static final String CHECKS = "checks";
    private static final String ROW = "_row";
    private static final String SHAPE = "_typed";

    /** A smaller result is kept in a table, so that the views that refer to it don't compute it again. */
    private static final long KEPT_VALUES = 20_000_000;

    private static final int MOST_WARNINGS = 20;
    private static final int MOST_COLUMNS = 5_000;

    /** What a query is made of that computes each row from that row alone. */
    private static final Set<String> ROW_BY_ROW = Set.of("PROJECTION", "FILTER", "UNION", "READ_PARQUET");

    private final Path folder;
    private final SqlRequest request;
    private List<String> inputs;
    private final SqlEngine engine;
    private final SqlSources sources;
    private final Formulas formulas;
    private List<String> rules = List.of();
    private final Set<String> views = new HashSet<>();

    private SqlViews(Path folder, SqlRequest request, List<String> inputs, SqlEngine engine) {
        this.folder = folder;
        this.request = request;
        this.inputs = inputs;
        this.engine = engine;
        this.sources = new SqlSources(folder, request, engine);
        this.formulas = new Formulas(
                engine, request.sql().evaluation(), request.scope(), request.parameters(), request.preview());
    }

    /**
     * Makes the views in an engine of their own.
     *
     * @param inputs the typed parts to read
     * @param memory bytes that the engine may take
     */
    static SqlViews open(Path folder, SqlRequest request, List<String> inputs, long memory)
            throws SQLException, IOException, SqlMistakeException {
        SqlEngine engine = SqlEngine.start(folder, memory);
        SqlViews opened = new SqlViews(folder, request, inputs, engine);
        try {
            opened.make();
            return opened;
        } catch (SQLException | IOException | SqlMistakeException | FormulaException e) {
            engine.close();
            throw e;
        }
    }

    /**
     * Names of the columns to store that are the typed ones as they are, in the same rows. There are none if rows can be left
     * out or come in another order.
     */
    static Set<String> unchanged(Path folder, SqlRequest request) throws SQLException, IOException {
        // the engine can only describe what it would do with a table
        SqlEngine engine = SqlEngine.start(folder, request.memory());
        try (SqlViews views = new SqlViews(folder, request, List.of(), engine)) {
            engine.execute("CREATE TABLE " + SHAPE + " AS SELECT * FROM "
                    + views.parquet(request.inputs().subList(0, 1)) + " LIMIT 0");
            if (!views.canStandBeside()) {
                return Set.of();
            }
            views.make();
            Set<String> unchanged = engine.unchanged(views.stored(), SHAPE);
            if (!unchanged.contains(ROW)) {
                return Set.of();
            }
            unchanged.addAll(List.of("_file_id", "_generation"));
            return unchanged;
        } catch (SqlMistakeException e) {
            return Set.of(); // such as a view of the name that the table has here
        }
    }

    /** Whether each typed part has one row group, and no row between those of another. */
    private boolean canStandBeside() throws SQLException {
        return engine.number("SELECT count(*) FROM (SELECT num_values, stats_min_value::BIGINT AS least, lag(file_name)"
                        + " OVER rows = file_name OR lag(stats_max_value::BIGINT) OVER rows >= least AS is_wrong FROM"
                        + " parquet_metadata(" + sources.paths(request.inputs()) + ") WHERE path_in_schema = '" + ROW
                        + "' WINDOW rows AS (ORDER BY least)) WHERE is_wrong")
                == 0;
    }

    private void make() throws SQLException, IOException, SqlMistakeException {
        sources.create();
        transformed();
        engine.execute("CREATE VIEW input AS " + formulas.derived(READ));
        views.addAll(engine.create(request.sql().text()));
        rules = formulas.rules(from());
        withRules(REJECTED, ALL_REJECTED, true);
        withRules(WARNINGS, ALL_WARNINGS, false);
    }

    /** Joins a view of the contract's SQL and the broken rules of its kind. The view stays as it is, since others may read it. */
    private void withRules(String own, String all, boolean rejects) throws SQLException, SqlMistakeException {
        List<String> queries = new ArrayList<>();
        if (views.contains(own)) {
            require(own, ROW, "rule", "message");
            queries.add(
                    "SELECT CAST(_row AS BIGINT) AS _row, CAST(rule AS VARCHAR) AS rule, CAST(message AS VARCHAR) AS message, "
                            + (engine.columns(own).containsKey("column_name") ? "CAST(column_name AS VARCHAR)" : "''")
                            + " AS column_name FROM " + own);
        }
        for (int i = 0; i < rules.size(); i++) {
            if (request.sql().evaluation().rules().get(i).rejects() == rejects) {
                queries.add("SELECT _row, rule, message, column_name FROM (" + rules.get(i) + ") WHERE NOT holds");
            }
        }
        if (!queries.isEmpty()) {
            engine.execute("CREATE VIEW " + all + " AS " + String.join(" UNION ALL ", queries));
            views.add(all);
        }
    }

    private void transformed() throws SQLException, SqlMistakeException {
        String columns = PreviewQuery.inputs(request).orElse("* EXCLUDE (_file_id, _generation)");
        List<Computed> computed = request.sql().columns();
        if (!computed.isEmpty()) {
            Map<String, String> types = engine.columns("SELECT * FROM " + typed());
            List<String> replaced = new ArrayList<>();
            for (Computed column : computed) {
                engine.parse("SELECT (" + column.term() + "\n)", column.place());
                String term = "CAST((" + column.term() + "\n) AS " + types.get(column.name()) + ") AS \""
                        + column.name() + "\"";
                at(column.place(), () -> engine.columns("SELECT " + term + " FROM " + typed()));
                replaced.add(term);
            }
            columns += " REPLACE (" + String.join(", ", replaced) + ")";
        }
        engine.execute("CREATE OR REPLACE VIEW " + READ + " AS SELECT " + columns + " FROM " + typed());
    }

    /** Something that SQL of the contract can prevent. */
    private interface Step {
        void run() throws SQLException;
    }

    private static void at(Place place, Step step) throws SqlMistakeException {
        try {
            step.run();
        } catch (SQLException e) {
            throw new SqlMistakeException(
                    new Mistake(place.path(), place.line(), place.column(), SqlEngine.message(e)));
        }
    }

    private String parquet(List<String> names) {
        return "read_parquet(" + sources.paths(names) + ")";
    }

    /** The typed rows, as they stand behind {@code FROM}. */
    String typed() {
        String files = inputs.isEmpty() ? SHAPE : parquet(inputs);
        return request.isShared()
                ? files + " WHERE _file_id = '" + request.file().fileId() + "' AND _generation = "
                        + request.file().generation()
                : files;
    }

    boolean rejects() {
        return views.contains(ALL_REJECTED);
    }

    /** Finds the mistakes that show without rows. */
    void check() throws SQLException, SqlMistakeException {
        stored();
        for (String table : request.sql().tables()) {
            table(table);
        }
        if (views.contains(CHECKS)) {
            for (Map.Entry<String, String> column : engine.columns(CHECKS).entrySet()) {
                if (!column.getValue().equals("BOOLEAN")) {
                    throw mistake(Message.of("sql.check-type").with("column", column.getKey()));
                }
            }
        }
        demands("SELECT * FROM " + from());
        Set<String> meant = new HashSet<>(List.of(RESULT, REJECTED, WARNINGS, CHECKS));
        meant.addAll(request.sql().tables());
        engine.refuseUnused(meant);
    }

    private void require(String view, String... names) throws SQLException, SqlMistakeException {
        Map<String, String> columns = engine.columns(view);
        for (String name : names) {
            if (!columns.containsKey(name)) {
                throw mistake(Message.of("sql.lacks-column").with("view", view).with("column", name));
            }
        }
    }

    private static SqlMistakeException mistake(Message message) {
        return new SqlMistakeException(Mistake.general(message));
    }

    SqlEngine engine() {
        return engine;
    }

    /** The query of a rule; see {@link Formulas#rules}. */
    String rule(int index) {
        return rules.get(index);
    }

    Optional<String> inferredType() {
        return formulas.inferredType();
    }

    /** The view with the rows to store, and the rejected ones. */
    String from() {
        return views.contains(RESULT) ? RESULT : "input";
    }

    /** The rows to store, with the number of each. */
    private String stored() throws SQLException, SqlMistakeException {
        require(from(), ROW);
        return select(from(), ", CAST(" + ROW + " AS BIGINT) AS " + ROW);
    }

    /** All of a view in types that every reader of Parquet knows, and whose it is. */
    private String select(String view, String more) throws SQLException, SqlMistakeException {
        Map<String, String> all = engine.columns(view);
        if (all.size() > MOST_COLUMNS) {
            throw mistake(Message.of("sql.many-columns").with("view", view).with("max", MOST_COLUMNS));
        }
        StringBuilder columns = new StringBuilder();
        for (Map.Entry<String, String> column : all.entrySet()) {
            if (column.getKey().startsWith("_") && !column.getKey().equals(ROW)) {
                throw mistake(Message.of("sql.reserved-name")
                        .with("column", column.getKey())
                        .with("view", view));
            }
            String name = quoted(column.getKey());
            if (!column.getKey().equals(ROW)) {
                columns.append("CAST(").append(name).append(" AS ");
                columns.append(type(column.getKey(), column.getValue()))
                        .append(") AS ")
                        .append(name)
                        .append(", ");
            }
        }
        return "SELECT " + columns + "'" + request.file().fileId() + "' AS _file_id, CAST("
                + request.file().generation() + " AS INTEGER) AS _generation" + more + " FROM " + view;
    }

    private String table(String name) throws SQLException, SqlMistakeException {
        if (!views.contains(name)) {
            throw mistake(Message.of("sql.lacks-view").with("table", name));
        }
        return select(name, "");
    }

    private static String type(String column, String type) throws SqlMistakeException {
        return switch (type) {
            case "TINYINT",
                    "SMALLINT",
                    "INTEGER",
                    "BIGINT",
                    "UTINYINT",
                    "USMALLINT",
                    "UINTEGER",
                    "UBIGINT",
                    "HUGEINT" -> "BIGINT";
            case "FLOAT", "DOUBLE" -> "DOUBLE";
            case "BOOLEAN", "DATE", "TIME", "TIMESTAMP WITH TIME ZONE" -> type;
            case "TIMESTAMP", "TIMESTAMP_S", "TIMESTAMP_MS", "TIMESTAMP_NS" -> "TIMESTAMP";
            case "VARCHAR", "UUID", "\"NULL\"" -> "VARCHAR";
            default -> {
                if (type.startsWith("ENUM")) {
                    yield "VARCHAR";
                }
                if (type.matches("DECIMAL\\((\\d|1[0-8]),\\d+\\)")) {
                    yield type;
                }
                throw mistake(
                        Message.of("sql.column-type").with("column", column).with("type", type));
            }
        };
    }

    /** Keeps a small result in memory. Returns whether the file is to be computed as a whole. */
    boolean keepsResult() throws SQLException {
        if (!views.contains(RESULT) && inputs.size() == 1) {
            return true;
        }
        boolean isSmall = engine.number("SELECT count(*) FROM input")
                        * engine.columns(from()).size()
                <= KEPT_VALUES;
        if (isSmall && views.contains(RESULT)) {
            engine.execute("CREATE TABLE _kept AS SELECT * FROM result");
            engine.execute("DROP VIEW result");
            engine.execute("ALTER TABLE _kept RENAME TO result");
        }
        return isSmall;
    }

    /** Whether no row that is stored or rejected depends on others, so that parts of a file can be computed side by side. */
    boolean isRowByRow() throws SQLException, SqlMistakeException {
        return ROW_BY_ROW.containsAll(engine.steps(stored()))
                && (!rejects() || ROW_BY_ROW.containsAll(engine.steps("SELECT * FROM " + ALL_REJECTED)));
    }

    /**
     * Rows that were written to a file.
     *
     * @param index of the file
     * @param columns all columns, if those that are missing in it are those of the typed part of the same index; empty if the
     *     file has them all
     * @param first number of the first row; 0 if it was not asked for
     * @param last number of the last row
     */
    record Written(int index, List<String> columns, long first, long last) {}

    /**
     * Writes the rows to store, and keeps the others for {@link #rejected}.
     *
     * @param index of the file for rows with all their columns
     */
    Written compute(int index) throws SQLException, SqlMistakeException {
        keepRejected();
        return computeWhole(index);
    }

    /** Does the same for a whole file. If formulas alone change it, the other columns are not written again. */
    List<Written> computeAll() throws SQLException, IOException, SqlMistakeException {
        keepRejected();
        ContractSql sql = request.sql();
        if (!sql.text().isEmpty()
                || !sql.checks().isEmpty()
                || !sql.columns().isEmpty()
                || request.isShared()
                || engine.number("SELECT count(*) FROM " + typed()) == 0
                || (rejects() && engine.number("SELECT count(*) FROM _rejected") > 0)
                || !canStandBeside()) {
            return List.of(computeWhole(0));
        }
        List<String> columns =
                List.copyOf(engine.columns("SELECT * FROM " + typed()).keySet());
        String derived = sql.evaluation().derived().stream()
                .map(name -> quoted(name) + ", ")
                .collect(Collectors.joining());
        List<Written> written = new ArrayList<>();
        for (Written part : parts()) {
            String rows = "SELECT " + derived + "_row AS _same FROM input WHERE _row BETWEEN " + part.first() + " AND "
                    + part.last();
            if (!fitsInOneGroup(rows, SqlProcess.result(part.index()))) {
                return List.of(computeWhole(0));
            }
            written.add(new Written(part.index(), columns, part.first(), part.last()));
        }
        return Collections.unmodifiableList(written);
    }

    /**
     * Does the same, but leaves out unchanged columns of parts of which all rows are stored.
     *
     * @param unchanged their names
     */
    List<Written> compute(int index, Set<String> unchanged) throws SQLException, IOException, SqlMistakeException {
        if (unchanged.isEmpty()) {
            return List.of(compute(index));
        }
        keepRejected();
        String good = stored();
        List<String> columns = List.copyOf(engine.columns(good).keySet());
        String left = columns.stream()
                .filter(unchanged::contains)
                .map(SqlViews::quoted)
                .collect(Collectors.joining(", "));
        List<Written> written = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Written part : parts()) {
            String rows = "_row BETWEEN " + part.first() + " AND " + part.last();
            if (rejects() && engine.number("SELECT count(*) FROM _rejected WHERE " + rows) > 0) {
                others.add(request.inputs().get(part.index()));
            } else {
                read(List.of(request.inputs().get(part.index())));
                // without another name the rows' numbers would count as new
                String fresh = "SELECT * EXCLUDE (" + left + "), _row AS _same FROM (" + good + ")";
                if (fitsInOneGroup(fresh, SqlProcess.result(part.index()))) {
                    written.add(new Written(part.index(), columns, part.first(), part.last()));
                } else {
                    others.add(request.inputs().get(part.index()));
                }
            }
        }
        if (!others.isEmpty()) {
            read(others);
            written.add(computeWhole(index));
        }
        return Collections.unmodifiableList(written);
    }

    /** Writes rows as one row group, for which the engine needs all of them in memory. Returns whether it had enough. */
    private boolean fitsInOneGroup(String rows, String file) throws SQLException, IOException {
        try {
            copy(rows, file, ", ROW_GROUP_SIZE " + Integer.MAX_VALUE);
            return true;
        } catch (SQLException e) {
            // any other mistake shows again when the rows are written with all their columns
            Files.deleteIfExists(folder.resolve(file));
            return false;
        }
    }

    /** Has the views go over other typed parts. */
    private void read(List<String> parts) throws SQLException, SqlMistakeException {
        inputs = parts;
        transformed();
    }

    private void keepRejected() throws SQLException {
        if (rejects()) {
            engine.execute("CREATE TABLE _rejected AS SELECT * FROM " + ALL_REJECTED);
        }
    }

    private Written computeWhole(int index) throws SQLException, SqlMistakeException {
        copy(
                stored() + (rejects() ? " WHERE _row NOT IN (SELECT _row FROM _rejected)" : ""),
                SqlProcess.result(index),
                "");
        return new Written(index, List.of(), 0, 0);
    }

    /** The typed parts and the rows that each of them has. */
    private List<Written> parts() throws SQLException {
        List<Written> parts = new ArrayList<>();
        for (String input : inputs) {
            try (PreparedStatement select = engine.prepare(
                            "SELECT stats_min_value::BIGINT, stats_max_value::BIGINT FROM parquet_metadata("
                                    + sources.paths(List.of(input)) + ") WHERE path_in_schema = '" + ROW + "'");
                    ResultSet rows = select.executeQuery()) {
                rows.next();
                parts.add(new Written(request.inputs().indexOf(input), List.of(), rows.getLong(1), rows.getLong(2)));
            }
        }
        return parts;
    }

    private static String quoted(String name) {
        return "\"" + name.replace("\"", "\"\"") + "\"";
    }

    /** The rejected rows in their order; only after {@link #compute}. */
    PreparedStatement rejected() throws SQLException {
        return engine.prepare(
                "SELECT _row, rule, message, column_name FROM _rejected ORDER BY _row, rule, message, column_name");
    }

    void tables() throws SQLException, SqlMistakeException {
        for (String table : request.sql().tables()) {
            copy(table(table), SqlProcess.table(table), "");
        }
    }

    /** Writes the result tables, and returns the notes that come of them. */
    List<Message> results(List<Stored> stored) throws SQLException, SqlMistakeException {
        ResultTables results = new ResultTables(engine, folder, request);
        List<Message> notes =
                results.fill(stored, from(), Optional.of(ALL_WARNINGS).filter(views::contains));
        for (ResultTable table : results.filled()) {
            copy(select(ResultTables.inEngine(table), ""), SqlProcess.table(table.tableName()), "");
        }
        return notes;
    }

    private void copy(String select, String file, String more) throws SQLException {
        // columns with many values take long to look for a dictionary that does not help them
        engine.execute("COPY (" + select + ") TO " + SqlEngine.literal(folder.resolve(file))
                + " (FORMAT parquet, COMPRESSION snappy, DICTIONARY_SIZE_LIMIT 10000" + more + ")");
    }

    /**
     * What is wrong with the file as a whole.
     *
     * @param results the stored rows; whole files, if the contract has checks
     */
    List<Message> problems(List<Stored> results) throws SQLException, SqlMistakeException {
        List<Message> problems = new ArrayList<>();
        if (views.contains(CHECKS)) {
            try (PreparedStatement select = engine.prepare("SELECT * FROM checks");
                    ResultSet checks = select.executeQuery()) {
                while (checks.next()) {
                    for (int i = 1; i <= checks.getMetaData().getColumnCount(); i++) {
                        if (checks.getBoolean(i) && problems.size() < MOST_WARNINGS) {
                            problems.add(Message.text(
                                    UntrustedText.message(checks.getMetaData().getColumnName(i))));
                        }
                    }
                }
            }
        }
        String files = results.stream()
                .map(result -> SqlEngine.literal(folder.resolve(SqlProcess.result(result.index()))))
                .collect(Collectors.joining(", "));
        problems.addAll(demands("SELECT * FROM read_parquet([" + files + "])"));
        return problems;
    }

    /** The checks of the contract's {@code quality} that the stored rows don't hold to. */
    private List<Message> demands(String stored) throws SQLException, SqlMistakeException {
        List<Message> problems = new ArrayList<>();
        for (Check check : request.sql().checks()) {
            engine.parse(check.query(), check.place());
            String tables = "WITH object AS (" + stored + "), \""
                    + check.table().replace("\"", "\"\"") + "\" AS (SELECT * FROM object) ";
            String query = tables + "SELECT found, found " + check.demand() + " FROM (SELECT (" + check.query()
                    + "\n) AS found)";
            at(check.place(), () -> {
                try (PreparedStatement select = engine.prepare(query);
                        ResultSet row = select.executeQuery()) {
                    row.next();
                    if (!row.getBoolean(2)) {
                        problems.add(Message.of("sql.check-fails")
                                .with("check", check.name())
                                .with("found", SqlEngine.text(row, 1))
                                .with("demand", check.demand()));
                    }
                }
            });
        }
        return problems;
    }

    /** What the view {@code warnings} says, in a line for each rule. */
    List<Message> warnings() throws SQLException {
        List<Message> warnings = new ArrayList<>(formulas.remarks());
        if (views.contains(ALL_WARNINGS)) {
            try (PreparedStatement select = engine.prepare("SELECT rule, count(*), min(_row),"
                            + " arg_min(message, _row) FROM " + ALL_WARNINGS
                            + " GROUP BY rule ORDER BY 2 DESC, 1 LIMIT "
                            + MOST_WARNINGS);
                    ResultSet rules = select.executeQuery()) {
                while (rules.next()) {
                    warnings.add(Message.of("sql.warning")
                            .with("rule", SqlEngine.text(rules, 1))
                            .with("rows", rules.getLong(2))
                            .with("row", rules.getLong(3))
                            .with("text", SqlEngine.text(rules, 4)));
                }
            }
        }
        return warnings;
    }

    @Override
    public void close() throws SQLException {
        engine.close();
    }
}
