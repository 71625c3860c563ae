package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Validates a document against the JSON Schema of the supported part of the standard. */
final class ContractSchemaValidator {
    private static final Schema SCHEMA = load();

    private ContractSchemaValidator() {}

    /** Reports every violation. */
    static void check(ContractDocument document, ContractProblems problems) {
        // A list with several repeated items gives the same error several times.
        SCHEMA.validate(document.root()).stream().distinct().forEach(error -> report(document, problems, error));
    }

    private static void report(ContractDocument document, ContractProblems problems, com.networknt.schema.Error error) {
        JsonPointer pointer = JsonPointer.compile(error.getInstanceLocation().toString());
        JsonNode rule = ruleOf(error);
        switch (error.getKeyword()) {
            case "required" -> problems.missing(pointer, error.getProperty(), "is missing" + right(rule, error));
            case "additionalProperties" ->
                problems.key(pointer.appendProperty(error.getProperty()), unknownKey(rule, error.getProperty()));
            case "type" -> problems.value(pointer, wrongType(document.at(pointer), error));
            case "not" -> problems.key(pointer, comment(rule, "is not supported; leave it out"));
            default -> problems.value(pointer, wrongValue(document, pointer, rule, error));
        }
    }

    private static String unknownKey(JsonNode rule, String key) {
        List<String> known = new ArrayList<>();
        rule.path("properties").fieldNames().forEachRemaining(known::add);
        return "is not a key that Landfall supports here" + NearestName.hint(key, known);
    }

    private static String right(JsonNode rule, com.networknt.schema.Error error) {
        JsonNode property = rule.path("properties").path(error.getProperty());
        String words = property.has("const")
                ? "must be " + property.get("const").asText()
                : comment(property, property.path("description").asText());
        String right = comment(rule, words);
        return right.isEmpty() ? "" : "; " + right;
    }

    private static String wrongType(JsonNode node, com.networknt.schema.Error error) {
        JsonNode type = error.getSchemaNode();
        String wanted = type.isArray()
                ? StreamSupport.stream(type.spliterator(), false)
                        .map(each -> word(each.asText()))
                        .collect(Collectors.joining(" or "))
                : word(type.asText());
        String remedy = node.isValueNode() && type.asText().equals("string") ? "; write it in quotes" : "";
        return "is " + word(node) + ", must be " + wanted + remedy;
    }

    private static String wrongValue(
            ContractDocument document, JsonPointer pointer, JsonNode rule, com.networknt.schema.Error error) {
        String value = document.scalar(pointer)
                .map(text -> MessageExcerpt.quoted(text) + " ")
                .orElse("");
        JsonNode allowed = rule.path(error.getKeyword());
        String words = switch (error.getKeyword()) {
            case "const" -> "must be " + allowed.asText();
            case "enum" ->
                "must be one of "
                        + StreamSupport.stream(allowed.spliterator(), false)
                                .map(JsonNode::asText)
                                .collect(Collectors.joining(", "));
            default -> MessageExcerpt.of(error.getMessage());
        };
        return value + comment(rule, words);
    }

    private static String comment(JsonNode rule, String otherwise) {
        return rule.path("$comment").asText(otherwise);
    }

    private static String word(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> "a mapping";
            case ARRAY -> "a list";
            case STRING -> "a text";
            case NUMBER -> "a number";
            case BOOLEAN -> "true or false";
            case NULL, MISSING, BINARY, POJO -> "empty";
        };
    }

    private static String word(String type) {
        return switch (type) {
            case "object" -> "a mapping";
            case "array" -> "a list";
            case "string" -> "a text";
            case "integer" -> "an integer";
            case "number" -> "a number";
            case "boolean" -> "true or false";
            default -> "empty";
        };
    }

    /** The schema object whose keyword was violated. */
    private static JsonNode ruleOf(com.networknt.schema.Error error) {
        String fragment = error.getSchemaLocation().getFragment().toString();
        return SCHEMA.getSchemaNode().at(JsonPointer.compile(fragment).head());
    }

    /**
     * In Java's patterns, {@code $} also matches before a final line break, which a block scalar of YAML has. Released
     * versions accept such values, and the library's own matcher would refuse them.
     */
    private static RegularExpression pattern(String regex) {
        return Pattern.compile(regex).asPredicate()::test;
    }

    private static Schema load() {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .pathType(PathType.JSON_POINTER)
                .regularExpressionFactory(ContractSchemaValidator::pattern)
                .build();
        return SchemaRegistry.withDefaultDialect(
                        SpecificationVersion.DRAFT_2020_12, registry -> registry.schemaRegistryConfig(config))
                .getSchema(ContractKeys.schema());
    }
}
