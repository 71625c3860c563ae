package io.landfall.contract.dataset;

import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses {@code landfall.formSections}. */
final class FormSectionsParser {
    private FormSectionsParser() {}

    static FormSections read(KeyEntry entry) {
        entry.requireNotStrict();
        List<FormSection> sections = new ArrayList<>();
        for (int at = 0; at < entry.value().size(); at++) {
            KeyEntry section = entry.member(String.valueOf(at));
            String name = section.member("name").value().asText();
            section.member("name")
                    .require(
                            sections.stream().map(FormSection::name).noneMatch(name::equals),
                            "is the name of an earlier section; choose another");
            sections.add(new FormSection(
                    name,
                    headers(section.member("headers")),
                    section.member("lines").texts(),
                    Optional.of(section.value().path("unit").asText()).filter(unit -> !unit.isEmpty())));
        }
        return new FormSections(sections);
    }

    private static Map<String, String> headers(KeyEntry entry) {
        Map<String, String> headers = new LinkedHashMap<>();
        entry.value().properties().forEach(header -> {
            String column = header.getKey();
            entry.member(column)
                    .require(
                            entry.columns().stream().map(Column::name).anyMatch(column::equals),
                            "is the header of a column that the contract lacks; use the column's name as the key");
            headers.put(column, header.getValue().asText());
        });
        return headers;
    }
}
