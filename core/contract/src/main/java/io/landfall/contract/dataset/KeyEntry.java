package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ReadingRules.Mode;
import java.util.List;
import java.util.Optional;

/**
 * One value of a {@link ContractKey} as it is written. It may break the key's schema; that is already reported, and the parser must not throw.
 *
 * @param owner the column that has it; empty for the dataset
 * @param columns all valid columns
 */
record KeyEntry(
        ContractDocument document,
        ContractProblems problems,
        JsonPointer place,
        Mode mode,
        Optional<Column> owner,
        List<Column> columns) {

    JsonNode value() {
        return document.at(place);
    }

    Column column() {
        return owner.orElseThrow();
    }

    KeyEntry member(String name) {
        return new KeyEntry(document, problems, place.appendProperty(name), mode, owner, columns);
    }

    List<String> texts() {
        return value().valueStream().map(JsonNode::asText).toList();
    }

    <E extends Enum<E>> E choice(E otherwise) {
        return document.choice(place, otherwise);
    }

    /** Reports a problem with the value unless a condition holds. */
    KeyEntry require(boolean condition, String problem) {
        if (!condition) {
            problems.value(place, problem);
        }
        return this;
    }

    KeyEntry requireNotStrict() {
        return require(
                mode != Mode.STRICT, "has no effect on strict reading; set " + ReadingRulesParser.READING + " to ask");
    }
}
