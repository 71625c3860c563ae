package io.landfall.totals.figure;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.total.FormFormulas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the names in a figure mean in a form with sections. Other datasets have none. */
record SectionNames(DatasetContract contract) {

    private FormSections sections() {
        return contract.get(ContractKeys.FORM_SECTIONS);
    }

    List<String> names() {
        return sections().all().stream().map(FormSection::name).toList();
    }

    /** The one section with this name, or this half of it: "Section 2. Staff" is also "Section 2" and "Staff". */
    Optional<FormSection> section(String written) {
        List<FormSection> found = sections().all().stream()
                .filter(section -> Stream.concat(
                                Stream.of(section.name()),
                                Stream.of(section.name().split("[.:] ", 2)))
                        .map(FixedForm::key)
                        .anyMatch(FixedForm.key(written)::equals))
                .toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** The column that has the name of each row's section. */
    Optional<String> sectionColumn() {
        return contract.get(ContractKeys.FROM_SECTION).keySet().stream().findFirst();
    }

    /** Empty unless it is a column of figures of a section. */
    Optional<FormSection> sectionOf(String column) {
        return sections().ofColumn(column).filter(section -> figures(section).contains(column));
    }

    /** The one column that has this header in a section. */
    Optional<String> column(FormSection section, String header) {
        List<String> found = section.headers().entrySet().stream()
                .filter(column -> FixedForm.key(column.getValue()).equals(FixedForm.key(header)))
                .map(Map.Entry::getKey)
                .toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** The column itself if a line has it, or else the one at the same place among the figures of the line's section. */
    Optional<String> columnIn(String line, String column) {
        Optional<FormSection> own = sectionOf(column);
        if (own.isEmpty() || sections().has(line, column)) {
            return Optional.of(column);
        }
        return figures(sections().ofLine(line).get(0)).stream()
                .skip(figures(own.get()).indexOf(column))
                .findFirst();
    }

    private List<String> figures(FormSection section) {
        List<String> naming =
                contract.overview().summaries().form().map(FixedForm::by).orElse(List.of());
        return section.headers().keySet().stream()
                .filter(FormFormulas.numbers(contract)::contains)
                .filter(column -> !naming.contains(column))
                .toList();
    }
}
