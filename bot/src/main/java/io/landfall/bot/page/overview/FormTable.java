package io.landfall.bot.page.overview;

import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.total.FormFormulas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One table of a consolidated form, as the overview shows it.
 *
 * @param name of its section; empty if the form has none
 * @param headers by the names of the columns that have totals, in their order
 */
public record FormTable(String name, Map<String, String> headers, List<String> lines) {

    /** One for each section with totals. A form without sections has one if it has formulas and several columns. */
    static List<FormTable> of(SenderTotals totals) {
        FormFormulas formulas = totals.formulas();
        FormSections sections = formulas.rules().contract().get(ContractKeys.FORM_SECTIONS);
        if (!sections.all().isEmpty()) {
            return sections.all().stream()
                    .map(section -> of(totals, sections, section))
                    .filter(table -> !table.headers.isEmpty())
                    .toList();
        }
        Map<String, String> headers = new LinkedHashMap<>();
        formulas.columns().forEach(column -> headers.put(column, formulas.title(column)));
        return FormFormulas.areIn(formulas.rules().contract()) && headers.size() > 1
                ? List.of(new FormTable("", headers, totals.formLines()))
                : List.of();
    }

    /** A line that is not declared stands where it has figures. */
    private static FormTable of(SenderTotals totals, FormSections sections, FormSection section) {
        FormFormulas formulas = totals.formulas();
        Map<String, String> headers = new LinkedHashMap<>(section.headers());
        headers.keySet().retainAll(formulas.columns());
        headers.replaceAll((column, header) -> {
            if (header.isBlank()) {
                return formulas.title(column);
            }
            return formulas.isFraction(column) && !header.contains("%") ? header + ", %" : header;
        });
        List<String> lines = totals.formLines(headers.keySet()).stream()
                .filter(line -> section.hasLine(line) || sections.ofLine(line).isEmpty())
                .toList();
        return new FormTable(section.name(), headers, lines);
    }
}
