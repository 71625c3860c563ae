package io.landfall.contract.form;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** A text of a form: the same in all languages, or one for each. */
@JsonDeserialize(using = LocalText.Reader.class)
public record LocalText(Map<String, String> byLanguage) {
    private static final String ANY = "";

    public LocalText {
        byLanguage = Map.copyOf(byLanguage);
    }

    /** The text in a language; in English, or any other, if there is none in this one. */
    public String in(String language) {
        for (String wanted : new String[] {language, ANY, "en"}) {
            if (byLanguage.containsKey(wanted)) {
                return byLanguage.getOrDefault(wanted, "");
            }
        }
        return byLanguage.values().stream().findFirst().orElse("");
    }

    /** Reads a text, or a text for each language. */
    static final class Reader extends StdDeserializer<LocalText> {
        private static final long serialVersionUID = 1;

        Reader() {
            super(LocalText.class);
        }

        @Override
        public LocalText deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode node = parser.readValueAsTree();
            if (!node.isObject()) {
                return new LocalText(Map.of(ANY, node.asText()));
            }
            Map<String, String> texts = new TreeMap<>();
            node.properties()
                    .forEach(text -> texts.put(text.getKey(), text.getValue().asText()));
            return new LocalText(texts);
        }

        @Override
        public Object getEmptyValue(DeserializationContext context) {
            return new LocalText(Map.of());
        }
    }
}
