package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the rules of one column: {@code required}, options that limit values, {@code enum} and {@code quality}. */
final class ColumnRulesParser {
    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer column;
    private final Optional<ColumnType> type;
    private final List<String> allowed = new ArrayList<>();
    private Optional<String> pattern = Optional.empty();
    private boolean required;

    private ColumnRulesParser(
            ContractDocument document, ContractProblems problems, JsonPointer column, Optional<ColumnType> type) {
        this.document = document;
        this.problems = problems;
        this.column = column;
        this.type = type;
    }

    /** Parses and checks the rules of the column at a pointer. */
    static ColumnRulesParser read(
            ContractDocument document, ContractProblems problems, JsonPointer column, Optional<ColumnType> type) {
        ColumnRulesParser rules = new ColumnRulesParser(document, problems, column, type);
        JsonNode node = document.at(column);
        rules.required = node.path("required").asBoolean(node.path("primaryKey").asBoolean());
        rules.readPattern(column.appendProperty("logicalTypeOptions").appendProperty("pattern"));
        rules.readAllowed(column.appendProperty("enum"), JsonPointer.compile("/value"));
        JsonPointer quality = column.appendProperty("quality");
        for (int i = 0; i < document.at(quality).size(); i++) {
            rules.readQuality(quality.appendIndex(i));
        }
        rules.pattern = rules.pattern.or(() -> TextOptions.pattern(node));
        return rules;
    }

    boolean required() {
        return required;
    }

    Optional<String> pattern() {
        return pattern;
    }

    List<String> allowed() {
        return allowed;
    }

    private void readPattern(JsonPointer place) {
        if (document.text(place).isEmpty()) {
            return;
        }
        if (pattern.isPresent()) {
            problems.value(place, "is the column's second pattern; keep one");
            return;
        }
        pattern = RegexParser.read(document, problems, place);
    }

    private void readQuality(JsonPointer rule) {
        String metric = document.text(rule.appendProperty("metric")).orElse("");
        JsonPointer arguments = rule.appendProperty("arguments");
        JsonNode node = document.at(rule);
        boolean isLibrary = node.path("type").asText("library").equals("library");
        if (isLibrary) {
            checkArguments(rule, metric);
        }
        if (isLibrary && !StandardChecks.rejectsRows(node)) {
            RegexParser.read(document, problems, arguments.appendProperty("pattern"));
        } else if (metric.equals("nullValues")) {
            JsonNode declared = document.at(column.appendProperty("required"));
            if (declared.isBoolean() && !declared.booleanValue()) {
                problems.value(rule, "contradicts required: false");
            }
            required = true;
        } else if (metric.equals("invalidValues")) {
            JsonPointer validValues = arguments.appendProperty("validValues");
            JsonPointer patternPlace = arguments.appendProperty("pattern");
            checkIsText(patternPlace);
            readPattern(patternPlace);
            readAllowed(validValues, JsonPointer.empty());
        }
    }

    private void checkArguments(JsonPointer rule, String metric) {
        JsonPointer arguments = rule.appendProperty("arguments");
        if (metric.equals("invalidValues") && document.at(arguments).isEmpty()) {
            problems.missing(rule, "arguments", "must have validValues or pattern");
        }
        document.at(arguments).fieldNames().forEachRemaining(name -> {
            if (!metric.equals(name.equals("missingValues") ? name : "invalidValues")) {
                problems.key(
                        arguments.appendProperty(name),
                        "is not supported for " + MessageExcerpt.of(metric) + "; leave it out");
            }
        });
    }

    private void checkIsText(JsonPointer place) {
        boolean text = type.isEmpty() || type.get() instanceof ColumnType.Text;
        if (!text && !document.at(place).isMissingNode()) {
            problems.key(place, "is supported for logicalType: string only");
        }
    }

    /** Reads a list whose items have their value at {@code inItem}. */
    private void readAllowed(JsonPointer place, JsonPointer inItem) {
        JsonNode values = document.at(place);
        if (values.isMissingNode()) {
            return;
        }
        if (!allowed.isEmpty()) {
            problems.key(place, "is the column's second list of valid values; keep one");
            return;
        }
        boolean text = type.isEmpty() || type.get() instanceof ColumnType.Text;
        boolean whole = type.orElse(null) instanceof ColumnType.Int64;
        if (!text && !whole) {
            problems.key(place, "is supported for string and integer only; use minimum and maximum");
            return;
        }
        for (int i = 0; i < values.size(); i++) {
            JsonPointer each = place.appendIndex(i).append(inItem);
            if (document.at(each).isNull()) {
                continue; // a missing value is judged by required alone
            }
            String value = document.scalar(each).orElse("");
            if (whole && !isWhole(value)) {
                problems.value(
                        each, MessageExcerpt.quoted(value) + " is not a 64-bit integer, as the column's values are");
            } else if (allowed.contains(value)) {
                problems.value(each, MessageExcerpt.quoted(value) + " stands in the list twice");
            }
            allowed.add(value);
        }
    }

    private static boolean isWhole(String value) {
        return value.matches("[+-]?\\d{1,19}") && new BigInteger(value).bitLength() < Long.SIZE;
    }
}
