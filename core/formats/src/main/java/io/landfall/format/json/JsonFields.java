package io.landfall.format.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the names of all fields in JSON records. Those of nested objects are paths, such as {@code address.city}. */
public final class JsonFields implements RecordSink {
    private static final int DEEPEST = 5;
    private static final int MAX_NAMES = 20_000;

    /** More names are the keys of a map, not fields. */
    private static final int MOST = 1_000;

    /** Whether each field had a value. */
    private final Map<String, Boolean> nested = new LinkedHashMap<>();

    private final Map<String, Boolean> top = new LinkedHashMap<>();

    private final Set<String> numeric = new HashSet<>();

    /** The fields that never have a number without quotes, if others do. */
    public List<String> quoted() {
        return numeric.isEmpty() || nested.size() > MOST
                ? List.of()
                : names().stream().filter(name -> !numeric.contains(name)).toList();
    }

    /** The names in the order in which they came. */
    public List<String> names() {
        if (nested.size() > MOST) {
            return List.copyOf(top.keySet());
        }
        List<String> names = new ArrayList<>();
        nested.forEach((name, hasValue) -> {
            boolean isEmptyObject =
                    !hasValue && nested.keySet().stream().anyMatch(other -> other.startsWith(name + "."));
            if (!isEmptyObject) {
                names.add(name);
            }
        });
        return Collections.unmodifiableList(names);
    }

    @Override
    public boolean isFull() {
        return false;
    }

    @Override
    public void begin(long line) {
        // only the raw record counts
    }

    @Override
    public void value(int field, byte[] utf8, int offset, int length) {
        // only the raw record counts
    }

    @Override
    public void end(byte[] raw, int offset, int length) {
        // The raw text of a row that has a key begins with that key.
        int start = offset;
        if (raw[start] == '"') {
            do {
                start += raw[start] == '\\' ? 2 : 1;
            } while (raw[start] != '"');
            while (raw[start] != '{') {
                start++;
            }
        }
        try (JsonParser parser = JsonRecordDecoder.factory().createParser(raw, start, offset + length - start)) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                object(parser, "", 1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a record was read before", e);
        }
    }

    private void object(JsonParser parser, String path, int depth) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = path + parser.currentName();
            JsonToken value = parser.nextToken();
            if (depth == 1 && top.size() < MAX_NAMES) {
                top.put(name, true);
            }
            if (value == JsonToken.START_OBJECT && depth < DEEPEST && nested.size() <= MOST) {
                object(parser, name + ".", depth + 1);
            } else {
                if (nested.size() <= MOST) {
                    nested.merge(name, value != JsonToken.VALUE_NULL, Boolean::logicalOr);
                    if (value.isNumeric()) {
                        numeric.add(name);
                    }
                }
                parser.skipChildren();
            }
        }
    }

    @Override
    public void malformed(long line, String rule, Message reason, byte[] raw, int offset, int length) {
        // validation rejects it
    }
}
