package io.landfall.totals.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import java.util.List;
import java.util.stream.Stream;

/**
 * The statement of a folder or a period, as {@link JoinStatements} makes it.
 *
 * @param statement without places and excerpts
 * @param parts the share of each file, in the columns of the whole
 * @param difference how the totals differ from the rows of the files; empty if they reconcile
 * @param notes what it does not cover, and how to read it
 */
public record JoinedStatement(Statement statement, List<Part> parts, Message difference, List<Message> notes) {

    /** What one file adds. Its items have their places. */
    public record Part(StatedFiles.File file, Statement statement) {}

    public ShownStatement shown() {
        return new ShownStatement(statement, true);
    }

    public boolean reconciles() {
        return difference.isEmpty();
    }

    /** The files that have lines of a kind. */
    public List<Part> partsWith(Statement.Kind kind) {
        return parts.stream()
                .filter(part -> part.statement().item(kind).isPresent())
                .toList();
    }

    /** That of a file's statement, with the files of each item but the counted rows in the place of its lines. */
    public ObjectNode json() {
        ObjectNode json = shown().json();
        for (int i = 0; i < statement.items().size(); i++) {
            Statement.Kind kind = statement.items().get(i).kind();
            ObjectNode item = (ObjectNode) json.get("items").get(i);
            item.remove(List.of("places", "excerpts"));
            ArrayNode files = item.putArray("files");
            for (Part part : kind == Statement.Kind.COUNTED ? List.<Part>of() : partsWith(kind)) {
                ObjectNode file = files.addObject().put("file", part.file().name());
                new ShownStatement(part.statement())
                        .put(file, part.statement().item(kind).orElseThrow());
                file.remove(List.of("kind", "excerpts"));
            }
        }
        json.put("reconciles", reconciles());
        Stream.concat(difference.ifAny().stream(), notes.stream())
                .map(Message::english)
                .forEach(json.putArray("notes")::add);
        return json;
    }
}
