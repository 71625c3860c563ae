package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.dataset.PublishRules.Kind;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.formula.Spikes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses {@code landfall.publish}; the schema has checked the form of its values. */
final class PublishRulesParser {
    private PublishRulesParser() {}

    static PublishRules read(ContractDocument document, ContractProblems problems, JsonPointer publish) {
        JsonPointer files = publish.appendProperty("files");
        List<Kind> kinds = new ArrayList<>();
        for (int i = 0; i < document.at(files).size(); i++) {
            kinds.add(document.choice(files.appendIndex(i), Kind.XLSX));
        }
        Optional<String> month = document.text(publish.appendProperty("month"));
        if (month.filter(name -> !hasDates(document, name)).isPresent()) {
            problems.value(
                    publish.appendProperty("month"),
                    "'" + month.get() + "' must be a column with the logicalType date or timestamp");
        }
        JsonPointer sameKey = publish.appendProperty("sameKey");
        List<String> key = FileRulesParser.primaryKey(document);
        if (document.at(sameKey).isTextual() && key.isEmpty()) {
            problems.value(sameKey, "needs a key: columns with primaryKey: true");
        }
        return new PublishRules(
                document.at(publish.appendProperty("database")).asBoolean(true),
                KeepRulesParser.days(document, publish.appendProperty("last")),
                Math.max(1, document.at(publish.appendProperty("every")).asInt(1)),
                document.text(sameKey)
                        .filter(text -> !key.isEmpty())
                        .map(text -> new SameKey(key, document.choice(sameKey, Kept.LAST))),
                kinds,
                month,
                keyTable(document, problems, publish.appendProperty("cassandra"), key),
                document.at(publish.appendProperty("exactCsv")).asBoolean(false),
                document.at(publish.appendProperty("headers")).asText().equals("titles"),
                document.at(publish.appendProperty("widen")).asBoolean(mendsSpikes(document)));
    }

    /** A mended column is stored as floating-point numbers, whatever its earlier rows have. */
    private static boolean mendsSpikes(ContractDocument document) {
        return document.at(JsonPointer.compile("/schema/0/properties"))
                .findValuesAsText("property")
                .contains(Spikes.PROPERTY);
    }

    private static Optional<KeyTable> keyTable(
            ContractDocument document, ContractProblems problems, JsonPointer place, List<String> key) {
        if (document.at(place).isMissingNode()) {
            return Optional.empty();
        }
        if (key.isEmpty()) {
            problems.value(place, "needs a key: columns with primaryKey: true");
            return Optional.empty();
        }
        if (document.text(place.appendProperty("table")).orElse("").startsWith("landfall_")) {
            problems.value(place.appendProperty("table"), "must not begin with landfall_, as Landfall's own tables do");
        }
        List<String> partition = new ArrayList<>();
        JsonPointer columns = place.appendProperty("partition");
        for (int i = 0; i < document.at(columns).size(); i++) {
            String column = document.text(columns.appendIndex(i)).orElse("");
            if (!key.contains(column)) {
                problems.value(
                        columns.appendIndex(i), MessageExcerpt.quoted(column) + " must be a column of the primary key");
            }
            partition.add(column);
        }
        if (partition.isEmpty()) {
            partition.add(key.get(0));
        }
        List<String> ordered = new ArrayList<>(partition);
        key.stream().filter(column -> !partition.contains(column)).forEach(ordered::add);
        return Optional.of(
                new KeyTable(document.text(place.appendProperty("table")).orElse(""), ordered, partition));
    }

    private static boolean hasDates(ContractDocument document, String name) {
        for (JsonNode column : document.at(FileRulesParser.COLUMNS)) {
            if (column.path("name").asText().equals(name)) {
                return column.path("logicalType").asText().matches("date|timestamp");
            }
        }
        return false;
    }
}
