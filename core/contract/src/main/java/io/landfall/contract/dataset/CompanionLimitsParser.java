package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.Map;
import java.util.Optional;

/**
 * Parses {@code landfall.minimumFrom} and {@code landfall.maximumFrom}: column limits that are read from a companion.
 */
final class CompanionLimitsParser {
    /** The property that names the smallest permitted number. */
    static final String MINIMUM_FROM = "landfall.minimumFrom";

    /** The property that names the largest permitted number. */
    static final String MAXIMUM_FROM = "landfall.maximumFrom";

    private final ContractDocument document;
    private final ContractProblems problems;
    private final Map<String, Companion.Parameter> parameters;

    CompanionLimitsParser(
            ContractDocument document, ContractProblems problems, Map<String, Companion.Parameter> parameters) {
        this.document = document;
        this.problems = problems;
        this.parameters = parameters;
    }

    /** The parameter that a property of a column of this type names, if it is declared. */
    Optional<String> from(CustomProperties properties, String property, Optional<ColumnType> type) {
        JsonPointer place = properties.value(property);
        Optional<String> parameter = document.text(place);
        if (parameter.isEmpty()) {
            return parameter;
        }
        boolean isTime = type.filter(ColumnType::hasDate).isPresent();
        if (isTime && property.equals(MAXIMUM_FROM)) {
            if (!parameter.get().equals(Column.ARRIVAL)) {
                problems.value(place, "must be " + Column.ARRIVAL + " for dates and timestamps: the file's arrival");
            }
        } else if (type.isPresent() && !type.get().isNumber()) {
            problems.value(place, "is supported for numbers and integers only; leave it out");
        } else if (parameters.isEmpty()) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(parameter.get())
                            + " is not declared: landfall.companions declares no parameters");
        } else {
            checkIsLimit(place, parameter.get());
        }
        return parameter;
    }

    private void checkIsLimit(JsonPointer place, String name) {
        Companion.Parameter parameter = parameters.get(name);
        if (parameter == null) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(name) + " is not a parameter of landfall.companions"
                            + NearestName.hint(name, parameters.keySet()));
        } else if (parameter.minimum().isEmpty() && parameter.maximum().isEmpty()) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(name)
                            + " may be any text; give it a minimum or maximum in landfall.companions,"
                            + " which says that it is a number");
        }
    }
}
