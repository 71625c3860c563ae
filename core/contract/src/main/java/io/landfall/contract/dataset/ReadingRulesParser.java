package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ReadingRules.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses {@code landfall.reading} and the properties that go with it, among them all {@link ContractKeys}. */
final class ReadingRulesParser {
    static final String READING = "landfall.reading";
    static final String REPLACE = "landfall.replace";
    static final String FROM_SHEET = "landfall.fromSheet";
    static final String UNPIVOT = "landfall.unpivot";

    private final ContractDocument document;
    private final ContractProblems problems;
    private final CustomProperties ofDataset;
    private final Mode mode;
    private final List<Column> columns = new ArrayList<>();
    private final List<CustomProperties> ofColumns = new ArrayList<>();
    private final List<Replacement> replacements = new ArrayList<>();
    private final List<String> fromSheet = new ArrayList<>();
    private final Map<String, JsonPointer> fromSender = new HashMap<>();
    private Optional<ReadingRules.Unpivot> unpivot = Optional.empty();
    private KeyValues keys = KeyValues.NONE;

    /** Rows from APIs and topics are strict by default, since no person writes them. */
    ReadingRulesParser(
            ContractDocument document, ContractProblems problems, CustomProperties properties, boolean isFeed) {
        this.document = document;
        this.problems = problems;
        this.mode = document.choice(properties.value(READING), isFeed ? Mode.STRICT : Mode.COMPATIBLE);
        this.ofDataset = properties;
    }

    void add(Column column, CustomProperties properties) {
        columns.add(column);
        ofColumns.add(properties);
        entry(FROM_SHEET, properties, Optional.of(column)).ifPresent(entry -> {
            entry.requireNotStrict();
            fromSheet.add(column.name());
        });
        if (document.at(properties.value(SendersParser.FROM_SENDER)).asBoolean()) {
            fromSender.put(column.name(), properties.value(SendersParser.FROM_SENDER));
        }
        addReplacements(column, properties.value(REPLACE));
    }

    /** Parses the declared keys. Call it after the last column, since a value may name any of them. */
    void keys() {
        ContractKeys.ALL.forEach(this::parse);
        Map<String, String> owners = new HashMap<>();
        for (KeyEntry entry : entries(ContractKeys.ALIASES)) {
            for (String alias : entry.texts()) {
                String owner = owners.putIfAbsent(alias, entry.column().name());
                entry.require(
                        owner == null, MessageExcerpt.quoted(alias) + " is an alias of " + owner + " too; keep one");
            }
        }
    }

    private <T> void parse(ContractKey<T> key) {
        keys = keys.with(key, key.parse(entries(key)));
    }

    private List<KeyEntry> entries(ContractKey<?> key) {
        if (!key.isOfColumn()) {
            return entry(key.property(), ofDataset, Optional.empty()).stream().toList();
        }
        List<KeyEntry> entries = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            entry(key.property(), ofColumns.get(i), Optional.of(columns.get(i))).ifPresent(entries::add);
        }
        return Collections.unmodifiableList(entries);
    }

    private Optional<KeyEntry> entry(String property, CustomProperties properties, Optional<Column> owner) {
        JsonPointer place = properties.value(property);
        return document.at(place).isMissingNode()
                ? Optional.empty()
                : Optional.of(new KeyEntry(document, problems, place, mode, owner, columns));
    }

    private void addReplacements(Column column, JsonPointer place) {
        for (int i = 0; i < document.at(place).size(); i++) {
            JsonNode item = document.at(place).path(i);
            boolean isPart = item.has("part");
            if (isPart == item.has("value")) {
                problems.value(place.appendIndex(i), "needs either value or part");
            }
            replacements.add(new Replacement(
                    column.name(),
                    item.path(isPart ? "part" : "value").asText(),
                    isPart,
                    item.path("by").asText()));
        }
    }

    /** Parses {@code landfall.unpivot}. */
    void unpivot(JsonPointer place, FileFormat format) {
        if (!document.at(place).isObject()) {
            return;
        }
        String period = document.at(place).path("period").asText();
        String value = document.at(place).path("value").asText();
        if (mode != Mode.ASK || !CsvDialectParser.hasHeader(format)) {
            problems.value(place, "is for delimited text and workbooks, and needs " + READING + ": ask");
        } else if (columns.stream()
                        .filter(column ->
                                (column.name().equals(period) || column.name().equals(value))
                                        && column.fromName().isEmpty()
                                        && column.position() == 0)
                        .count()
                != 2) {
            problems.value(place, "must name two columns of the schema that have no position and no value from a name");
        }
        unpivot = Optional.of(new ReadingRules.Unpivot(period, value));
    }

    /** Where columns declare that they hold the sender, by their names. */
    Map<String, JsonPointer> fromSender() {
        return fromSender;
    }

    ReadingRules rules() {
        return new ReadingRules(mode, fromSheet, unpivot, replacements, keys);
    }
}
