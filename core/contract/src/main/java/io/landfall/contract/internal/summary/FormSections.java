package io.landfall.contract.internal.summary;

import java.util.List;
import java.util.Optional;

/**
 * Says which lines and columns of a fixed form meet in a cell.
 *
 * @param all in their order; empty for a form that is one table
 */
public record FormSections(List<FormSection> all) {
    public static final String PROPERTY = "landfall.formSections";
    public static final int MAX = 30;

    public static final FormSections NONE = new FormSections(List.of());

    public FormSections {
        all = List.copyOf(all);
    }

    /** The section of a column of figures; the first one for a column that names lines. */
    public Optional<FormSection> ofColumn(String column) {
        return all.stream().filter(section -> section.hasColumn(column)).findFirst();
    }

    /** Empty for a line that is not declared. */
    public List<FormSection> ofLine(String line) {
        return all.stream().filter(section -> section.hasLine(line)).toList();
    }

    /** False only if the line and the column are declared in different sections. */
    public boolean has(String line, String column) {
        List<FormSection> own = ofLine(line);
        return own.isEmpty() || ofColumn(column).isEmpty() || own.stream().anyMatch(each -> each.hasColumn(column));
    }
}
