package io.landfall.bot.state.totals;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.message.Message;
import io.landfall.totals.figure.Figure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The named figures of a dataset, as one person gets them.
 *
 * @param parsed by their names, in the contract's order
 * @param problems why the others are left out, such as a dataset that the person may not see
 */
public record SeenFigures(Map<String, Figure> parsed, List<Message> problems) {
    /** Takes the other datasets that the person may see. */
    public static SeenFigures of(DatasetContract contract, List<DatasetContract> others) {
        Map<String, Figure> parsed = new LinkedHashMap<>();
        List<Message> problems = new ArrayList<>();
        for (NamedFigure named : contract.overview().summaries().figures()) {
            try {
                parsed.put(named.name(), Figure.parse(named.formula(), contract, others));
            } catch (FormulaException e) {
                problems.add(Message.of("common.about")
                        .with("subject", named.name())
                        .with("message", e.mistake().message()));
            }
        }
        return new SeenFigures(parsed, problems);
    }

    /** Their names, with the unit if that is known. */
    public List<String> titles() {
        return parsed.entrySet().stream()
                .map(named -> title(named.getKey(), named.getValue().unit()))
                .toList();
    }

    public List<Figure> figures() {
        return List.copyOf(parsed.values());
    }

    private static String title(String name, String unit) {
        return unit.isEmpty() || name.endsWith(" " + unit) ? name : name + ", " + unit;
    }
}
