package io.landfall.bot.page.form;

import io.landfall.bot.page.formula.Vocabulary;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.json.Json;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.plan.PlanTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the fields of the builder show and offer.
 *
 * @param form the name under which it saves
 * @param saved empty for a new report
 * @param people those in the chat who may see the dataset
 */
public record BuilderView(
        BuilderOffers offers,
        String form,
        Optional<FormVersion> saved,
        List<Person> people,
        boolean hasMail,
        Texts texts) {
    public DatasetContract contract() {
        return offers.contract();
    }

    /** Empty for a form with uploaded queries. */
    public Optional<ReportPlan> plan() {
        return saved.isPresent()
                ? saved.get().plan()
                : Optional.of(offers.first(
                        contract().report().flatMap(ReportBinding::language).orElse(texts.language())));
    }

    public FormSchedule schedule() {
        return saved.map(FormVersion::schedule).orElse(FormSchedule.NONE);
    }

    /** The choices for the group at an index; only the first is required. */
    public Map<String, String> groups(int index) {
        Map<String, String> choices = new LinkedHashMap<>(index == 0 ? Map.of() : Map.of("", "–"));
        ReportPlan.groupsOf(contract()).stream()
                .map(group -> PlanTable.groupOf(group, contract()))
                .forEach(group -> choices.put(group, texts.said(ReportPlan.titleOf(group, contract()))));
        return choices;
    }

    /** The same for a figure. */
    public Map<String, String> figures(int index) {
        Map<String, String> choices = new LinkedHashMap<>(index == 0 ? Map.of() : Map.of("", "–"));
        choices.put(BuilderOffers.FORMULA, texts.get("forms.typed"));
        offers.figures(texts.language())
                .forEach((value, figure) -> choices.put(value, texts.said(figure.title(contract()))));
        return choices;
    }

    /** The choices for the column of the filter. */
    public Map<String, String> filters() {
        Map<String, String> choices = new LinkedHashMap<>(Map.of("", "–"));
        ReportPlan.filtersOf(contract())
                .forEach(column -> choices.put(column, texts.said(ReportPlan.titleOf(column, contract()))));
        return choices;
    }

    /** One without a column if there is none. */
    public ReportPlan.Filter filter() {
        return plan().flatMap(ReportPlan::filter).orElse(new ReportPlan.Filter("", false, List.of()));
    }

    public String group(int index) {
        return plan().orElseThrow().groups().stream()
                .map(group -> PlanTable.groupOf(group, contract()))
                .distinct()
                .skip(index)
                .findFirst()
                .orElse("");
    }

    public String figure(int index) {
        return typed(index).isPresent()
                ? BuilderOffers.FORMULA
                : figureAt(index).map(BuilderOffers::valueOf).orElse("");
    }

    /** The formula at an index with the titles of datasets, unless it is among the choices. */
    public Optional<ReportPlan.Formula> typed(int index) {
        return figureAt(index)
                .filter(figure ->
                        !offers.figures(plan().orElseThrow().language()).containsValue(figure))
                .flatMap(ReportPlan.Figure::formula)
                .map(formula ->
                        new ReportPlan.Formula(formula.title(), Figure.titled(formula.text(), offers.others())));
    }

    private Optional<ReportPlan.Figure> figureAt(int index) {
        return plan().orElseThrow().figures().stream().skip(index).findFirst();
    }

    /** What completes a typed formula. */
    public String vocabulary() {
        return Json.text(Vocabulary.ofFigures(contract(), offers.others(), texts));
    }

    /** Values of a field with their names. */
    public Map<String, String> choices(String field, List<?> values) {
        Map<String, String> choices = new LinkedHashMap<>();
        values.forEach(value -> choices.put(value.toString(), texts.get("forms." + field + "." + value)));
        return choices;
    }
}
