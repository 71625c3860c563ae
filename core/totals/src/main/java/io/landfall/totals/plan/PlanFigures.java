package io.landfall.totals.plan;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.figure.Figure;
import java.util.List;

/** The figures of a plan in the language of formulas. */
public final class PlanFigures {
    private PlanFigures() {}

    /**
     * Parses them all.
     *
     * @param others the datasets that they may read
     * @throws FormRefusedException if one has a mistake
     */
    public static List<Figure> of(ReportPlan plan, DatasetContract contract, List<DatasetContract> others) {
        return plan.figures().stream()
                .map(figure -> parse(figure, contract, others))
                .toList();
    }

    /** The same for one. */
    public static Figure parse(ReportPlan.Figure figure, DatasetContract contract, List<DatasetContract> others) {
        String formula = formula(figure, contract);
        try {
            return Figure.parse(formula, contract, others);
        } catch (FormulaException e) {
            throw new FormRefusedException(
                    Message.of("common.about")
                            .with("subject", UntrustedText.line(formula, 200))
                            .with("message", e.mistake().message()),
                    e);
        }
    }

    /** Such as {@code SUM([Amount])}. */
    private static String formula(ReportPlan.Figure figure, DatasetContract contract) {
        if (figure.formula().isPresent()) {
            return figure.formula().get().text();
        }
        String column = FormulaText.bracketed(contract.formulaNames().spelling(figure.column()));
        return switch (figure.aggregate()) {
            case COUNT -> "COUNT()";
            case AVG -> "AVERAGE(" + column + ")";
            case SUM, MIN, MAX -> figure.aggregate() + "(" + column + ")";
        };
    }
}
