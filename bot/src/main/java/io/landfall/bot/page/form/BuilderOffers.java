package io.landfall.bot.page.form;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.totals.figure.Figure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The figures that the builder offers to a person, and the plan with which it begins.
 *
 * @param others the other datasets that the person may see
 */
public record BuilderOffers(DatasetContract contract, List<DatasetContract> others) {
    /** The value of the choice of a typed formula. An offered formula follows it. */
    static final String FORMULA = "=";

    private static final Pattern PLAN =
            Pattern.compile("(?iU)\\b(plan(ned)?|budget|target|план\\w*|бюджет|утвержд\\w+)\\b");
    private static final Pattern ACTUAL = Pattern.compile("(?iU)\\b(actuals?|fact|факт|фактическ\\w+|исполнено)\\b");
    private static final int MAX_OF_OTHER = 12;

    /** By the value of their choice: named figures, a share of the plan, for a form the totals of other datasets, and then the aggregates of columns. */
    Map<String, ReportPlan.Figure> figures(String language) {
        Map<String, ReportPlan.Figure> figures = new LinkedHashMap<>();
        Stream.of(
                        contract.overview().summaries().figures().stream()
                                .map(named -> ReportPlan.Figure.of(named.name(), FormulaText.bracketed(named.name()))),
                        againstPlan(language).stream(),
                        others.stream()
                                .filter(other -> form(contract).isPresent())
                                .flatMap(this::totalsOf),
                        ReportPlan.figuresOf(contract).stream())
                .flatMap(Function.identity())
                .forEach(figure -> figures.put(valueOf(figure), figure));
        return figures;
    }

    static String valueOf(ReportPlan.Figure figure) {
        return figure.formula()
                .map(formula -> FORMULA + formula.text())
                .orElse(figure.aggregate() + ":" + figure.column());
    }

    /** If it has the senders across, its column of totals gives each sender's own. */
    private Stream<ReportPlan.Figure> totalsOf(DatasetContract other) {
        return TotalRules.of(other).measures().stream()
                .filter(measure -> measure.summary() != Measure.Summary.MEAN)
                .map(Measure::column)
                .filter(column ->
                        contract.senders().named(other.titleOf(column)).isEmpty())
                .limit(MAX_OF_OTHER)
                .map(column -> ReportPlan.Figure.of(
                        other.title() + ": " + other.titleOf(column),
                        "SUM(" + FormulaText.bracketed(other.dataset()) + "!"
                                + FormulaText.bracketed(other.formulaNames().spelling(column)) + ")"));
    }

    /** Plan, actual and their ratio; empty unless the titles show such columns. A title such as "Plan of the month" would not fit a quarter. */
    private List<ReportPlan.Figure> againstPlan(String language) {
        Optional<String> plan = sum(PLAN, ACTUAL);
        Optional<String> actual = sum(ACTUAL, PLAN);
        if (plan.isEmpty() || actual.isEmpty()) {
            return List.of();
        }
        String share = "ROUND(100 * %s / %s; 2)".formatted(actual.get(), plan.get());
        return List.of(
                ReportPlan.Figure.of(Message.of("builder.planned").in(language), plan.get()),
                ReportPlan.Figure.of(Message.of("builder.actual").in(language), actual.get()),
                ReportPlan.Figure.of(Message.of("builder.of-plan").in(language), share));
    }

    /** Of several such columns, no one knows which belong together. */
    private Optional<String> sum(Pattern with, Pattern without) {
        List<String> found = contract.overview().sums().stream()
                .filter(column -> with.matcher(contract.titleOf(column)).find()
                        && !without.matcher(contract.titleOf(column)).find())
                .toList();
        return found.size() == 1 ? Optional.of(Figure.totalOf(contract, found.get(0))) : Optional.empty();
    }

    /** The senders of a form are ranked by its headline. Other datasets begin with their total by month. */
    ReportPlan first(String language) {
        List<String> groups = ReportPlan.groupsOf(contract);
        List<ReportPlan.Figure> total = ReportPlan.figuresOf(contract).subList(0, 1);
        if (form(contract).isEmpty()) {
            Optional<String> category = contract.overview()
                    .category()
                    .filter(any -> ReportPlan.timeOf(contract).isEmpty());
            return new ReportPlan(
                    "",
                    language,
                    Stream.concat(category.stream(), groups.stream()).limit(1).toList(),
                    total,
                    ReportPlan.Chart.COLUMNS);
        }
        List<ReportPlan.Figure> figures = againstPlan(language).isEmpty() ? total : againstPlan(language);
        List<String> lines = form(contract).orElseThrow().lines();
        if (!groups.contains(ReportPlan.SENDER) || lines.isEmpty()) {
            return new ReportPlan("", language, List.of(ReportPlan.LINE), figures, ReportPlan.Chart.NONE);
        }
        FormSections sections = contract.get(ContractKeys.FORM_SECTIONS);
        String column = total.get(0).column();
        String line = Stream.concat(form(contract).flatMap(FixedForm::headlineLine).stream(), lines.stream())
                .filter(each -> sections.has(each, column))
                .findFirst()
                .orElse(lines.get(0));
        return new ReportPlan(
                "",
                language,
                List.of(ReportPlan.SENDER),
                figures,
                ReportPlan.Chart.COLUMNS,
                Optional.of(new ReportPlan.Filter(ReportPlan.LINE, false, List.of(line))),
                Optional.empty(),
                Optional.of(new ReportPlan.Sorting(figures.size() - 1, false, true)));
    }

    private static Optional<FixedForm> form(DatasetContract contract) {
        return TotalRules.of(contract).form();
    }
}
