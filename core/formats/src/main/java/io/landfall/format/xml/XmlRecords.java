package io.landfall.format.xml;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.BuiltRecords;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads the elements with one path as records. Nested values have dotted names, and one that repeats within a record becomes a
 * JSON array. A record's line is that of its start tag.
 */
final class XmlRecords implements BuiltRecords {

    static final int MAX_PATH = 1_000;

    private static final int MAX_VALUES = 100_000;
    private static final Set<String> FIELDS = Set.of("field", "column", "param", "property", "attribute", "value");

    private final XmlPartReader xml;
    private final String place;
    private final RecordBuilder record;
    private final Deque<String> open = new ArrayDeque<>(List.of(""));
    private final Map<String, List<String>> values = new LinkedHashMap<>();
    private final StringBuilder text = new StringBuilder();
    private long characters;
    private int count;
    private boolean hasPlace;

    XmlRecords(XmlPartReader xml, String place, DatasetContract contract) {
        this.xml = xml;
        this.place = place;
        this.record = new RecordBuilder(contract, true);
    }

    static String below(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    /** Whether an element is such as {@code <field name="price">}, as databases export them. */
    static boolean isNamedField(String element, Map<String, String> attributes) {
        return FIELDS.contains(element.toLowerCase(Locale.ROOT)) && attributes.containsKey("name");
    }

    static String fieldName(String element, Map<String, String> attributes) {
        return isNamedField(element, attributes)
                ? UntrustedText.line(attributes.getOrDefault("name", ""), 100)
                : element;
    }

    @Override
    public RecordBuilder record() {
        return record;
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        try {
            while (!sink.isFull()) {
                if (!xml.next()) {
                    return end();
                }
                String path = below(open.getFirst(), xml.name());
                if (!xml.isStart()) {
                    open.pop();
                } else if (path.equals(place)) {
                    hasPlace = true;
                    emit(sink);
                } else {
                    hasPlace |= place.startsWith(path + ".") && place.lastIndexOf('.') == path.length();
                    open.push(path);
                }
            }
            return true;
        } catch (IOException | RuntimeException e) {
            throw XmlFormat.classified(e);
        }
    }

    private boolean end() throws UnreadableFileException {
        if (!hasPlace) {
            throw new UnreadableFileException(
                    "no-table", Message.of("xml.no-place").with("place", place));
        }
        return false;
    }

    private void emit(RecordSink sink) throws IOException {
        int line = xml.line();
        values.clear();
        text.setLength(0);
        characters = 0;
        count = 0;
        element("");
        record.begin();
        record.startObject();
        values.forEach((name, texts) -> {
            record.name(name);
            if (texts.size() == 1) {
                record.text(texts.get(0));
            } else {
                record.startArray();
                texts.forEach(record::text);
                record.endArray();
            }
        });
        record.endObject();
        if (isTooLong()) {
            record.tooLong(
                    Message.of("xml.long-record").with("max", MAX_VALUES).with("megabytes", RecordLimits.VALUE >> 20));
        }
        record.finish(line, sink);
    }

    private void element(String path) throws IOException {
        String own = path.isEmpty() ? xml.name() : path;
        Map<String, String> attributes = xml.attributes();
        if (!path.isEmpty() && isNamedField(xml.name(), attributes)) {
            attributes.remove("name");
        }
        attributes.forEach((name, value) -> add(below(path, name), value));
        boolean isLeaf = attributes.isEmpty() && !path.isEmpty();
        int start = text.length();
        boolean hasText = nextTag();
        while (xml.isStart()) {
            isLeaf = false;
            element(below(path, fieldName(xml.name(), xml.attributes())));
            hasText |= nextTag();
        }
        // A text includes the words that are marked up within it.
        if ((isLeaf || hasText) && !isTooLong()) {
            add(own, text.substring(start).strip());
        }
    }

    /** Returns whether there was more than white space before the tag. */
    private boolean nextTag() throws IOException {
        int at = text.length();
        xml.next(text, RecordLimits.VALUE);
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at < text.length();
    }

    private void add(String name, String value) {
        characters += (long) name.length() + value.length();
        count++;
        if (!isTooLong()) {
            values.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
        }
    }

    private boolean isTooLong() {
        return count > MAX_VALUES || Math.max(characters, text.length()) > RecordLimits.VALUE;
    }

    @Override
    public void close() throws IOException {
        xml.close();
    }
}
