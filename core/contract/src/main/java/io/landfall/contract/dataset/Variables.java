package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.regex.Pattern;

/**
 * Refuses the standard's variables where they would be taken for plain text, and so change a rule. Landfall does not resolve them: a
 * stored contract must always give the same rows, and its author may not read the server's environment.
 */
final class Variables {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(?!(object|table|property|column)})\\w+(}|:-)");
    private static final Pattern RULE = Pattern.compile("/schema/0/(properties/\\d+/)?quality/\\d+/(query|arguments/.*)"
            + "|/schema/0/properties/\\d+/(physicalName|physicalType|transformLogic|logicalTypeOptions/.*|enum/\\d+/value)"
            + "|/servers/\\d+/format");

    private Variables() {}

    static void refuse(ContractDocument document, ContractProblems problems) {
        if (!document.isSinceV32()) {
            return;
        }
        String location = SourceParser.server(document) + "/location";
        for (JsonPointer place : document.places().keySet()) {
            String path = place.toString();
            if (VARIABLE.matcher(document.text(place).orElse("")).find()
                    && (RULE.matcher(path).matches() || path.equals(location) || isOwnProperty(document, path))) {
                problems.value(place, "has a variable, which Landfall does not resolve; write its value");
            }
        }
    }

    private static boolean isOwnProperty(ContractDocument document, String path) {
        return document.root()
                .at(path.replaceFirst("/value(/.*)?$", "/property"))
                .asText()
                .startsWith("landfall.");
    }
}
