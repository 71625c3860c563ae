package io.landfall.contract.internal.summary;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One table of a fixed form that has several ({@code landfall.formSections}). The columns that name a line are in all sections. A
 * column of figures is in only one, and is empty in the rows of the others.
 *
 * @param name such as "Section 2. Movement of staff"
 * @param headers by the names of its columns, in their order: the header of each in this section
 * @param lines in their order, as the form spells them; another section may have them too
 * @param unit what its caption says of its figures, such as "thousand roubles"
 */
public record FormSection(String name, Map<String, String> headers, List<String> lines, Optional<String> unit) {
    public FormSection {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
        lines = List.copyOf(lines);
    }

    public FormSection(String name, Map<String, String> headers, List<String> lines) {
        this(name, headers, lines, Optional.empty());
    }

    public FormSection withLines(List<String> others) {
        return new FormSection(name, headers, others, unit);
    }

    /** Whether its lines are single values outside the tables, which have no header. */
    public boolean hasSingleValues() {
        return headers.values().stream().allMatch(String::isEmpty);
    }

    public boolean hasColumn(String column) {
        return headers.containsKey(column);
    }

    /** The one of its lines that has this name, label or code. */
    public Optional<String> line(String name) {
        return Optional.ofNullable(FixedForm.byKey(lines).get(FixedForm.key(name)));
    }

    /** Whether it has a line in any spelling. */
    public boolean hasLine(String line) {
        return lines.stream().map(FixedForm::key).anyMatch(FixedForm.key(line)::equals);
    }
}
