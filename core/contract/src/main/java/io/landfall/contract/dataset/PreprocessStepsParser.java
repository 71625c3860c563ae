package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses {@code landfall.preprocess}. */
final class PreprocessStepsParser {
    private final ContractDocument document;
    private final ContractProblems problems;
    private final Set<String> names;
    private final Map<String, ColumnType> types;

    private PreprocessStepsParser(
            ContractDocument document, ContractProblems problems, Set<String> names, Map<String, ColumnType> types) {
        this.document = document;
        this.problems = problems;
        this.names = names;
        this.types = types;
    }

    /** Parses the steps at a pointer. The column types contain only columns with a valid type. */
    static List<PreprocessStep> read(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer place,
            Set<String> names,
            Map<String, ColumnType> types) {
        PreprocessStepsParser declared = new PreprocessStepsParser(document, problems, names, types);
        List<PreprocessStep> steps = new ArrayList<>();
        for (int i = 0; i < document.at(place).size(); i++) {
            declared.step(place.appendIndex(i)).ifPresent(steps::add);
        }
        return steps;
    }

    private Optional<PreprocessStep> step(JsonPointer place) {
        JsonPointer columnPlace = place.appendProperty("column");
        String column = document.text(columnPlace).orElse("");
        return switch (document.text(place.appendProperty("step")).orElse("")) {
            case "skipRows" -> {
                checkColumn(columnPlace, column, ColumnType.Text.class, "a string");
                yield document.text(place.appendProperty("equalTo"))
                        .map(text -> new PreprocessStep.SkipRows(column, text));
            }
            case "scale" -> {
                checkColumn(columnPlace, column, ColumnType.Float64.class, "a number without physicalType");
                BigDecimal offset =
                        document.number(place.appendProperty("offset")).orElse(BigDecimal.ZERO);
                yield document.number(place.appendProperty("factor"))
                        .map(factor -> new PreprocessStep.Scale(column, factor, offset));
            }
            default -> Optional.empty();
        };
    }

    private void checkColumn(JsonPointer place, String name, Class<? extends ColumnType> wanted, String words) {
        ColumnType type = types.get(name);
        if (name.isEmpty()) {
            return;
        }
        if (!names.contains(name)) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(name) + " is not a column of this contract" + NearestName.hint(name, names));
        } else if (type != null && !wanted.isInstance(type)) {
            problems.value(place, MessageExcerpt.quoted(name) + " is of another type; the step needs " + words);
        }
    }
}
