package io.landfall.drafting.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.json.Json;
import io.landfall.drafting.value.CleanNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Takes the columns of a file's draft into a dataset, where they may have other names. */
final class DraftedColumns {

    private final Attributes now;
    private final Attributes draft;

    /** The name in the dataset of each column of the draft. */
    private final Map<String, String> names = new HashMap<>();

    DraftedColumns(Attributes now, Attributes draft) {
        this.now = now;
        this.draft = draft;
    }

    /** Records that the dataset has a column already. */
    void keep(String drafted, String name) {
        names.put(drafted, name);
    }

    /** The edits that add those of the wanted columns that the dataset lacks, with their rules over periods. */
    List<Edit> add(Predicate<Column> isWanted) {
        List<Edit> edits = new ArrayList<>();
        CleanNames free = CleanNames.beside(now.contract().columns());
        List<String> added = new ArrayList<>();
        for (Column column : draft.contract().columns()) {
            if (!names.containsKey(column.name()) && isWanted.test(column)) {
                String name = free.column(column.name(), 0);
                names.put(column.name(), name);
                added.add(column.name());
                boolean isTaken = now.contract().columns().stream()
                        .map(Column::source)
                        .anyMatch(column.source()::equalsIgnoreCase);
                edits.add(Edit.of(name, Attribute.HEADER, isTaken ? name : column.source()));
                Stream.of(Attribute.TITLE, Attribute.TYPE, Attribute.UNIT, Attribute.FROM_SECTION)
                        .map(attribute -> new Edit(
                                name,
                                attribute,
                                draft.of(column.name(), attribute).to()))
                        .filter(edit -> !edit.isUnset())
                        .forEach(edits::add);
            }
        }
        for (Attribute total : List.of(Attribute.SUMS, Attribute.FIRST, Attribute.LAST, Attribute.AVERAGED)) {
            List<String> more = draft.of(total).texts().stream()
                    .filter(added::contains)
                    .map(this::name)
                    .toList();
            if (!more.isEmpty()) {
                edits.add(now.adding("", total, more));
            }
        }
        return edits;
    }

    String name(String drafted) {
        return names.getOrDefault(drafted, drafted);
    }

    /** The sections of the draft, with the dataset's names of their columns. */
    List<JsonNode> sections() {
        JsonNode sections = draft.of(Attribute.FORM_SECTIONS).to().deepCopy();
        for (JsonNode section : sections) {
            ObjectNode headers = Json.mapper().createObjectNode();
            section.path("headers")
                    .properties()
                    .forEach(header -> headers.set(name(header.getKey()), header.getValue()));
            ((ObjectNode) section).set("headers", headers);
        }
        return sections.valueStream().toList();
    }
}
