package io.landfall.rows.sql.formula;

import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.rows.sql.recording.Terms;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The formulas of a contract for one file: its derived columns and its rules as queries. Mistakes are {@link FormulaException}s. */
public final class Formulas {
    /** The subject of a rule is this and its number, from 1. */
    public static final String RULE = "rule:";

    private static final int MAX_SHOWN_VALUES = 12;

    private final Database database;
    private final Evaluation evaluation;
    private final Scope scope;
    private final Parameters parameters;
    private final Optional<String> preview;
    private final Set<Message> remarks = new LinkedHashSet<>();
    private Optional<String> inferred = Optional.empty();

    /**
     * Takes what formulas read.
     *
     * @param preview the column or rule that is being written. It gets the type of its formula, and must find its parameters
     */
    public Formulas(
            Database database,
            Evaluation evaluation,
            Scope scope,
            Map<String, String> parameters,
            Optional<String> preview) {
        this.database = database;
        this.evaluation = evaluation;
        this.scope = scope;
        this.parameters = new Parameters(parameters);
        this.preview = preview;
        remarks.addAll(TwoReadings.warnings(evaluation.texts()));
    }

    /** A query for all rows and columns of a view, with spikes mended, and formulas and phases computed. */
    public String derived(String view) throws SQLException {
        return derived(view, "_derived");
    }

    /** The same for a further view, with another prefix for the tables that it makes. */
    public String derived(String view, String prefix) throws SQLException {
        List<String> names = evaluation.derived().stream()
                .sorted(Comparator.comparing(name -> !isPreviewOf(name)))
                .toList();
        if (names.isEmpty()) {
            return "SELECT * FROM " + view;
        }
        Columns columns = new Columns(this, new Stages(database, view, prefix), evaluation);
        Map<String, Term> terms = new LinkedHashMap<>();
        names.forEach(name -> terms.put(name, columns.get(name)));
        columns.compute();
        return columns.stages().wide(terms);
    }

    /**
     * A query for each rule, over all rows of a view. It has {@code _row}, {@code holds}, {@code rule}, the values of the row as
     * {@code message}, and as {@code column_name} the first column of the file that the rule reads.
     */
    public List<String> rules(String view) throws SQLException {
        if (evaluation.rules().isEmpty()) {
            return List.of();
        }
        Columns columns = new Columns(this, new Stages(database, view, "_ruled"), Evaluation.NONE);
        List<String> selected = new ArrayList<>();
        for (Rule rule : evaluation.rules()) {
            Term holds = columns.condition(RULE + (selected.size() + 1), rule.formula(), false);
            List<String> read = evaluation.columnsIn(rule.formula());
            String message = read.stream()
                    .limit(MAX_SHOWN_VALUES)
                    .map(name -> ", " + Terms.text(scope.names().spelling(name) + " = ") + " || coalesce("
                            + shown(name, columns.get(name), rule) + ", '—')")
                    .collect(Collectors.joining("", "concat_ws('; ', NULL", ")"));
            String marked = read.stream()
                    .flatMap(name -> evaluation.withInputs(name).stream())
                    .filter(name -> !evaluation.computed().contains(name))
                    .findFirst()
                    .orElse("");
            selected.add("SELECT _row, %s AS holds, %s AS rule, %s AS message, %s AS column_name FROM "
                    .formatted(holds.sql(), Term.text(rule.title()).sql(), message, Terms.text(marked)));
        }
        columns.compute();
        return selected.stream()
                .map(select -> select + columns.stages().narrow(select))
                .toList();
    }

