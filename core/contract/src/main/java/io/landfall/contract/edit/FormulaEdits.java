package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.internal.formula.Formula;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.formula.Spikes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes formulas, steps, rules and limits. Formulas keep their meaning when columns are retitled or added. */
final class FormulaEdits {
    private final ContractEditor editor;
    private final FormulaNames before;
    private final Set<String> earlier;

    /** Where a formula stands, and what people call its owner. */
    private record Slot(ObjectNode holder, String key, String owner) {
        String text() {
            return holder.path(key).asText();
        }
    }

    /** Must be created before any edit is applied. */
    FormulaEdits(ContractEditor editor) {
        this.editor = editor;
        before = names();
        earlier = slots().stream().map(Slot::text).collect(Collectors.toSet());
    }

    static String property(Attribute attribute) {
        return "landfall." + attribute.word();
    }

    static boolean isComputed(ContractEditor editor, JsonNode column) {
        return Stream.of(Formula.PROPERTY, Phases.PROPERTY)
                .anyMatch(key -> !editor.property(column, key).isMissingNode());
    }

    void set(Edit edit) {
        ObjectNode owner = edit.column().isEmpty() ? editor.root() : editor.column(edit.column());
        if (edit.set() == Attribute.SPIKES
                && !editor.property(owner, Spikes.PROPERTY).isMissingNode()) {
            // Spikes imply it, and the mended rows stay when they are removed.
            new DatasetEdits(editor).publish("widen", true);
        }
        if (edit.set() == Attribute.PHASES
                && editor.property(editor.root(), DatasetEdits.REPORT) instanceof ObjectNode report) {
            if (!edit.isUnset() && Recording.isForm(report.path("form").asText())) {
                report.withObjectProperty("columns").put("phase", edit.column());
            }
        }
        editor.setProperty(
                owner,
                property(edit.set()),
                edit.isUnset() ? "" : withoutBlanks(edit.to().deepCopy()));
    }

    /** A form sends its empty fields, too. */
    private static JsonNode withoutBlanks(JsonNode value) {
        if (value instanceof ObjectNode members) {
            members.removeIf(member ->
                    member.isNull() || (member.isTextual() && member.asText().isBlank()));
        }
        value.forEach(FormulaEdits::withoutBlanks);
        return value;
    }

    /** Refuses to drop a column that is still used, and respells the names whose meaning the edits would change. */
    void finish(Map<String, JsonNode> dropped) {
        for (String column : editor.property(editor.root(), Limit.PROPERTY).findValuesAsText("column")) {
            if (dropped.containsKey(column)) {
                throw new InvalidEditException(Message.of("formula.has-limit").with("column", before.spelling(column)));
            }
        }
        FormulaNames now = names();
        for (Slot slot : slots()) {
            slot.holder().put(slot.key(), FormulaText.renamed(slot.text(), name -> respelled(name, slot, now)));
        }
    }

    private String respelled(String name, Slot slot, FormulaNames now) {
        Optional<String> meant = before.only(name);
        Optional<String> means = now.only(name);
        if (meant.isEmpty() || meant.equals(means) || (means.isPresent() && !earlier.contains(slot.text()))) {
            return name;
        }
        if (editor.findColumn(meant.get()).isEmpty()) {
            throw new InvalidEditException(
                    Message.of("formula.in-use").with("column", name).with("formula", slot.owner()));
        }
        return now.spelling(meant.get());
    }

    private FormulaNames names() {
        return new FormulaNames(editor.columns()
                .valueStream()
                .map(column -> new FormulaNames.Named(
                        ColumnEdits.name(column),
                        ColumnEdits.title(column),
                        ColumnEdits.header(column).strip(),
                        editor.property(column, property(Attribute.UNIT)).asText()))
                .toList());
    }

    private List<Slot> slots() {
        List<Slot> slots = new ArrayList<>();
        for (JsonNode column : editor.columns()) {
            String title = ColumnEdits.title(column);
            ContractEditor.find(column.path(ContractEditor.CUSTOM), "property", Formula.PROPERTY)
                    .ifPresent(entry -> slots.add(new Slot(entry, "value", title)));
            editor.property(column, Phases.PROPERTY)
                    .findParents("when")
                    .forEach(phase -> slots.add(new Slot((ObjectNode) phase, "when", title)));
        }
        for (JsonNode rule : editor.property(editor.root(), Rule.PROPERTY).findParents("formula")) {
            slots.add(
                    new Slot((ObjectNode) rule, "formula", rule.path("formula").asText()));
        }
        for (JsonNode figure :
                editor.property(editor.root(), NamedFigure.PROPERTY).findParents("formula")) {
            slots.add(
                    new Slot((ObjectNode) figure, "formula", figure.path("name").asText()));
        }
        List<String> named =
                editor.property(editor.root(), NamedFigure.PROPERTY).findValuesAsText("name");
        for (JsonNode limit : editor.property(editor.root(), Limit.PROPERTY).findParents("figure")) {
            String figure = limit.path("figure").asText();
            if (named.stream().noneMatch(figure::equalsIgnoreCase)) {
                slots.add(new Slot((ObjectNode) limit, "figure", figure));
            }
        }
        return slots;
    }
}
