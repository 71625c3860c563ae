package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.source.Paging;
import io.landfall.contract.source.Paging.Follow;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses {@code landfall.pages}; the schema has checked the form of its values. */
final class PagingParser {
    private static final int DEFAULT_MAX = 1_000;

    private PagingParser() {}

    static Optional<Paging> read(ContractDocument document, ContractProblems problems, JsonPointer place) {
        JsonNode node = document.at(place);
        if (node.isMissingNode()) {
            return Optional.empty();
        }
        Follow follow = document.choice(place.appendProperty("follow"), Follow.NONE);
        List<String> needed = switch (follow) {
            case CURSOR -> List.of("field", "parameter");
            case ADDRESS -> List.of("field");
            case LINK, NONE -> List.of();
        };
        String choice = "follow: " + follow.name().toLowerCase(Locale.ROOT);
        for (String key : List.of("field", "parameter")) {
            if (needed.contains(key) && !node.has(key)) {
                problems.missing(place, key, "is needed with " + choice);
            } else if (!needed.contains(key) && node.has(key)) {
                problems.key(place.appendProperty(key), "has no effect with " + choice + "; leave it out");
            }
        }
        String format = ofContract(document, "landfall.format").orElse("csv");
        boolean isDocument = format.equals("json-array")
                && !ofContract(document, "landfall.rows").orElse("").endsWith("*[*]");
        boolean isLinkedText = follow == Follow.LINK && !node.has("more") && format.matches("csv|json-lines");
        if (follow != Follow.NONE && !isDocument && !isLinkedText) {
            problems.value(
                    place,
                    "needs landfall.format: json-array with an array of rows; csv and json-lines can only follow: link");
        }
        return Optional.of(new Paging(
                follow,
                node.path("field").asText(),
                node.path("parameter").asText(),
                node.path("more").asText(),
                node.path("max").asInt(DEFAULT_MAX)));
    }

    private static Optional<String> ofContract(ContractDocument document, String property) {
        return document.at(JsonPointer.compile("/customProperties"))
                .valueStream()
                .filter(each -> each.path("property").asText().equals(property))
                .map(each -> each.path("value").asText())
                .findFirst();
    }
}
