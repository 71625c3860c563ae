package io.landfall.contract.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractProblem;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the edits of a contract in force that a document from a folder lacks. */
final class LostEdits {
    private static final int MAX_NAMED = 5;
    private static final int MAX_LENGTH = 120;

    private LostEdits() {}

    /**
     * The problem of a document that would undo edits.
     *
     * @param applied the document before the edits
     * @param inForce the same with them
     */
    static Optional<ContractProblem> in(Document document, String dataset, byte[] applied, byte[] inForce) {
        Map<String, String> before = values(applied);
        Map<String, String> edited = values(inForce);
        Map<String, String> next = values(document.content());
        List<String> lost = Stream.concat(edited.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(path -> !Objects.equals(edited.get(path), before.get(path))
                        && !Objects.equals(edited.get(path), next.get(path)))
                .map(path -> UntrustedText.line(path.strip() + edited.getOrDefault(path, " is removed"), MAX_LENGTH))
                .toList();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(new ContractProblem(
                        document.name(),
                        0,
                        0,
                        "document",
                        "lacks changes that were made on the web page or by arriving files: "
                                + Phrases.first(lost, MAX_NAMED).english()
                                + ". To keep them, start from what ./landfall contracts " + dataset
                                + " prints; to discard them, use ./landfall apply --overwrite"));
    }

    /** Each value by its path. Items go by their names, so their order does not matter. */
    private static Map<String, String> values(byte[] document) {
        Map<String, String> values = new LinkedHashMap<>();
        collect("", new ContractEditor(document).root().without("version"), values);
        return values;
    }

    private static void collect(String path, JsonNode node, Map<String, String> values) {
        if (node.isValueNode()) {
            values.put(
                    path,
                    ": "
                            + (node.isNumber()
                                    ? node.decimalValue().stripTrailingZeros().toPlainString()
                                    : node.asText()));
        } else if (node.isObject()) {
            node.properties()
                    .forEach(member -> collect(
                            member.getKey().matches("schema|properties|customProperties|logicalTypeOptions")
                                    ? path
                                    : path + " " + member.getKey(),
                            member.getValue(),
                            values));
        } else {
            for (JsonNode item : node) {
                Stream.of("name", "property", "metric")
                        .filter(item::has)
                        .findFirst()
                        .ifPresentOrElse(
                                key -> collect(
                                        path + " " + item.get(key).asText(), ((ObjectNode) item).without(key), values),
                                () -> values.put(path + " " + item, ""));
            }
        }
    }
}
