package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.message.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps the sections of a form in step with edits of its columns and lines. Files are read by the sections alone. */
final class SectionEdits {
    private final ContractEditor editor;
    private final JsonNode oldSections;
    private final JsonNode oldForm;
    private final Map<String, String> oldHeaders = new HashMap<>();

    /** Notes the contract before the edits. */
    SectionEdits(ContractEditor editor) {
        this.editor = editor;
        this.oldSections = sections().deepCopy();
        this.oldForm = form().deepCopy();
        editor.columns().forEach(column -> oldHeaders.put(ColumnEdits.name(column), ColumnEdits.header(column)));
    }

    /** Does nothing if the edits have set the sections themselves. */
    void finish(Map<String, JsonNode> dropped) {
        if (!oldSections.isArray() || !oldSections.equals(sections())) {
            return;
        }
        List<String> naming = texts(form().path("by"));
        if (!naming.equals(texts(oldForm.path("by")))) {
            throw new InvalidEditException(Message.of("section.needs-naming"));
        }
        for (JsonNode section : sections()) {
            ObjectNode headers = (ObjectNode) section.path("headers");
            dropped.keySet().stream()
                    .filter(headers::has)
                    .map(name -> headers.remove(name).asText())
                    .filter(header -> !header.isEmpty())
                    .forEach(header -> editor.addItem(editor.root(), DatasetEdits.IGNORED, header));
            if (headers.propertyStream().map(Map.Entry::getKey).allMatch(naming::contains)) {
                throw new InvalidEditException(Message.of("section.last-column")
                        .with("section", section.path("name").asText()));
            }
            followHeaders(headers, naming);
        }
        followLines(texts(oldForm.path("lines")), texts(form().path("lines")));
    }

    /** A column that names lines may have another header in each section. Single values have none. */
    private void followHeaders(ObjectNode headers, List<String> naming) {
        for (JsonNode column : editor.columns()) {
            String name = ColumnEdits.name(column);
            String own = headers.path(name).asText();
            String now = ColumnEdits.header(column);
            String old = oldHeaders.getOrDefault(name, now);
            if (!own.isEmpty() && !now.equals(old) && (own.equals(old) || !naming.contains(name))) {
                headers.put(name, now);
            }
        }
    }

    /** A new line takes the place of one that was removed there, or else follows the line above it. */
    private void followLines(List<String> old, List<String> now) {
        if (now.isEmpty() || now.equals(old)) {
            return;
        }
        int next = 0;
        for (int at = 0; at < now.size(); at++) {
            String line = now.get(at);
            if (place(old, line) >= 0) {
                next = place(old, line) + 1;
            } else if (next < old.size() && place(now, old.get(next)) < 0) {
                insert(line, old.get(next++), 0);
            } else if (at > 0) {
                insert(line, now.get(at - 1), 1);
            } else if (!old.isEmpty()) {
                insert(line, old.get(0), 0);
            }
        }
        lists().forEach(lines ->
                lines.removeIf(line -> place(old, line.asText()) >= 0 && place(now, line.asText()) < 0));
    }

    /** Into each section that has a neighbour, and lacks the line. */
    private void insert(String line, String neighbour, int offset) {
        lists().filter(lines -> place(texts(lines), neighbour) >= 0 && place(texts(lines), line) < 0)
                .forEach(lines -> lines.insert(place(texts(lines), neighbour) + offset, line));
    }

    private Stream<ArrayNode> lists() {
        return sections().valueStream().map(section -> (ArrayNode) section.path("lines"));
    }

    private static int place(List<String> lines, String line) {
        return lines.stream().map(FixedForm::key).toList().indexOf(FixedForm.key(line));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private JsonNode sections() {
        return editor.property(editor.root(), FormSections.PROPERTY);
    }

    private JsonNode form() {
        return editor.property(editor.root(), FixedForm.PROPERTY);
    }
}
