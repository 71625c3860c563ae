package io.landfall.engine.draft;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.landfall.format.json.JsonRecordDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the array of rows in a file that is one JSON object, such as a GeoJSON document. */
final class JsonRows {
    private static final int DEEPEST = 4;

    private final Map<String, Long> arrays = new HashMap<>();

    private JsonRows() {}

    /** The path of the array with the most objects; empty if the file is no single object, or has no such array. */
    static Optional<String> find(InputStream utf8) throws IOException {
        JsonRows rows = new JsonRows();
        try (JsonParser parser = JsonRecordDecoder.factory().createParser(utf8)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            rows.object(parser, "", 1);
            if (parser.nextToken() != null) {
                return Optional.empty(); // an object a line
            }
        } catch (JacksonException e) {
            return Optional.empty(); // the trial of the draft reports it
        }
        return rows.arrays.entrySet().stream()
                .filter(array -> array.getValue() > 0)
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey);
    }

    private void object(JsonParser parser, String path, int depth) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = path + parser.currentName();
            JsonToken value = parser.nextToken();
            if (value == JsonToken.START_OBJECT && depth < DEEPEST) {
                object(parser, name + ".", depth + 1);
            } else if (value == JsonToken.START_ARRAY) {
                long objects = 0;
                for (JsonToken each = parser.nextToken();
                        each != null && each != JsonToken.END_ARRAY;
                        each = parser.nextToken()) {
                    objects += each == JsonToken.START_OBJECT ? 1 : 0;
                    parser.skipChildren();
                }
                arrays.put(name, objects);
            } else {
                parser.skipChildren();
            }
        }
    }
}
