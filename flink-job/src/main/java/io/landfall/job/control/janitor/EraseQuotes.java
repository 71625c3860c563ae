package io.landfall.job.control.janitor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.landfall.contract.json.Json;
import io.landfall.format.search.SoughtValue;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** Removes a value from the notes and questions of files that don't have it themselves. What decides about rows is left alone. */
final class EraseQuotes {
    private static final Set<String> FOR_PEOPLE =
            Set.of("notes", "codedNotes", "message", "coded", "text", "label", "rows", "detail");
    private static final Set<String> NAMES = Set.of("code", "file", "column");
    private static final TextNode ERASED = TextNode.valueOf("…");

    private final Hdfs hdfs;
    private final SoughtValue value;
    private final Set<String> holders;

    /** {@code holders} are the hashes of the contents that have the value. */
    EraseQuotes(Hdfs hdfs, SoughtValue value, Set<String> holders) {
        this.hdfs = hdfs;
        this.value = value;
        this.holders = holders;
    }

    /** Whether a file had quotes, and whether it has the value elsewhere, apart from the entries of the holders. */
    record Cleaned(boolean hadQuotes, boolean hasMore) {}

    /** Cleans a file that has the value, and JSON in each line. A damaged one keeps the value. */
    Cleaned clean(String path, boolean dryRun) throws IOException {
        try {
            return rewrite(path, dryRun);
        } catch (UncheckedIOException e) {
            return new Cleaned(false, true); // its message may quote the value
        }
    }

    private Cleaned rewrite(String path, boolean dryRun) throws IOException {
        synchronized (EraseGeneration.REWRITING) {
            StringBuilder lines = new StringBuilder();
            boolean hadQuotes = false;
            boolean hasMore = false;
            for (String line : new String(hdfs.read(path).orElse(new byte[0]), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String written = line;
                if (value.isIn(line)) {
                    JsonNode before = Json.read(line.getBytes(StandardCharsets.UTF_8), JsonNode.class);
                    boolean isHolder = holders.contains(before.path("sha256").asText()) && before.hasNonNull("raw");
                    JsonNode after = isHolder ? before.deepCopy() : without(before.deepCopy(), false);
                    after.path("replaces").forEach(ended -> without(ended.path("parameters"), true));
                    written = after.equals(before) ? line : after.toString();
                    hadQuotes |= !after.equals(before);
                    hasMore |= value.isIn(isHolder ? before.path("file").toString() + before.path("sender") : written);
                }
                lines.append(written).append('\n');
            }
            if (hadQuotes && !dryRun) {
                hdfs.write(path, lines.toString().getBytes(StandardCharsets.UTF_8));
            }
            return new Cleaned(hadQuotes, hasMore);
        }
    }

    private JsonNode without(JsonNode node, boolean isForPeople) {
        if (node instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                if (!NAMES.contains(field.getKey())) {
                    field.setValue(without(field.getValue(), isForPeople || FOR_PEOPLE.contains(field.getKey())));
                }
            }
        } else if (node instanceof ArrayNode array) {
            for (int i = array.size() - 1; i >= 0; i--) {
                if (isForPeople
                        && array.get(i).isArray()
                        && value.isIn(array.get(i).toString())) {
                    array.remove(i); // a quoted row goes with all its cells
                } else {
                    array.set(i, without(array.get(i), isForPeople));
                }
            }
        }
        return isForPeople && node.isTextual() && value.isIn(node.asText()) ? ERASED : node;
    }
}
