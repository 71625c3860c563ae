package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A contract's YAML as a tree, with the position of each node in the file.
 *
 * @param file the contract's file name
 * @param root the tree
 * @param places positions of the nodes, by JSON pointer
 */
record ContractDocument(String file, JsonNode root, Map<JsonPointer, Place> places) {

    /**
     * Position of a node.
     *
     * @param line of the value, from 1
     * @param column of the value, from 1
     * @param keyLine of its key, from 1; the value's own in a list
     * @param keyColumn of its key, from 1; the value's own in a list
     * @param text a scalar as it is written; empty for lists and mappings
     */
    record Place(int line, int column, int keyLine, int keyColumn, String text) {}

    ContractDocument {
        places = Map.copyOf(places);
    }

    /** Whether variables and a server's encoding have a meaning. Before v3.2.0 they were plain text. */
    boolean isSinceV32() {
        return !root.path("apiVersion").asText().matches("v3\\.[01]\\..*");
    }

    /** The node at a pointer; a missing node if there is none. */
    JsonNode at(JsonPointer pointer) {
        return root.at(pointer);
    }

    /** A text at a pointer, if there is one and it is a text. */
    Optional<String> text(JsonPointer pointer) {
        JsonNode node = at(pointer);
        return node.isTextual() ? Optional.of(node.textValue()) : Optional.empty();
    }

    /** A number at a pointer, if there is one and it is a number. */
    Optional<BigDecimal> number(JsonPointer pointer) {
        JsonNode node = at(pointer);
        return node.isNumber() ? Optional.of(node.decimalValue()) : Optional.empty();
    }

    /** A scalar at a pointer as it is written in the file, if there is one. */
    Optional<String> scalar(JsonPointer pointer) {
        JsonNode node = at(pointer);
        if (node.isTextual()) {
            return Optional.of(node.textValue());
        }
        return node.isValueNode() && !node.isNull() ? Optional.of(place(pointer).text()) : Optional.empty();
    }

    /**
     * The enum constant that a string at a pointer names, such as {@code json-lines}; {@code otherwise} if there is
     * none.
     */
    <E extends Enum<E>> E choice(JsonPointer pointer, E otherwise) {
        String text = text(pointer).orElse("");
        for (E constant : otherwise.getDeclaringClass().getEnumConstants()) {
            if (constant.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(text)) {
                return constant;
            }
        }
        return otherwise;
    }

    /** The position of a node, or of its nearest existing ancestor. */
    Place place(JsonPointer pointer) {
        Place place = places.get(pointer);
        if (place != null) {
            return place;
        }
        JsonPointer parent = pointer.head();
        return parent == null ? new Place(1, 1, 1, 1, "") : place(parent);
    }
}
