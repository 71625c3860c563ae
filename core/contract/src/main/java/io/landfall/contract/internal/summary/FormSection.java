package io.landfall.contract.internal.summary;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One table of a fixed form that has several ({@code landfall.formSections}). The columns that name a line are in all sections. A
 * column of figures is in only one, and is empty in the rows of the others.
 *
 * @param name such as "Section 2. Movement of staff"
 * @param headers by the names of its columns, in their order: the header of each in this section
 * @param lines in their order, as the form spells them; another section may have them too
 */
public record FormSection(String name, Map<String, String> headers, List<String> lines) {
    public FormSection {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
        lines = List.copyOf(lines);
    }

    public boolean hasColumn(String column) {
        return headers.containsKey(column);
    }

    /** Whether it has a line in any spelling. */
    public boolean hasLine(String line) {
        return lines.stream().map(FixedForm::key).anyMatch(FixedForm.key(line)::equals);
    }
}
