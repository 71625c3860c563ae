package io.landfall.contract.reference;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A key that a JSON Schema declares.
 *
 * @param definitions the document that references lead into
 */
record SchemaKey(String name, JsonNode rule, boolean isRequired, JsonNode definitions) {
    private static final Map<String, String> TYPES =
            Map.of("string", "text", "array", "list", "object", "mapping", "boolean", "`true`, `false`");

    /** The rule, and all that it refers to or chooses among. */
    private Stream<JsonNode> variants(JsonNode node) {
        if (node.isMissingNode()) {
            return Stream.empty();
        }
        Stream<JsonNode> further = node.has("$ref")
                ? Stream.of(definitions.requiredAt(node.get("$ref").asText().replaceFirst(".*#", "")))
                : Stream.concat(
                        Stream.of(node.path("then"), node.path("else")),
                        node.path("allOf").valueStream());
        return Stream.concat(Stream.of(node), further.flatMap(this::variants));
    }

    /** The variants of the value and, if it is a list, of its elements. */
    private Stream<JsonNode> withElements() {
        return variants(rule)
                .flatMap(node -> Stream.concat(
                        Stream.of(node),
                        Stream.of(node.at("/prefixItems/0"), node.path("items")).flatMap(this::variants)));
    }

    /** Empty if it has none. */
    String description() {
        return variants(rule)
                .filter(node -> node.has("description"))
                .map(node -> node.get("description").asText())
                .findFirst()
                .orElse("");
    }

    boolean isRefused() {
        return rule.has("not") && rule.get("not").isEmpty();
    }

    /** The definitions of its value that have a title, and so a section of their own. */
    List<SchemaKey> sections() {
        return withElements()
                .filter(node -> node.has("title"))
                .map(node -> new SchemaKey(node.get("title").asText(), node, false, definitions))
                .toList();
    }

    /** Whether it is an entry such as {@code {property: landfall.unit, value: bar}}. */
    boolean isPropertyEntry() {
        return !rule.at("/allOf/0/if/properties/property").isMissingNode();
    }

    List<SchemaKey> members() {
        if (isPropertyEntry()) {
            return rule.get("allOf")
                    .valueStream()
                    .map(entry -> new SchemaKey(
                            entry.at("/if/properties/property/const").asText(),
                            entry.at("/then/properties/value"),
                            false,
                            definitions))
                    .sorted(Comparator.comparing(SchemaKey::name))
                    .toList();
        }
        Map<String, SchemaKey> members = new LinkedHashMap<>();
        for (JsonNode node : withElements().toList()) {
            List<String> required = texts(node.path("required")).toList();
            node.path("properties")
                    .forEachEntry((key, value) ->
                            members.putIfAbsent(key, new SchemaKey(key, value, required.contains(key), definitions)));
        }
        return List.copyOf(members.values());
    }

    /** The allowed values in words, such as "integer from 1 to 8". */
    String values() {
        return variants(rule).flatMap(this::valuesOf).distinct().collect(Collectors.joining(" or "));
    }

    private Stream<String> valuesOf(JsonNode node) {
        String choices =
                Markdown.codes(Stream.of("/enum", "/const", "/if/const").flatMap(path -> texts(node.at(path))));
        return choices.isEmpty()
                ? texts(node.path("type")).map(type -> TYPES.getOrDefault(type, type) + bounds(type, node))
                : Stream.of(choices);
    }

    private static String bounds(String type, JsonNode node) {
        return switch (type) {
            case "integer" -> phrase(" from ", node.path("minimum")) + phrase(" to ", node.path("maximum"));
            case "object" -> phrase(" of up to ", node.path("maxProperties"));
            case "array" ->
                node.path("items").has("enum")
                        ? " of " + Markdown.codes(texts(node.at("/items/enum")))
                        : phrase(
                                node.path("minItems").equals(node.path("maxItems")) ? " of " : " of up to ",
                                node.path("maxItems"));
            default -> "";
        };
    }

    private static String phrase(String words, JsonNode number) {
        return number.isMissingNode() ? "" : words + number.asText();
    }

    private static Stream<String> texts(JsonNode oneOrList) {
        return (oneOrList.isValueNode() ? Stream.of(oneOrList) : oneOrList.valueStream()).map(JsonNode::asText);
    }
}
