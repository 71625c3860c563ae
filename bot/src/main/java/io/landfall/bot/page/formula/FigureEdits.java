package io.landfall.bot.page.formula;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.totals.figure.Figure;
import java.util.ArrayList;
import java.util.List;

/** Adds, changes or removes a named figure. The other figures follow its new name. */
final class FigureEdits {
    private FigureEdits() {}

    /**
     * The whole new list.
     *
     * @param others the datasets that its author may see
     * @throws FormulaException if its formula has a mistake
     */
    static Edit of(ItemForm form, DatasetContract contract, List<DatasetContract> others) {
        List<NamedFigure> figures =
                new ArrayList<>(contract.overview().summaries().figures());
        int place = form.place(figures.size());
        String before = place < figures.size() ? figures.remove(place).name() : "";
        if (form.removes()) {
            for (NamedFigure other : figures) {
                if (FormulaText.names(other.formula()).stream().anyMatch(before::equalsIgnoreCase)) {
                    throw form.refusal("figure-in-use", other.name());
                }
            }
            return Edit.of("", Attribute.FIGURES, figures);
        }
        String name = form.required("figure");
        if (!contract.formulaNames().find(name).isEmpty()
                || figures.stream().map(NamedFigure::name).anyMatch(name::equalsIgnoreCase)) {
            throw form.refusal("figure-taken", name);
        }
        figures.add(
                place,
                new NamedFigure(
                        name,
                        Figure.parse(form.required("formula"), contract, others).pinned()));
        figures.replaceAll(figure -> new NamedFigure(
                figure.name(),
                FormulaText.renamed(figure.formula(), used -> used.equalsIgnoreCase(before) ? name : used)));
        return Edit.of("", Attribute.FIGURES, figures);
    }
}
