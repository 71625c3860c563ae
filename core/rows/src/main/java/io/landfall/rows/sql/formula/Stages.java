package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.rows.sql.recording.Terms;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Columns that are computed one after the other from a view. If each needs only its own row, they stay a query, and parts of a file
 * can be computed side by side. Otherwise each is computed once into a table, from only the columns that it reads.
 */
final class Stages {
    /** What a stage reads: {@code _row}, {@code _at} and the columns that it names in quotes. */
    static final String ROWS = "_rows";

    private final Database database;
    private final String base;
    private final String prefix;
    private final Map<String, String> baseTypes;
    private final Map<String, String> types = new LinkedHashMap<>();
    private final List<Stage> stages = new ArrayList<>();

    /** A column; {@code from} is empty if it needs no other rows. */
    private record Stage(String name, String sql, String from, String subject) {}

    Stages(Database database, String base, String prefix) throws SQLException {
        this.database = database;
        this.base = base;
        this.prefix = prefix;
        baseTypes = database.columns(base);
    }

    boolean has(String column) {
        return baseTypes.containsKey(column);
    }

    Term read(String column) {
        String type = Objects.requireNonNull(baseTypes.get(column));
        types.put(column, type);
        return new Term(type.equals(Term.DOUBLE) ? Terms.reading(column) : Terms.name(column), type);
    }

    /** Adds a column that needs only its own row, and returns its name. */
    Term add(Term term, String subject) {
        return add(term, "", subject);
    }

    /** Adds a column over a relation that has each of {@link #ROWS} once. */
    Term add(Term term, String from, String subject) {
        if (term.isEmpty()) {
            return term;
        }
        String sql = "CAST(" + term.sql() + " AS " + term.type() + ")";
        for (Stage known : stages) {
            if (known.sql().equals(sql) && known.from().equals(from)) {
                return new Term(Terms.name(known.name()), term.type());
            }
        }
        String name = prefix + stages.size();
        stages.add(new Stage(name, sql, from, subject));
        types.put(name, term.type());
        return new Term(Terms.name(name), term.type());
    }

    /** Has the engine find the type of a term. */
    Term typed(String sql) throws SQLException {
        String shape = named(sql)
                .map(name -> ", CAST(NULL AS " + types.get(name) + ") AS " + Terms.name(name))
                .collect(Collectors.joining());
        String type = database.columns("SELECT " + sql + " FROM (SELECT CAST(1 AS BIGINT) AS _row" + shape + ")")
                .values()
                .iterator()
                .next();
        return type.contains("NULL") ? Term.EMPTY : new Term(sql, type);
    }

    private Stream<String> named(String sql) {
        return types.keySet().stream().filter(name -> sql.contains(Terms.name(name)));
    }

    private boolean isRowByRow() {
        return stages.stream().allMatch(stage -> stage.from().isEmpty());
    }

    /** Computes the tables, if any are needed. */
    void compute() throws SQLException {
        if (isRowByRow()) {
            return;
        }
        database.execute("CREATE TABLE " + prefix + " AS SELECT _row, row_number() OVER () AS _at"
                + behindComma(types.keySet().stream().filter(this::has)) + " FROM " + base);
        for (Stage stage : stages) {
            String from = stage.from().isEmpty() ? ROWS : stage.from() + " ORDER BY _at";
            String reads = stage.sql() + from;
            try {
                database.execute("CREATE TABLE " + stage.name() + " AS WITH " + ROWS + " AS (SELECT _row, _at"
                        + behindComma(named(reads)) + " FROM " + narrow(reads) + ") SELECT " + stage.sql() + " AS "
                        + stage.name() + " FROM " + from);
            } catch (SQLException e) {
                throw new FormulaException(database.reason(e)).in(stage.subject(), "");
            }
        }
    }

    private static String behindComma(Stream<String> names) {
        return names.map(name -> ", " + Terms.name(name)).collect(Collectors.joining());
    }

    /** What must stand behind {@code FROM} for some terms. */
    String narrow(String terms) {
        return beside(isRowByRow() ? base : prefix, terms);
    }

    /** A query for the view with some columns replaced or added. */
    String wide(Map<String, Term> computed) {
        Map<String, String> all = new LinkedHashMap<>();
        baseTypes.keySet().forEach(name -> all.put(name, Terms.name(name)));
        computed.forEach((name, term) -> all.put(name, term.sql() + " AS " + Terms.name(name)));
        String terms = String.join(", ", all.values());
        return "SELECT " + terms + " FROM " + beside(base, terms);
    }

    private String beside(String first, String terms) {
        if (!isRowByRow()) {
            return first
                    + named(terms)
                            .filter(name -> !has(name))
                            .map(name -> " POSITIONAL JOIN " + name)
                            .collect(Collectors.joining());
        }
        // Stages that don't read each other share a SELECT, since each one costs time for every column of the view.
        String from = first;
        List<Stage> level = new ArrayList<>();
        for (Stage stage : stages) {
            if (level.stream().anyMatch(earlier -> stage.sql().contains(Terms.name(earlier.name())))) {
                from = select(level, from);
                level.clear();
            }
            level.add(stage);
        }
        return select(level, from);
    }

    private static String select(List<Stage> level, String from) {
        return level.stream()
                .map(stage -> ", " + stage.sql() + " AS " + stage.name())
                .collect(Collectors.joining("", "(SELECT *", " FROM " + from + ")"));
    }
}
