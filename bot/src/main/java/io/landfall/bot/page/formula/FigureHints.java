package io.landfall.bot.page.formula;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Conditions;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the functions of a column, phase or rule that would mean something else in a figure. */
record FigureHints(DatasetContract contract, Texts texts) {
    private static final Set<Measure.Summary> NOT_ADDED =
            Set.of(Measure.Summary.FIRST, Measure.Summary.LAST, Measure.Summary.AVERAGED);

    /** A sentence for each of them. */
    List<String> on(List<String> formulas) {
        return formulas.stream()
                .flatMap(Conditions::calls)
                .filter(this::differs)
                .map(call -> texts.get("formulas.in-figure." + call.text()))
                .distinct()
                .toList();
    }

    private boolean differs(Node call) {
        return switch (call.text()) {
            case "INTEGRAL", "LAST" -> true;
            case "COUNT" -> Conditions.countsRows(call) && call.parts().size() == 1;
            case "FIRST" -> Recording.of(contract).isEmpty();
            case "SUM" -> measuresOverRows(call).map(Measure::summary).anyMatch(NOT_ADDED::contains);
            case "AVERAGE" ->
                measuresOverRows(call).anyMatch(measure -> measure.weight().isPresent());
            default -> false;
        };
    }

    private Stream<Measure> measuresOverRows(Node call) {
        boolean isOverRows = call.parts().size() == 1 || contract.conditions().filter(call);
        return isOverRows ? columnsIn(call.part(0)).map(TotalRules.of(contract)::measure) : Stream.empty();
    }

    private Stream<String> columnsIn(Node part) {
        return part.all().stream()
                .filter(node -> node.kind() == Kind.NAME)
                .flatMap(name -> contract.formulaNames().only(name.text()).stream());
    }
}
