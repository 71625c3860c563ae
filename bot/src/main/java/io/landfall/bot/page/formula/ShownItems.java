package io.landfall.bot.page.formula;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.Formula;
import io.landfall.contract.internal.formula.FormulaWords;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.ParameterRule;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.formula.Spikes;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.totals.figure.Figure;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The formulas, steps, rules and limits of a contract: in words, and as the fields of their forms. Figures call the {@code others} by their titles. */
public record ShownItems(Attributes values, List<DatasetContract> others, Texts texts) {
    /** For pages that show no figures. */
    public ShownItems(Attributes values, Texts texts) {
        this(values, List.of(), texts);
    }

    /**
     * A line of the page.
     *
     * @param key the column's name, or the place in its list
     * @param formula empty if it has none
     * @param fields the values of its form, by the names of the fields
     */
    public record Item(String key, String title, String formula, String words, Map<String, Object> fields) {}

    public DatasetContract contract() {
        return values.contract();
    }

    public boolean isRecording() {
        return Recording.of(contract()).isPresent();
    }

    public String pageTitle() {
        return texts.get(isRecording() ? "formulas.page.recording" : "formulas.page");
    }

    /** The items of a kind, in the order of the contract. */
    public List<Item> of(ItemKind kind) {
        Evaluation all = contract().evaluation();
        return switch (kind) {
            case TIME -> List.of(time());
            case FORMULA ->
                all.formulas().stream()
                        .filter(each -> !isRate(each))
                        .map(this::formula)
                        .toList();
            case FIGURE ->
                IntStream.range(0, contract().overview().summaries().figures().size())
                        .mapToObj(this::figure)
                        .toList();
            case SPIKES -> all.spikes().stream().map(this::spikes).toList();
            case PHASES -> all.phases().stream().map(this::phases).toList();
            case RULE ->
                IntStream.range(0, all.rules().size()).mapToObj(this::rule).toList();
            case LIMIT ->
                IntStream.range(0, all.limits().size()).mapToObj(this::limit).toList();
            case BOUNDS ->
                contract().columns().stream()
                        .filter(column -> Recording.isNumber(column)
                                && column.minimum().or(column::maximum).isPresent())
                        .map(this::bounds)
                        .toList();
            case PARAMETER ->
                IntStream.range(0, contract().get(ContractKeys.PARAMETERS).size())
                        .mapToObj(this::parameter)
                        .toList();
            case CHANNELS -> Recording.of(contract()).map(this::plots).stream().toList();
        };
    }

    /** The name of the form that changes an item. */
    public String formOf(ItemKind kind, Item item) {
        return kind == ItemKind.LIMIT && !"".equals(item.fields().get("formula")) ? "figure-limit" : kind.word();
    }

    /** The titles of the columns of numbers by their names, without the time of a recording. */
    public Map<String, String> channels(boolean withComputed) {
        Optional<Recording> recording = Recording.of(contract());
        Map<String, String> titles = new LinkedHashMap<>();
        recording.map(Recording::channels).orElse(contract().columns()).stream()
                .filter(column -> Recording.isNumber(column) && (withComputed || !column.isComputed()))
                .forEach(column -> titles.put(column.name(), column.titleWithUnit()));
        return titles;
    }

    /** The same with the ticked ones first, which keeps their order in the report. */
    public Map<String, String> tickedFirst() {
        Map<String, String> titles = new LinkedHashMap<>();
        Recording.of(contract())
                .ifPresent(recording -> recording.plots().forEach(name -> titles.put(name, title(name))));
        titles.putAll(channels(true));
        return titles;
    }

    /** The names to offer for a parameter: those that formulas use, and the keys that companions declare. */
    public List<String> parameterNames() {
        Stream<String> declared = contract().arrival().companions().stream()
                .flatMap(companion -> companion.parameters().stream())
                .map(parameter -> parameter.key().replaceFirst("\\.\\d+(\\..*)?$", ""));
        return Stream.concat(
                        ExpectedParameters.of(contract(), List.of()).rules().stream()
                                .map(ParameterRule::name),
                        declared)
                .distinct()
                .toList();
    }

    /** The names of the phases that the contract marks. */
    public List<String> phaseNames() {
        return contract().evaluation().phases().stream()
                .flatMap(phases -> phases.list().stream())
                .map(Phases.Phase::name)
                .distinct()
                .toList();
    }

    /** The column that a rate computes is changed with the time. */
    private boolean isRate(Formula formula) {
        return Recording.rateOf(contract()).isPresent()
                && Recording.timeOf(contract()).orElseThrow().column().equals(formula.column());
    }

