package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one table of a report must show.
 *
 * @param declared without name, headers and lines for a form that is one table
 * @param lines those that any sender has filled, in the form's order
 * @param figures formulas by the names of the columns; at least one
 */
record FilledSection(FormSection declared, List<String> lines, Map<String, String> figures) {
    static final FormSection UNNAMED = new FormSection("", Map.of(), List.of());

    /** The sections in their order. Columns that are in none of them make a last table. A section without any figure keeps its columns. */
    static List<FilledSection> of(DatasetContract contract, Map<String, String> figures, FormTotals totals) {
        FormSections sections = contract.get(ContractKeys.FORM_SECTIONS);
        List<FormSection> all = new ArrayList<>(sections.all());
        all.add(UNNAMED);
        List<FilledSection> filled = new ArrayList<>();
        for (FormSection section : all) {
            Map<String, String> own = new LinkedHashMap<>();
            section.headers().keySet().stream()
                    .filter(figures::containsKey)
                    .forEach(column -> own.put(column, figures.get(column)));
            own.putAll(figures);
            own.keySet()
                    .removeIf(
                            column -> !sections.ofColumn(column).orElse(UNNAMED).equals(section));
            if (section.lines().isEmpty() || !own.values().stream().allMatch(totals::isEmpty)) {
                own.values().removeIf(totals::isEmpty);
            }
            if (!own.isEmpty()) {
                List<String> lines = totals.lines().stream()
                        .filter(line -> sections.all().isEmpty() || isIn(section, line, own.values(), totals))
                        .toList();
                filled.add(new FilledSection(section, lines, own));
            }
        }
        filled.removeIf(each -> each.lines.isEmpty() && each.declared.lines().isEmpty());
        return filled;
    }

    /** A line that is not declared is where its figures are. A formula may give 0 also for a line of another section. */
    private static boolean isIn(FormSection section, String line, Collection<String> figures, FormTotals totals) {
        return figures.stream()
                .map(figure -> totals.ofAll(line, figure))
                .anyMatch(total -> section.hasLine(line)
                        ? !total.equals(Value.NONE)
                        : total.number().filter(number -> number.signum() != 0).isPresent());
    }
}
