package io.landfall.format.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.BuiltRecords;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads rows from an object that has an array for each column, such as {@code {"time": [1, 2], "speed": [0.5, 0.7]}}. All
 * arrays are read side by side, each by a parser of its own, over the document in memory.
 */
public final class JsonColumnsReader implements BuiltRecords {
    /** Ends the place of such an object in a contract. */
    private static final String ALL = "*";

    private static final String RULE = "json";
    private static final int MOST_COLUMNS = 5_000;
    private static final int LONGEST_NAME = 100;

    private final JsonFactory factory = JsonRecordDecoder.factory();
    private final RecordBuilder record;
    private final JsonToken opening;
    private final List<Values> columns = new ArrayList<>();
    private long number;
    private long rows;

    /** An array, and the parser that stands in it. */
    private record Values(String name, long length, JsonParser parser) {}

    /**
     * Reads the document.
     *
     * @param in UTF-8 without a byte order mark; closed here
     * @throws UnreadableFileException if there is no such object, or its arrays have different lengths
     */
    public JsonColumnsReader(InputStream in, DatasetContract contract, Syntax syntax) throws IOException {
        this.opening = syntax.kind() == Syntax.Kind.KEYED_COLUMNS ? JsonToken.START_OBJECT : JsonToken.START_ARRAY;
        this.record = new RecordBuilder(contract, true);
        byte[] document;
        try (in) {
            document = in.readNBytes(RecordLimits.RECORD + 1);
        }
        if (document.length > RecordLimits.RECORD) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG,
                    Message.of("json.columns-long").with("megabytes", RecordLimits.RECORD >> 20));
        }
        List<String> path = List.of(contract.place().orElse(ALL).split("\\."));
        try {
            find(document, path.subList(0, path.size() - 1));
        } catch (StreamConstraintsException e) {
            throw new UnreadableFileException(RecordLimits.TOO_LONG, withPlace(e));
        } catch (JacksonException e) {
            if (e instanceof JsonEOFException
                    || (e.getLocation() != null && e.getLocation().getByteOffset() >= document.length)) {
                throw new UnreadableFileException("truncated", Message.of("json.cut"));
            }
            throw new UnreadableFileException(RULE, withPlace(e));
        }
    }

    /** Whether a place in a contract is that of an object with an array for each column. */
    public static boolean isPlace(String place) {
        return place.endsWith(ALL);
    }

    private static Message withPlace(JacksonException problem) {
        return Message.of("common.about")
                .with("subject", JsonErrorMessage.place(problem))
                .with("message", JsonErrorMessage.text(problem));
    }

    /** Finds the object and its arrays, and reads the document to its end. */
    private void find(byte[] document, List<String> path) throws IOException {
        try (JsonParser parser = factory.createParser(document)) {
            JsonToken here = parser.nextToken();
            for (String step : path) {
                here = here == JsonToken.START_OBJECT ? JsonPlaces.enter(parser, step) : JsonToken.NOT_AVAILABLE;
            }
            if (here != JsonToken.START_OBJECT) {
                throw new UnreadableFileException(
                        RULE, Message.of("json.lacks-columns").with("path", path));
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                if (parser.nextToken() == opening) {
                    add(document, parser, name);
                } else {
                    parser.skipChildren();
                }
            }
            while (parser.nextToken() != null) {
                parser.skipChildren();
            }
        }
        if (columns.isEmpty()) {
            throw new UnreadableFileException(RULE, Message.of("json.no-columns"));
        }
        rows = columns.get(0).length();
    }

    private void add(byte[] document, JsonParser parser, String name) throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset();
        long length = 0;
        while (!parser.nextValue().isStructEnd()) {
            parser.skipChildren();
            length++;
        }
        if (columns.size() == MOST_COLUMNS) {
            throw new UnreadableFileException(
                    "too-many-columns", Message.of("json.many-columns").with("max", MOST_COLUMNS));
        }
        if (!columns.isEmpty() && columns.get(0).length() != length) {
            throw new UnreadableFileException(
                    RULE,
                    Message.of("json.lengths-differ")
                            .with(
                                    "first",
                                    described(
                                            columns.get(0).name(),
                                            columns.get(0).length()))
                            .with("other", described(name, length)));
        }
        JsonParser values = factory.createParser(
                document, start, (int) parser.currentLocation().getByteOffset() - start);
        values.nextToken();
        columns.add(new Values(name, length, values));
    }

    private static Message described(String name, long length) {
        return Message.of("json.length")
                .with("name", UntrustedText.line(name, LONGEST_NAME))
                .with("values", length);
    }

    @Override
    public RecordBuilder record() {
        return record;
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        while (number < rows && !sink.isFull()) {
            number++;
            record.begin();
            record.startObject();
            for (Values column : columns) {
                record.name(column.name());
                column.parser().nextValue();
                JsonRecordDecoder.object(column.parser(), record);
            }
            record.endObject();
            record.finish(number, sink);
        }
        return number < rows;
    }

    @Override
    public void close() throws IOException {
        for (Values column : columns) {
            column.parser().close();
        }
    }
}
