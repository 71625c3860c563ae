package io.landfall.contract.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.json.Json;
import io.landfall.contract.schema.Examples;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the keys of JSON Schemas. A definition with a title has one section, to which its uses link. */
final class SchemaPage {
    private final Markdown page = new Markdown();
    private final Set<SchemaKey> linked = new LinkedHashSet<>();
    private final Set<SchemaKey> written = new HashSet<>();

    private SchemaPage() {}

    static Markdown ofContracts() {
        JsonNode schema = ContractKeys.schema();
        SchemaPage keys = new SchemaPage();
        keys.linked.add(new SchemaKey("The contract", schema, false, schema));
        return keys.withLinkedSections();
    }

    static Markdown ofEvents() {
        assertThat(Examples.DATA.stream().map(EventType::of)).containsExactlyInAnyOrder(EventType.values());
        SchemaPage events = new SchemaPage();
        events.page.table("type", "`ce_sequence`");
        for (EventData example : Examples.DATA) {
            EventType type = EventType.of(example);
            events.page.row(
                    Markdown.link(type.topic(), type.topic()),
                    type.sequence() > 0 ? "%04d".formatted(type.sequence()) : "");
        }
        Examples.DATA.forEach(events::event);
        return events.withLinkedSections();
    }

    private void event(EventData example) {
        EventType type = EventType.of(example);
        SchemaKey event =
                new SchemaKey(type.topic(), read("event/" + type.topic() + ".json"), false, read("shared.json"));
        page.block("## " + event.name()).block(event.description());
        if (type == EventType.COMMAND) {
            // An argument has a meaning only together with its verb.
            event.rule().withObject("/properties/arguments").remove("properties");
            page.block("[Commands on Kafka](programs/kafka-commands.md) explains the verbs and their arguments.");
        }
        table(event.members());
        json(example);
        if (type == EventType.FILE_ARRIVED) {
            page.block("A file that waits has `ce_sequence` 0005:");
            json(Examples.WAITING);
        }
    }

    private void json(EventData example) {
        page.block("```json\n" + Json.pretty(example) + "\n```");
    }

    /** Each section is followed by those that it links to, so that a column comes right after its table. */
    private Markdown withLinkedSections() {
        List<SchemaKey> sections = List.copyOf(linked);
        linked.clear();
        for (SchemaKey section : sections) {
            if (written.add(section)) {
                section(section);
                withLinkedSections();
            }
        }
        return page;
    }

    private void section(SchemaKey section) {
        page.block("## " + section.name());
        if (section.isPropertyEntry()) {
            properties(section.members());
        } else {
            keys(section.members());
        }
    }

    private void keys(List<SchemaKey> keys) {
        table(keys.stream().filter(key -> !key.description().isEmpty()).toList());
        names(
                "Allowed, without effect",
                keys.stream().filter(key -> key.description().isEmpty() && !key.isRefused()));
        names("Refused", keys.stream().filter(SchemaKey::isRefused));
    }

    private void names(String label, Stream<SchemaKey> keys) {
        String names = Markdown.codes(keys.map(SchemaKey::name));
        if (!names.isEmpty()) {
            page.block(label + ": " + names + ".");
        }
    }

    private void properties(List<SchemaKey> properties) {
        page.table("property", "value", "meaning");
        for (SchemaKey property : properties) {
            String name = Markdown.code(property.name());
            page.row(
                    property.members().isEmpty() ? name : Markdown.link(name, property.name()),
                    property.values(),
                    meaning(property));
        }
        properties.stream().filter(property -> !property.members().isEmpty()).forEach(property -> {
            page.block("### " + property.name());
            table(property.members());
        });
    }

    private void table(List<SchemaKey> keys) {
        page.table("key", "value", "meaning");
        keys.forEach(key -> rows("", key));
    }

    private void rows(String parent, SchemaKey key) {
        List<SchemaKey> sections = key.sections();
        linked.addAll(sections);
        String links = sections.stream()
                .map(section -> Markdown.link(section.name(), section.name()))
                .collect(Collectors.joining(" or "));
        String name = Markdown.code(parent + key.name());
        page.row(
                key.isRequired() ? "**" + name + "**" : name,
                key.values(),
                meaning(key) + (sections.isEmpty() ? "" : " See " + links + "."));
        if (sections.isEmpty()) {
            key.members().forEach(member -> rows(parent + key.name() + ".", member));
        }
    }

    private static String meaning(SchemaKey key) {
        assertThat(key.description())
                .as("the description of %s in its schema", key.name())
                .isNotBlank();
        return key.description();
    }

    private static JsonNode read(String schema) {
        return Json.read(Resources.bytes(Json.class, "/io/landfall/contract/schema/" + schema), JsonNode.class);
    }
}
