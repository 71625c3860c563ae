package io.landfall.format.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** Finds values inside of JSON documents. */
final class JsonPlaces {
    private JsonPlaces() {}

    /**
     * Goes to the value of a field of the object that begins at the parser's current token.
     *
     * @return its first token; {@link JsonToken#NOT_AVAILABLE} if there is no such field
     */
    static JsonToken enter(JsonParser parser, String field) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            boolean found = parser.currentName().equals(field);
            JsonToken value = parser.nextToken();
            if (found) {
                return value;
            }
            parser.skipChildren();
        }
        return JsonToken.NOT_AVAILABLE;
    }
}
