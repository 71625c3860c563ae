package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Finds what a valid contract promises and Landfall does not check. */
final class UncheckedRules {
    private static final JsonPointer TABLE = JsonPointer.compile("/schema/0");

    private UncheckedRules() {}

    static List<ContractProblem> of(ContractDocument document) {
        ContractProblems found = new ContractProblems(document);
        DeliveryRulesParser.reportUnchecked(document, found);
        textRules(document, TABLE, found);
        JsonPointer columns = TABLE.appendProperty("properties");
        for (int i = 0; i < document.at(columns).size(); i++) {
            JsonPointer column = columns.appendIndex(i);
            textRules(document, column, found);
            sizes(document, column, found);
            if (document.at(column).has("enum") && document.at(column).has("transformLogic")) {
                found.key(
                        column.appendProperty("enum"),
                        "is not checked for the results of transformLogic; add a rule in SQL");
            }
        }
        return found.inOrder();
    }

    private static void textRules(ContractDocument document, JsonPointer owner, ContractProblems found) {
        JsonPointer rules = owner.appendProperty("quality");
        for (int i = 0; i < document.at(rules).size(); i++) {
            if (document.at(rules).path(i).path("type").asText().equals("text")) {
                found.value(rules.appendIndex(i), "a rule in words is not checked; write it with type: sql");
            }
        }
    }

    private static void sizes(ContractDocument document, JsonPointer column, ContractProblems found) {
        JsonNode options = document.at(column).path("logicalTypeOptions");
        String type = document.at(column).path("logicalType").asText();
        String physical = document.at(column).path("physicalType").asText();
        boolean isText = type.equals("string");
        boolean isChecked = isText
                ? options.has("maxLength")
                : options.has("maximum") || (type.equals("number") && ColumnTypeParser.isDecimal(physical));
        if (isChecked || !type.matches("string|integer|number")) {
            return;
        }
        String remedy = " is not checked; declare " + (isText ? "maxLength" : "minimum and maximum");
        if (physical.matches("(?i)[\\w ]+\\( ?\\d.*|tinyint|smallint")) {
            found.value(
                    column.appendProperty("physicalType"), "the size of " + MessageExcerpt.quoted(physical) + remedy);
        }
        if (options.path("format").asText().equals("f32")) {
            found.value(
                    column.appendProperty("logicalTypeOptions").appendProperty("format"),
                    "the range of 'f32'" + remedy);
        }
    }
}
