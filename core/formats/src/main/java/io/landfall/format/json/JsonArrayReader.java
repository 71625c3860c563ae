package io.landfall.format.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.record.BuiltRecords;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Reads the objects of one JSON array, one at a time. The array is the file, or lies where the contract says. A record's line is its number in the array, because many arrays
 * are written on one line. A syntax error fails the file, because the parser can't resume after it.
 */
public final class JsonArrayReader implements BuiltRecords {
    private static final String RULE = "json";

    private final RawRecordStream window;
    private final JsonParser parser;
    private final RecordBuilder record;
    private final List<String> path;
    private final Syntax syntax;
    private final JsonToken opening;
    private boolean namesPassed;
    private long number;
    private boolean begun;
    private boolean ended;

    /**
     * Starts reading.
     *
     * @param in UTF-8 without a byte order mark; closed with this reader
     */
    public JsonArrayReader(InputStream in, DatasetContract contract, Syntax syntax) throws IOException {
        this.syntax = syntax;
        this.opening = syntax.kind() == Syntax.Kind.KEYED ? JsonToken.START_OBJECT : JsonToken.START_ARRAY;
        this.window = new RawRecordStream(in);
        this.parser = JsonRecordDecoder.factory().createParser((InputStream) window);
        this.record = new RecordBuilder(contract, false);
        this.path = contract.place().map(place -> List.of(place.split("\\."))).orElse(List.of());
    }

    @Override
    public RecordBuilder record() {
        return record;
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        try {
            begin();
            while (!ended && !sink.isFull()) {
                element(sink);
            }
            return !ended;
        } catch (StreamConstraintsException e) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG,
                    Message.of("common.about")
                            .with("subject", placeInElement(e))
                            .with("message", JsonErrorMessage.text(e)));
        } catch (JsonEOFException e) {
            throw truncated();
        } catch (JacksonException e) {
            throw new UnreadableFileException(
                    RULE,
                    Message.of("json.array-syntax")
                            .with("place", number > 0 ? placeInElement(e) : JsonErrorMessage.place(e))
                            .with("error", JsonErrorMessage.text(e)));
        }
    }

    private Message placeInElement(JacksonException problem) {
        return Message.of("json.in-element")
                .with("place", JsonErrorMessage.place(problem))
                .with("element", number);
    }

    private UnreadableFileException truncated() {
        return new UnreadableFileException(
                "truncated",
                number > 0 ? Message.of("json.array-cut").with("element", number) : Message.of("json.array-cut-empty"));
    }

    private void begin() throws IOException {
        if (begun) {
            return;
        }
        begun = true;
        JsonToken first = parser.nextToken();
        if (first == null) {
            throw truncated();
        }
        if (!path.isEmpty()) {
            descend(first);
            return;
        }
        if (first != opening) {
            throw new UnreadableFileException(
                    RULE,
                    first == JsonToken.START_OBJECT
                            ? Message.of("json.object-for-array")
                            : Message.of("json.no-array").with("found", JsonRecordDecoder.called(first)));
        }
    }

    /** Goes to the array inside the document. */
    private void descend(JsonToken first) throws IOException {
        JsonToken here = first;
        for (String step : path) {
            boolean found = false;
            while (here == JsonToken.START_OBJECT && !found && parser.nextToken() == JsonToken.FIELD_NAME) {
                found = parser.currentName().equals(step);
                if (parser.nextToken() != null && !found) {
                    skip();
                }
            }
            for (long index = 0;
                    here == JsonToken.START_ARRAY && !found && parser.nextToken() != JsonToken.END_ARRAY;
                    index++) {
                found = step.equals(String.valueOf(index));
                if (!found) {
                    skip();
                }
            }
            here = found ? parser.currentToken() : null;
        }
        if (here != opening) {
            throw new UnreadableFileException(
                    RULE, Message.of("json.file-lacks-rows").with("path", path));
        }
    }

    /** Passes over a value, and keeps nothing of it. */
    private void skip() throws IOException {
        int depth = 0;
        do {
            JsonToken token = parser.currentToken();
            if (token == null) {
                throw truncated();
            }
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            window.forgetBefore(parser.currentTokenLocation().getByteOffset());
            if (depth > 0) {
                parser.nextToken();
            }
        } while (depth > 0);
    }

    private void element(RecordSink sink) throws IOException {
        JsonToken token = parser.nextToken();
        if (token == null) {
            throw truncated();
        }
        if (token.isStructEnd()) {
            for (int left = path.size(); left > 0; left--) {
                finishWrapper();
            }
            if (parser.nextToken() != null) {
                throw new UnreadableFileException(
                        RULE,
                        Message.of("json.after-array")
                                .with("line", parser.currentTokenLocation().getLineNr())
                                .with("column", parser.currentTokenLocation().getColumnNr()));
            }
            ended = true;
            return;
        }
        if (syntax.kind() == Syntax.Kind.HEADED_ARRAYS && !namesPassed) {
            namesPassed = true;
            skip();
            return;
        }
        number++;
        long start = parser.currentTokenLocation().getByteOffset();
        window.forgetBefore(start);
        if (token == JsonToken.FIELD_NAME
                || (token == JsonToken.START_ARRAY && !syntax.names().isEmpty())) {
            unnamedValues(token, start, sink);
            return;
        }
        if (token == JsonToken.START_OBJECT) {
            record.begin();
            JsonRecordDecoder.object(parser, record);
            int from = window.index(start);
            record.finish(number, sink, window.array(), from, window.index(end()) - from);
            return;
        }
        parser.skipChildren();
        parser.finishToken();
        int from = window.index(start);
        sink.malformed(
                number,
                RULE,
                Message.of("json.element-no-object").with("found", JsonRecordDecoder.called(token)),
                window.array(),
                from,
                window.index(end()) - from);
    }

    /** Reads a key with its object, or an array. The syntax has the names that they lack. */
    private void unnamedValues(JsonToken first, long start, RecordSink sink) throws IOException {
        List<String> names = syntax.names();
        record.begin();
        record.startObject();
        int values = 0;
        if (first == JsonToken.FIELD_NAME) {
            record.name(names.get(values++));
            record.text(parser.currentName());
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                record.name(parser.currentName());
                parser.nextToken();
                JsonRecordDecoder.object(parser, record);
            }
        } else {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                record.name(names.get(Math.min(values++, names.size() - 1)));
                JsonRecordDecoder.object(parser, record);
            }
        }
        record.endObject();
        int from = window.index(start);
        int length = window.index(end()) - from;
        if (values == names.size()) {
            record.finish(number, sink, window.array(), from, length);
        } else {
            sink.malformed(
                    number,
                    "columns",
                    Message.of("row.columns").with("fields", values).with("expected", names.size()),
                    window.array(),
                    from,
                    length);
        }
    }

    /** Reads what follows the array in an object around it. */
    private void finishWrapper() throws IOException {
        while (parser.nextToken() != null && !parser.currentToken().isStructEnd()) {
            skip();
        }
        if (parser.currentToken() == null) {
            throw truncated();
        }
    }

    private long end() {
        return parser.currentLocation().getByteOffset();
    }

    @Override
    public void close() throws IOException {
        parser.close();
        window.close();
    }
}
