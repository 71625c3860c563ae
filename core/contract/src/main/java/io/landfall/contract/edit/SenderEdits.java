package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces the list of senders. One who stays keeps their id, their folders and their comments, also under a new name.
 * One with {@value #MERGE_INTO} is removed, and the sender of that name takes their names, spellings and patterns.
 */
final class SenderEdits {
    private static final String MERGE_INTO = "mergeInto";
    private static final String SPELLINGS = "spellings";
    private static final String FORMER = "formerNames";

    private SenderEdits() {}

    static void apply(Edit edit, ContractEditor editor) {
        if (!edit.to().isArray() && !edit.isUnset()) {
            throw edit.wrongValue();
        }
        JsonNode declared = editor.property(editor.root(), DatasetEdits.SENDERS);
        List<JsonNode> known =
                declared.valueStream().<JsonNode>map(JsonNode::deepCopy).toList();
        Set<String> taken = new HashSet<>();
        ArrayNode senders = editor.root().arrayNode();
        for (JsonNode given : edit.to()) {
            if (name(given).isEmpty()) {
                throw new InvalidEditException(Message.of("edit.sender-name").with("name", name(given)));
            }
            if (given.has("column") != (given.has("startsWith") || given.has("equalTo"))) {
                throw new InvalidEditException(Message.of("edit.sender-mark").with("name", name(given)));
            }
            Optional<JsonNode> before = before(given, known, edit.to());
            ObjectNode sender = before.map(old -> (ObjectNode) declared.get(known.indexOf(old)))
                    .orElseGet(senders::objectNode);
            sender.removeAll().setAll((ObjectNode) given);
            before.ifPresent(old -> inherit(sender, old));
            for (String name : names(sender)) {
                if (!taken.add(name)) {
                    throw new InvalidEditException(
                            Message.of("edit.sender-name").with("name", name));
                }
            }
            senders.add(sender);
        }
        for (int at = senders.size() - 1; at >= 0; at--) {
            if (senders.get(at).has(MERGE_INTO)) {
                JsonNode merged = senders.remove(at);
                merge(merged, target(merged, senders));
            }
        }
        editor.setProperty(editor.root(), DatasetEdits.SENDERS, senders);
    }

    private static ObjectNode target(JsonNode merged, ArrayNode others) {
        String name = merged.path(MERGE_INTO).asText();
        return others.valueStream()
                .filter(other -> names(other).contains(name) && !other.has(MERGE_INTO))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseThrow(() ->
                        new InvalidEditException(Message.of("edit.sender-merge").with("name", name(merged))));
    }

    /** Former names keep the files, answers and link of the merged sender. Its values must fit the other's column. */
    private static void merge(JsonNode merged, ObjectNode into) {
        names(merged).forEach(into.withArrayProperty(FORMER)::add);
        List<String> files = Stream.of(into, merged)
                .map(sender -> sender.path("files"))
                .flatMap(globs -> globs.isTextual() ? Stream.of(globs) : globs.valueStream())
                .map(JsonNode::asText)
                .toList();
        ContractEditor.set(into, "files", files);
        if (!into.has("column")) {
            Stream.of("column", "startsWith", "equalTo", SPELLINGS)
                    .filter(merged::has)
                    .forEach(key -> into.set(key, merged.get(key)));
        } else if (merged.has("equalTo") && merged.path("column").equals(into.path("column"))) {
            ArrayNode spellings = into.withArrayProperty(SPELLINGS).add(merged.get("equalTo"));
            merged.path(SPELLINGS).forEach(spellings::add);
        }
    }

    /** The position in the list proves nothing: a new sender there would get the link and the files of the old one. */
    private static Optional<JsonNode> before(JsonNode given, List<JsonNode> known, JsonNode all) {
        return known.stream()
                .filter(old -> names(old).contains(id(given)))
                .findFirst()
                .or(() -> known.stream()
                        .filter(old -> !given.has("id") && folder(old).equalsIgnoreCase(folder(given)))
                        .filter(old -> all.valueStream().map(SenderEdits::id).noneMatch(names(old)::contains))
                        .findFirst());
    }

    private static void inherit(ObjectNode sender, JsonNode old) {
        List<String> former = new ArrayList<>(names(old));
        former.removeAll(List.of(id(old), name(sender)));
        ContractEditor.set(sender, "id", id(old).equals(name(sender)) ? "" : id(old));
        ContractEditor.set(sender, FORMER, former);
        if (!sender.has("folder") && names(sender).size() > 1) {
            sender.put("folder", folder(old));
        }
    }

    private static String name(JsonNode sender) {
        return sender.path("name").asText().strip();
    }

    private static String id(JsonNode sender) {
        return sender.path("id").asText(name(sender)).strip();
    }

    private static String folder(JsonNode sender) {
        return sender.path("folder").asText(Sender.folderOf(name(sender)));
    }

    private static List<String> names(JsonNode sender) {
        return Stream.concat(
                        sender.path(FORMER).valueStream().map(JsonNode::asText), Stream.of(id(sender), name(sender)))
                .distinct()
                .toList();
    }
}
