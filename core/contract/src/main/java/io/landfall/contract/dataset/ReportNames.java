package io.landfall.contract.dataset;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What things are called in a dataset's reports. Each text is given by language, or under the empty key for all languages.
 * @param title of the dataset
 * @param labels of columns and of companions' values, by their names
 * @param isFileNameInOutbox whether documents have the form's {@code fileName} in the outbox, too
 */
public record ReportNames(
        Map<String, String> title, Map<String, Map<String, String>> labels, boolean isFileNameInOutbox) {
    /** Nothing is declared. */
    public static final ReportNames NONE = new ReportNames(Map.of(), Map.of(), false);

    public ReportNames {
        title = Map.copyOf(title);
        labels = Map.copyOf(labels);
    }

    static ReportNames read(JsonNode report) {
        Map<String, Map<String, String>> labels = new HashMap<>();
        report.path("labels").properties().forEach(label -> labels.put(label.getKey(), texts(label.getValue())));
        return new ReportNames(
                texts(report.path("title")),
                labels,
                report.path("outbox").asText().equals("fileName"));
    }

    private static Map<String, String> texts(JsonNode node) {
        return node.isTextual()
                ? Map.of("", node.asText())
                : node.propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, text -> text.getValue().asText()));
    }

    /** The dataset's title, if one is declared for a language. */
    public Optional<String> titleIn(String language) {
        return in(title, language);
    }

    /** The label of a column or parameter, if one is declared for a language. */
    public Optional<String> label(String name, String language) {
        return in(labels.getOrDefault(name, Map.of()), language);
    }

    private static Optional<String> in(Map<String, String> texts, String language) {
        return Optional.ofNullable(texts.get(texts.containsKey(language) ? language : ""));
    }
}