    /** A computed number gets six digits and at least two decimals, unless it would then equal a number in the rule. */
    private String shown(String column, Term value, Rule rule) {
        if (value.is(Term.TEXT)) { // in quotes, the code 10.01 is not taken for a number and shown as 10,01
            return "regexp_replace(" + value.sql() + ", '^-?\\d+(\\.\\d+|-\\d\\d)$', '\"\\0\"')";
        }
        if (!isBinaryResult(column, value)) {
            return value.asText();
        }
        String rounded = "CAST(if(abs(%1$s) < 1e4, printf('%%.6g', %1$s), printf('%%.2f', %1$s)) AS DOUBLE)"
                .formatted(value.sql());
        String bounds = FormulaText.tokens(rule.formula().replaceAll("(?<=\\d),(?=\\d)", ".")).stream()
                .filter(token -> token.kind() == Kind.NUMBER)
                .map(token -> ", " + token.text())
                .collect(Collectors.joining());
        return new Term("if(abs(%1$s) IN (0e0%2$s), %3$s, %1$s)".formatted(rounded, bounds, value.sql()), Term.DOUBLE)
                .asText();
    }

    /** Whether a column is computed as a binary fraction, whose last digits mean nothing. */
    boolean isBinaryResult(String column, Term value) {
        return value.is(Term.DOUBLE) && evaluation.formulaOf(column).isPresent();
    }

    /** What the file's sender should know, such as a parameter that it lacks. */
    public List<Message> remarks() {
        return List.copyOf(remarks);
    }

    /** The type that the previewed formula gives, as the edit {@code type} takes it. */
    public Optional<String> inferredType() {
        return inferred;
    }

    /** Only a formula that rounds gets fixed places: its inputs may have more in later files. */
    Term infer(Node formula, Term value) {
        if (value.isNumber() || value.isEmpty()) {
            Optional<Integer> places = Functions.places(formula);
            inferred = Optional.of(places.map(count -> count == 0 ? "integer" : "decimal(18," + count + ")")
                    .orElse("number"));
            return Term.EMPTY.as(places.map(count -> count == 0 ? Term.INTEGER : "DECIMAL(18," + count + ")")
                    .orElse(Term.DOUBLE));
        }
        Term model = value.isTime() || value.is(Term.BOOLEAN) ? value : value.as(Term.TEXT);
        inferred = Optional.of(model.kind());
        return model;
    }

    /** Whether a part is the result of a calculation, which a column of the file may hold rounded. */
    boolean isCalculated(Node node) {
        return node.kind() == Kind.NAME
                ? scope.names().only(node.text()).flatMap(evaluation::formulaOf).isPresent()
                : !node.parts().isEmpty();
    }

    /** Files may state a number in different units, so it counts only in the unit that the formula names. */
    Optional<String> parameter(String name, String subject, boolean asText) {
        Optional<Parameters.Value> value = parameters.find(name, scope.names());
        if (value.isEmpty()) {
            Message hint = Phrases.didYouMean(
                    name,
                    Stream.concat(scope.names().spellings().stream(), parameters.spellings().stream())
                            .toList());
            complain(
                    subject,
                    Message.of("formula.unknown-name").with("name", name).with("hint", hint));
            return Optional.empty();
        }
        Parameters.Value found = value.get();
        boolean isText = asText || Parameters.number(found.text()).isEmpty();
        if (found.hasUnitOf(name) || (isText && parameters.has(name))) {
            return Optional.of(found.text());
        }
        complain(
                subject,
                Message.of("formula.parameter-unit")
                        .with("name", name.replace("]", "]]"))
                        .with("value", found.text())
                        .with("spelling", found.spelling().replace("]", "]]")));
        return Optional.empty();
    }

    /** A mistake while the formula is being written; later it is the file that lacks something. */
    void complain(String subject, Message problem) {
        if (isPreviewOf(subject)) {
            throw new FormulaException(problem);
        }
        remark(Message.of("formula.no-value").with("problem", problem));
    }

    /** A mistake while the formula is being written. A saved formula keeps its value, and the file gets a remark. */
    void doubt(String subject, Message problem) {
        if (isPreviewOf(subject)) {
            throw new FormulaException(problem);
        }
        remark(problem);
    }

    void remark(Message remark) {
        remarks.add(remark);
    }

    boolean isPreviewOf(String subject) {
        return preview.filter(subject::equals).isPresent();
    }

    Evaluation evaluation() {
        return evaluation;
    }

    Database database() {
        return database;
    }

    Scope scope() {
        return scope;
    }
}
