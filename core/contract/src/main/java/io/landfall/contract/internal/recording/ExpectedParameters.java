package io.landfall.contract.internal.recording;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.ParameterRule;
import io.landfall.contract.internal.formula.ParameterRule.Need;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The parameters that the runs of a dataset should have: those that people listed, and those that formulas, limits and forms use. */
public record ExpectedParameters(DatasetContract contract, List<ParameterRule> rules) {

    /** The code of the notes that make a run amber. */
    public static final String REASON = "unusual.parameter";

    /** What formulas note of a value that they can't use. */
    private static final Set<String> UNUSABLE = Set.of("formula.parameter-unit", "formula.parameter-type");

    public ExpectedParameters {
        rules = List.copyOf(rules);
    }

    /** Only those that the contract lists. */
    public static ExpectedParameters listedIn(DatasetContract contract) {
        return new ExpectedParameters(contract, contract.get(ContractKeys.PARAMETERS));
    }

    /**
     * A table expects only those that are listed.
     *
     * @param marks those of the dataset's forms, without their braces
     */
    public static ExpectedParameters of(DatasetContract contract, List<String> marks) {
        List<ParameterRule> rules = new ArrayList<>(contract.get(ContractKeys.PARAMETERS));
        for (String name : Recording.of(contract).isPresent() ? used(contract, marks) : List.<String>of()) {
            if (rules.stream().noneMatch(rule -> rule.isAbout(name))) {
                rules.add(ParameterRule.ofUsed(name));
            }
        }
        return new ExpectedParameters(contract, rules);
    }

    private static List<String> used(DatasetContract contract, List<String> marks) {
        List<NamedFigure> figures = contract.overview().summaries().figures();
        return Stream.of(
                        contract.evaluation().texts().stream(),
                        contract.evaluation().limits().stream().flatMap(limit -> limit.formulas().own().stream()),
                        figures.stream().map(NamedFigure::formula),
                        marks.stream())
                .flatMap(texts -> texts)
                .flatMap(text -> FormulaText.names(text).stream())
                .filter(name -> contract.formulaNames().find(name).isEmpty())
                .filter(name -> figures.stream().map(NamedFigure::name).noneMatch(name.strip()::equalsIgnoreCase))
                .toList();
    }

    /** The same without the rules about other parameters. */
    public ExpectedParameters only(List<String> names) {
        return new ExpectedParameters(
                contract,
                rules.stream()
                        .filter(rule -> names.stream().anyMatch(rule::isAbout))
                        .toList());
    }

    /** The names of the required ones that a run lacks. */
    public List<String> required(Map<String, String> values) {
        return missing(values, Need.REQUIRED::equals);
    }

    /** The names of the required and desirable ones that a run lacks. */
    public List<String> missing(Map<String, String> values) {
        return missing(values, need -> need != Need.OPTIONAL);
    }

    private List<String> missing(Map<String, String> values, Predicate<Need> isMeant) {
        Parameters parameters = new Parameters(values);
        return rules.stream()
                .filter(rule -> isMeant.test(rule.need()))
                .map(ParameterRule::name)
                .filter(name -> !parameters.hasValue(name, contract.formulaNames()))
                .toList();
    }

    /** What is missing or wrong among the parameters of a run. */
    public List<Message> problems(Map<String, String> values) {
        List<Message> problems = new ArrayList<>();
        List<String> missing = missing(values);
        if (!missing.isEmpty()) {
            problems.add(Message.of("parameter.missing").with("names", missing));
        }
        absentCompanions(values)
                .forEach(companion ->
                        problems.add(Message.of("parameter.no-companion").with("suffix", companion.suffix())));
        Parameters parameters = new Parameters(values);
        for (ParameterRule rule : rules) {
            try {
                parameters
                        .find(rule.name(), contract.formulaNames())
                        .flatMap(value -> problem(rule, value, parameters))
                        .ifPresent(problems::add);
            } catch (FormulaException e) {
                problems.add(Message.of("parameter.unclear")
                        .with("problem", e.mistake().message()));
            }
        }
        return problems;
    }

    /** Typed values stand for a companion. */
    private Stream<Companion> absentCompanions(Map<String, String> values) {
        return contract.arrival().companions().stream()
                .filter(any -> Recording.of(contract).isPresent()
                        && TypedParameters.note(values).isEmpty())
                .filter(companion -> !companion.parameters().isEmpty())
                .filter(companion -> values.keySet().stream().noneMatch(key -> key.startsWith(companion.name() + ".")));
    }

    /** As in formulas, a number counts only in the unit that the name has. */
    private static Optional<Message> problem(ParameterRule rule, Parameters.Value value, Parameters all) {
        boolean hasBounds = !rule.boundsInWords().isEmpty();
        Optional<BigDecimal> number = Parameters.number(value.text()).map(BigDecimal::new);
        if (hasBounds && number.isEmpty()) {
            return Optional.of(
                    Message.of("parameter.no-number").with("name", rule.name()).with("value", value.text()));
        }
        if (!value.hasUnitOf(rule.name()) && (hasBounds || !all.has(rule.name()))) {
            return Optional.of(Message.of("parameter.unit")
                    .with("name", rule.name())
                    .with("spelling", value.spelling())
                    .with("value", value.text()));
        }
        return number.filter(found -> !rule.admits(found))
                .map(any -> Message.of("parameter.beyond")
                        .with("name", rule.name())
                        .with("value", value.text())
                        .with("bounds", rule.boundsInWords()));
    }

    /** Puts the notes on a run's parameters before its others. Problems make it amber until a person confirms it. */
    public void noteIn(List<Message> notes, Map<String, String> values, boolean isConfirmed) {
        List<Message> problems = new ArrayList<>(problems(values));
        if (Recording.of(contract).isPresent()) {
            notes.stream().filter(ExpectedParameters::isOfUnusableValue).forEach(problems::add);
        }
        notes.removeIf(note -> isNote(note) || problems.contains(note));
        TypedParameters.note(values).ifPresent(typed -> notes.add(0, typed));
        notes.addAll(
                0,
                problems.stream()
                        .map(problem -> isConfirmed
                                ? problem
                                : Message.of("unusual.parameter").with("problem", problem))
                        .toList());
    }

    private static boolean isOfUnusableValue(Message note) {
        return note.values().get("problem") instanceof Message problem && UNUSABLE.contains(problem.code());
    }

    private static boolean isNote(Message note) {
        return note.code().equals(REASON) || note.code().startsWith("parameter.");
    }

    /** Whether a note says that a parameter is missing or wrong, also in a run that was confirmed. */
    public static boolean isProblem(Message note) {
        return isNote(note) && !note.code().equals("parameter.typed");
    }

    /** The missing parameters that a note or the text of a question names. */
    public static List<String> missingIn(Message note) {
        if (note.values().get("problem") instanceof Message problem) {
            return missingIn(problem);
        }
        return note.code().equals("parameter.missing") && note.values().get("names") instanceof List<?> names
                ? names.stream().map(String::valueOf).toList()
                : List.of();
    }
}
