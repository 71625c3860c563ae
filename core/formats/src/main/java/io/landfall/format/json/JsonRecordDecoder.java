package io.landfall.format.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import java.io.IOException;

/** Decodes JSON objects into a {@link RecordBuilder}. Numbers keep their exact text. */
public final class JsonRecordDecoder {
    private static final int MAX_NAME = 1 << 16;
    private static final int MAX_NUMBER = 1_000;

    private JsonRecordDecoder() {}

    /** Creates strict parsers with limited memory. */
    public static JsonFactory factory() {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(RecordLimits.VALUE)
                        .maxNestingDepth(RecordLimits.DEPTH)
                        .maxNameLength(MAX_NAME)
                        .maxNumberLength(MAX_NUMBER)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                .disable(JsonFactory.Feature.CHARSET_DETECTION) // zero bytes would be taken for UTF-16 or UTF-32
                .disable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .build();
    }

    /** Decodes the object that starts at the parser's current token. */
    public static void object(JsonParser parser, RecordBuilder record) throws IOException {
        int depth = 0;
        do {
            JsonToken token = parser.currentToken();
            if (token == null) {
                throw new JsonParseException(parser, "Unexpected end of the object");
            }
            switch (token) {
                case START_OBJECT -> {
                    record.startObject();
                    depth++;
                }
                case START_ARRAY -> {
                    record.startArray();
                    depth++;
                }
                case END_OBJECT -> {
                    record.endObject();
                    depth--;
                }
                case END_ARRAY -> {
                    record.endArray();
                    depth--;
                }
                case FIELD_NAME -> record.name(parser.currentName());
                case VALUE_STRING -> record.text(parser.getText());
                case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> record.number(parser.getText());
                case VALUE_TRUE -> record.bool(true);
                case VALUE_FALSE -> record.bool(false);
                case VALUE_NULL, VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE -> record.missing();
            }
            if (depth > 0) {
                parser.nextToken();
            }
        } while (depth > 0);
    }

    public static Message called(JsonToken token) {
        return switch (token) {
            case START_OBJECT, END_OBJECT, FIELD_NAME -> Message.of("json.found.object");
            case START_ARRAY, END_ARRAY -> Message.of("json.found.array");
            case VALUE_STRING -> Message.of("json.found.string");
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> Message.of("json.found.number");
            case VALUE_TRUE, VALUE_FALSE -> Message.of("json.found.boolean");
            case VALUE_NULL -> Message.of("json.found.null");
            case VALUE_EMBEDDED_OBJECT, NOT_AVAILABLE -> Message.of("json.found.other");
        };
    }
}
