package io.landfall.contract.message;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A message in JSON: an object with the members {@code code} and {@code values}. */
final class MessageJson {
    private static final String CODE = "code";
    private static final String VALUES = "values";

    private MessageJson() {}

    static final class Writer extends JsonSerializer<Message> {
        @Override
        public void serialize(Message message, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeStartObject();
            json.writeStringField(CODE, message.code());
            json.writeObjectFieldStart(VALUES);
            for (Map.Entry<String, Object> value : message.values().entrySet()) {
                provider.defaultSerializeField(value.getKey(), value.getValue(), json);
            }
            json.writeEndObject();
            json.writeEndObject();
        }

        @Override
        public boolean isEmpty(SerializerProvider provider, Message message) {
            return message.isEmpty();
        }
    }

    /** Also reads what 1.0 stored in the place of a message: an English sentence, or nothing. */
    static final class Reader extends JsonDeserializer<Message> {
        @Override
        public Message deserialize(JsonParser json, DeserializationContext context) throws IOException {
            JsonNode node = context.readTree(json);
            if (node.isTextual()) {
                return Message.uncoded(node.textValue());
            }
            if (!node.path(CODE).isTextual()) {
                return context.reportInputMismatch(Message.class, "a message needs a code");
            }
            return message(node);
        }

        @Override
        public Message getNullValue(DeserializationContext context) {
            return Message.NONE;
        }

        private static Message message(JsonNode node) {
            Message message = Message.of(node.path(CODE).asText());
            for (Map.Entry<String, JsonNode> value : node.path(VALUES).properties()) {
                message = message.with(value.getKey(), value(value.getValue()));
            }
            return message;
        }

        private static Object value(JsonNode node) {
            if (node.isObject()) {
                return message(node);
            }
            if (node.isArray()) {
                List<Object> items = new ArrayList<>();
                node.forEach(item -> items.add(value(item)));
                return items;
            }
            return node.isIntegralNumber() && node.canConvertToLong() ? node.longValue() : node.asText();
        }
    }
}
