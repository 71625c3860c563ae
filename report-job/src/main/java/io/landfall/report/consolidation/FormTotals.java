package io.landfall.report.consolidation;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.PeriodMeans;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.figure.FormColumns;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Some figures for each line of a form, of all senders and of each one. A figure is called by its formula. */
final class FormTotals {
    private final List<String> formulas;
    private final List<Figure> figures;
    private final TotalRules rules;
    private final FormFormulas ofForm;
    private final Map<String, List<Value>> ofAll = new LinkedHashMap<>();
    private final Map<String, Map<String, List<Value>>> bySender = new TreeMap<>();

    FormTotals(Collection<String> wanted, DatasetContract contract, List<DatasetContract> others, FigureSource source) {
        this.formulas =
                wanted.stream().filter(formula -> !formula.isEmpty()).distinct().toList();
        this.figures = formulas.stream()
                .map(formula -> parse(formula, contract, others))
                .toList();
        this.rules = TotalRules.of(contract);
        this.ofForm = FormFormulas.of(contract);
        if (formulas.isEmpty()) {
            return;
        }
        List<String> groups = List.of(FigureTable.SENDER, FigureTable.LINE);
        FigureTable table = source.read(figures, groups);
        table.by(List.of(FigureTable.LINE))
                .forEach(line -> ofAll.put(line.keys().get(0), line.values()));
        table.by(groups)
                .forEach(line -> bySender.computeIfAbsent(line.keys().get(0), any -> new HashMap<>())
                        .put(line.keys().get(1), line.values()));
    }

    private static Figure parse(String formula, DatasetContract contract, List<DatasetContract> others) {
        try {
            return FormColumns.figure(formula, contract, others);
        } catch (FormulaException e) {
            throw new ReportRefusedException(
                    Message.of("consolidated.at")
                            .with("place", formula)
                            .with("text", e.mistake().message()),
                    e);
        }
    }

    /** Those that any sender has filled, in the form's order. */
    List<String> lines() {
        return ofAll.entrySet().stream()
                .filter(line -> !line.getValue().stream().allMatch(Value.NONE::equals))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** None if no file has a known one. */
    List<String> senders() {
        return bySender.keySet().equals(Set.of("")) ? List.of() : List.copyOf(bySender.keySet());
    }

    boolean isEmpty(String formula) {
        return ofAll.keySet().stream().allMatch(line -> ofAll(line, formula).equals(Value.NONE));
    }

    /** Whether it reads its own dataset, and no balance or year to date. */
    boolean isAdded(String formula) {
        return !columns(formula).isEmpty()
                && columns(formula).stream().map(rules::measure).noneMatch(rules::takesOneTime);
    }

    /** Whether a total is a mean over periods, or a ratio of a sum and such a mean. */
    boolean hasMeans(String line, String formula) {
        return columns(formula).stream()
                .anyMatch(column ->
                        rules.averages(rules.measure(column), line) || PeriodMeans.takesSums(ofForm, line, column));
    }

    /** How it gives a percentage; empty unless its arithmetic or the contract shows that. */
    Optional<Percent> scale(String formula) {
        String arithmetic = formula.replaceAll("\\[[^]]*]|\"[^\"]*\"|\\s", "");
        if (arithmetic.matches(".*(\\*100\\b|\\b100\\*).*")) {
            return Optional.of(Percent.POINTS);
        }
        // A mean, weighted or not, is a quotient with the scale of its values.
        boolean mayBeMean = arithmetic.matches("(?iu).*(\\*.*/|/(count|сч[её]т)).*");
        if (arithmetic.matches(".*/100\\b.*") || (!mayBeMean && arithmetic.matches(".*/\\D.*"))) {
            return Optional.of(Percent.FRACTION);
        }
        return columns(formula).stream()
                .map(column -> Optional.ofNullable(
                        rules.contract().reading().percents().get(column)))
                .reduce((one, other) -> one.equals(other) ? one : Optional.empty())
                .orElse(Optional.empty());
    }

    private List<String> columns(String formula) {
        return formula.isEmpty()
                ? List.of()
                : figures.get(formulas.indexOf(formula)).columns();
    }

    Value ofAll(String line, String formula) {
        return value(ofAll.get(line), formula);
    }

    Value of(String sender, String line, String formula) {
        return value(bySender.getOrDefault(sender, Map.of()).get(line), formula);
    }

    private Value value(@Nullable List<Value> line, String formula) {
        return line == null ? Value.NONE : line.get(formulas.indexOf(formula));
    }
}
