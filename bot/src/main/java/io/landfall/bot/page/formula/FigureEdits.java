package io.landfall.bot.page.formula;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.totals.figure.Figure;
import java.util.ArrayList;
import java.util.List;

/** Adds, changes or removes a named figure. The other figures and the limits follow its new name. */
final class FigureEdits {
    private FigureEdits() {}

    /**
     * The whole new list, and that of the limits if they use the figure.
     *
     * @param others the datasets that its author may see
     * @throws FormulaException if its formula has a mistake
     */
    static List<Edit> of(ItemForm form, Attributes values, List<DatasetContract> others) {
        DatasetContract contract = values.contract();
        List<NamedFigure> figures =
                new ArrayList<>(contract.overview().summaries().figures());
        int place = form.place(figures.size());
        String before = place < figures.size() ? figures.remove(place).name() : "";
        boolean hasLimit = contract.evaluation().limits().stream()
                .anyMatch(limit ->
                        NamedFigure.called(before, limit.formulas().named()).isPresent());
        if (form.removes()) {
            for (NamedFigure other : figures) {
                if (FormulaText.names(other.formula()).stream().anyMatch(before::equalsIgnoreCase)) {
                    throw form.refusal("figure-in-use", other.name());
                }
            }
            if (hasLimit) {
                throw form.refusal("figure-has-limit");
            }
            return List.of(Edit.of("", Attribute.FIGURES, figures));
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
        figures.replaceAll(figure -> new NamedFigure(figure.name(), renamed(figure.formula(), before, name)));
        Edit edit = Edit.of("", Attribute.FIGURES, figures);
        return hasLimit ? List.of(edit, limits(values, before, name)) : List.of(edit);
    }

    private static Edit limits(Attributes values, String before, String name) {
        JsonNode limits = values.of(Attribute.LIMITS).to().deepCopy();
        for (JsonNode limit : limits) {
            for (String key : List.of("figure", "atLeast", "atMost")) {
                if (limit.path(key).isTextual()) {
                    String text = limit.path(key).asText();
                    ((ObjectNode) limit)
                            .put(key, text.strip().equalsIgnoreCase(before) ? name : renamed(text, before, name));
                }
            }
        }
        return Edit.of("", Attribute.LIMITS, limits);
    }

    private static String renamed(String formula, String before, String name) {
        return FormulaText.renamed(formula, used -> used.equalsIgnoreCase(before) ? name : used);
    }
}
