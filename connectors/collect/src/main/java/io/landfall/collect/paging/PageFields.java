package io.landfall.collect.paging;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The values that a page of JSON has outside of arrays, by paths such as {@code meta.next}. Numbers keep their digits. */
final class PageFields {
    private static final int MAX_PATH_LENGTH = 200;
    private static final Pattern NEXT = Pattern.compile(
            "(?i)(.*\\.)?(next_?(cursor|page|page_?token|page_?url|token|link|url)?|next\\.(href|after)|has_?(more|next_?page))");

    private final Map<String, String> values = new HashMap<>();

    private PageFields() {}

    /** Reads those fields whose paths are wanted, or look as if they led to a next page. */
    static PageFields of(byte[] page, List<String> wanted) throws IOException {
        PageFields fields = new PageFields();
        try (JsonParser parser = Json.mapper().createParser(page)) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                fields.read(parser, "", wanted);
            }
        }
        return fields;
    }

    private void read(JsonParser parser, String prefix, List<String> wanted) throws IOException {
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            String path = prefix + name;
            JsonToken value = parser.nextToken();
            if (value == JsonToken.START_ARRAY || path.length() > MAX_PATH_LENGTH) {
                parser.skipChildren();
            } else if (value == JsonToken.START_OBJECT) {
                read(parser, path + ".", wanted);
            } else if (wanted.contains(path) || NEXT.matcher(path).matches()) {
                values.put(
                        path, value == JsonToken.VALUE_NULL || value == JsonToken.VALUE_FALSE ? "" : parser.getText());
            }
        }
    }

    /** Empty if the field is missing, null, false or an empty text. */
    Optional<String> value(String path) {
        return Optional.ofNullable(values.get(path)).filter(value -> !value.isEmpty());
    }

    /** Whether the field is there, and is null, false or an empty text. */
    boolean marksEnd(String path) {
        return "".equals(values.get(path));
    }

    boolean suggestsMore() {
        return !values.isEmpty() && !values.containsValue("") && !values.containsValue("0");
    }
}