    private Item time() {
        return new Item(
                "",
                texts.get(isRecording() ? "formulas.recording" : "formulas.table"),
                "",
                isRecording() ? texts.said(EditWords.value(values.of(Attribute.RECORDING), values)) : "",
                Map.of());
    }

    /** A type without fractions is inferred again, so that a changed formula is not rounded unnoticed. */
    private Item formula(Formula formula) {
        String name = formula.column();
        String type = values.of(name, Attribute.TYPE).text();
        return new Item(
                name,
                title(name),
                formula.text(),
                "",
                Map.of(
                        "title", contract().titleOf(name),
                        "formula", formula.text(),
                        "unit", values.of(name, Attribute.UNIT).text(),
                        "type", type.matches("number|decimal.*") ? type : ""));
    }

    private Item figure(int place) {
        NamedFigure figure = contract().overview().summaries().figures().get(place);
        String formula = Figure.titled(figure.formula(), others);
        return new Item(
                Integer.toString(place),
                figure.name(),
                formula,
                "",
                Map.of("figure", figure.name(), "formula", formula));
    }

    private Item spikes(Spikes spikes) {
        return new Item(
                spikes.column(),
                title(spikes.column()),
                "",
                texts.said(FormulaWords.of(spikes)),
                Map.of("column", spikes.column(), "jump", typed(spikes.jump()), "rows", spikes.rows()));
    }

    private Item phases(Phases phases) {
        List<String> names = phases.list().stream().map(Phases.Phase::name).toList();
        return new Item(
                phases.column(),
                title(phases.column()),
                "",
                texts.said(FormulaWords.of(phases)),
                Map.of(
                        "title", contract().titleOf(phases.column()),
                        "seconds", typed(phases.seconds()),
                        "phase", names,
                        "was", names,
                        "when",
                                phases.list().stream()
                                        .map(phase -> phase.when().orElse(""))
                                        .toList()));
    }

    private Item rule(int place) {
        Rule rule = contract().evaluation().rules().get(place);
        String formula = texts.formula(rule.formula());
        String broken = rule.rejects() ? "reject" : "warn";
        return new Item(
                Integer.toString(place),
                rule.name().orElse(""),
                rule.formula(),
                texts.get("formulas.field.broken") + " " + texts.get("formulas." + broken),
                Map.of("formula", formula, "name", rule.name().orElse(""), "broken", broken));
    }

    private Item limit(int place) {
        return range(Integer.toString(place), contract().evaluation().limits().get(place));
    }

    private Item bounds(Column column) {
        return range(
                column.name(),
                new Limit(column.name(), column.minimum(), column.maximum(), BigDecimal.ZERO, Optional.empty()));
    }

    private Item range(String key, Limit limit) {
        return new Item(
                key,
                texts.said(FormulaWords.of(limit, title(limit.column()))),
                "",
                "",
                Map.of(
                        "column", limit.column(),
                        "formula", limit.formulas().figure().map(texts::formula).orElse(""),
                        "atLeast", typed(limit.atLeast(), limit.formulas().atLeast()),
                        "atMost", typed(limit.atMost(), limit.formulas().atMost()),
                        "seconds", typed(limit.seconds()),
                        "gap", limit.gap().map(this::typed).orElse(""),
                        "phase", limit.phase().orElse("")));
    }

    private Item parameter(int place) {
        ParameterRule rule = contract().get(ContractKeys.PARAMETERS).get(place);
        return new Item(
                Integer.toString(place),
                rule.name(),
                "",
                texts.said(rule.demand()),
                Map.of(
                        "parameter",
                        rule.name(),
                        "need",
                        rule.need().word(),
                        "atLeast",
                        rule.atLeast().map(this::typed).orElse(""),
                        "atMost",
                        rule.atMost().map(this::typed).orElse("")));
    }

    private Item plots(Recording recording) {
        return new Item(
                "",
                texts.get(
                        "formulas.ticked",
                        recording.plots().size(),
                        tickedFirst().size()),
                "",
                recording.plots().stream().map(this::title).collect(Collectors.joining(" · ")),
                Map.of("channel", recording.plots()));
    }

    /** A column that only SQL adds has no title. */
    private String title(String name) {
        int index = contract().indexOf(name);
        return index < 0 ? name : contract().columns().get(index).titleWithUnit();
    }

    private String typed(Optional<BigDecimal> bound, Optional<String> formula) {
        return bound.map(this::typed).or(() -> formula.map(texts::formula)).orElse("");
    }

    private String typed(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString().replace('.', ItemForm.decimalSign(texts));
    }
}
