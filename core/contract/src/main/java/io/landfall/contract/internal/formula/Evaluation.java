package io.landfall.contract.internal.formula;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that a contract computes and judges without SQL, each in the order of the contract.
 *
 * @param names the column that each name in its formulas means; parameters and ambiguous names are missing
 * @param document the whole contract in Base64, if a limit has formulas. The process that judges runs needs it to calculate figures
 */
public record Evaluation(
        List<Formula> formulas,
        List<Phases> phases,
        List<Spikes> spikes,
        List<Rule> rules,
        List<Limit> limits,
        Map<String, String> names,
        Optional<String> document) {
    /** Of a contract that has nothing of this. */
    public static final Evaluation NONE =
            new Evaluation(List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(), Optional.empty());

    public Evaluation {
        formulas = List.copyOf(formulas);
        phases = List.copyOf(phases);
        spikes = List.copyOf(spikes);
        rules = List.copyOf(rules);
        limits = List.copyOf(limits);
        names = Map.copyOf(names);
    }

    /** Whether it is {@link #NONE}. */
    @JsonIgnore
    public boolean isEmpty() {
        return equals(NONE);
    }

    public Optional<String> formulaOf(String column) {
        return formulas.stream()
                .filter(each -> each.column().equals(column))
                .map(Formula::text)
                .findFirst();
    }

    public Optional<Phases> phasesOf(String column) {
        return phases.stream().filter(each -> each.column().equals(column)).findFirst();
    }

    /** How the spikes of a column are mended. */
    public Optional<Spikes> spikesOf(String column) {
        return spikes.stream().filter(each -> each.column().equals(column)).findFirst();
    }

    /** The columns with a formula or phases. */
    public List<String> computed() {
        return Stream.concat(
                        formulas.stream().map(Formula::column), phases.stream().map(Phases::column))
                .toList();
    }

    /** The computed columns, and those with mended spikes. */
    public List<String> derived() {
        return Stream.concat(computed().stream(), spikes.stream().map(Spikes::column))
                .toList();
    }

    /** The formula of a column, or the conditions of its phases. */
    public List<String> textsOf(String column) {
        Stream<String> conditions =
                phasesOf(column).stream().flatMap(each -> each.list().stream()).flatMap(phase -> phase.when().stream());
        return Stream.concat(formulaOf(column).stream(), conditions).toList();
    }

    /** All formulas, conditions and rules. */
    public List<String> texts() {
        return Stream.concat(
                        computed().stream().flatMap(column -> textsOf(column).stream()),
                        rules.stream().map(Rule::formula))
                .toList();
    }

    /** The datasets in which its formulas look values up. What can't be the name of one is a mistake in its formula. */
    public List<String> datasets() {
        return datasetsIn(texts().stream());
    }

    /** Those that the values of a column depend on, also through other formulas. */
    public List<String> datasetsOf(String column) {
        return datasetsIn(withInputs(column).stream().flatMap(input -> textsOf(input).stream()));
    }

    private static List<String> datasetsIn(Stream<String> texts) {
        return texts.flatMap(formula -> FormulaText.datasets(formula).stream())
                .filter(name -> name.matches("[a-z][a-z0-9_-]{0,63}"))
                .distinct()
                .toList();
    }

    /** The columns that one of its formulas names, in their order, and then those of the phases that it names. */
    public List<String> columnsIn(String formula) {
        return Stream.concat(
                        FormulaText.names(formula).stream().flatMap(name -> Stream.ofNullable(names.get(name))),
                        phases.isEmpty() ? Stream.empty() : phaseColumnsIn(formula))
                .distinct()
                .toList();
    }

    private Stream<String> phaseColumnsIn(String formula) {
        return Conditions.calls(formula)
                .filter(call -> call.text().matches(Conditions.AGGREGATES))
                .flatMap(call -> call.parts().stream().skip(Conditions.firstOf(call)))
                .filter(part -> part.kind() == FormulaText.Kind.TEXT)
                .flatMap(text -> columnsWithPhase(text.text()).stream());
    }

    /** The computed columns that have a phase of this name, in any case. */
    public List<String> columnsWithPhase(String name) {
        return phases.stream()
                .filter(each -> each.list().stream().map(Phases.Phase::name).anyMatch(name.strip()::equalsIgnoreCase))
                .map(Phases::column)
                .toList();
    }

    /** The channel of each limit, or the columns that its figure names. */
    public List<String> limited() {
        return limits.stream()
                .flatMap(limit -> limit.isOfFigure()
                        ? limit.formulas().names().stream().flatMap(name -> Stream.ofNullable(names.get(name)))
                        : Stream.of(limit.column()))
                .distinct()
                .toList();
    }

    /** A column, and all that it is computed from, also through other formulas. */
    public Set<String> withInputs(String column) {
        Set<String> found = new LinkedHashSet<>();
        collect(column, found);
        return found;
    }

    /** All that decides the values of a column, for comparisons; empty if they are as in the file. */
    public List<String> definitionOf(String column) {
        if (!derived().contains(column)) {
            return List.of();
        }
        Evaluation plain = withoutTitles();
        return withInputs(column).stream()
                .map(name -> List.of(plain.formulaOf(name), plain.phasesOf(name), spikesOf(name))
                        .toString())
                .toList();
    }

    /** Whether the values of a column depend on the time of the rows, also through other formulas. */
    public boolean usesTime(String column) {
        return withInputs(column).stream()
                .anyMatch(input -> phasesOf(input)
                                .filter(own -> own.seconds().signum() > 0)
                                .isPresent()
                        || textsOf(input).stream()
                                .flatMap(text -> FormulaText.tokens(text).stream())
                                .anyMatch(token -> token.kind() == FormulaText.Kind.WORD
                                        && token.text().matches("(?i)SECONDS|SMOOTH|DERIVATIVE|INTEGRAL|DURATION")));
    }

    private void collect(String column, Set<String> found) {
        if (found.add(column)) {
            textsOf(column).forEach(text -> columnsIn(text).forEach(input -> collect(input, found)));
        }
    }

    /** The same with the meaning that names have among these columns. */
    public Evaluation resolved(FormulaNames columns) {
        Map<String, String> meant = new HashMap<>();
        Stream.concat(
                        texts().stream().flatMap(text -> FormulaText.names(text).stream()),
                        limits.stream().flatMap(limit -> limit.formulas().names().stream()))
                .forEach(name -> columns.only(name).ifPresent(column -> meant.put(name, column)));
        return new Evaluation(formulas, phases, spikes, rules, limits, meant, document);
    }

    /** The same for comparisons: with the names of columns in all formulas, so that titles make no difference. */
    public Evaluation withoutTitles() {
        return new Evaluation(
                formulas.stream()
                        .map(each -> new Formula(each.column(), withoutTitles(each.text())))
                        .toList(),
                phases.stream().map(this::withoutTitles).toList(),
                spikes,
                rules.stream()
                        .map(rule -> new Rule(withoutTitles(rule.formula()), rule.name(), rule.rejects()))
                        .toList(),
                limits.stream()
                        .map(limit -> limit.respelled(this::withoutTitles))
                        .toList(),
                Map.of(),
                Optional.empty());
    }

    private Phases withoutTitles(Phases titled) {
        List<Phases.Phase> list = titled.list().stream()
                .map(phase -> new Phases.Phase(phase.name(), phase.when().map(this::withoutTitles)))
                .toList();
        return new Phases(titled.column(), titled.seconds(), list);
    }

    private String withoutTitles(String formula) {
        return FormulaText.renamed(formula, name -> names.getOrDefault(name, name));
    }
}
