package io.landfall.format.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.BoundedBytes;
import io.landfall.format.record.BuiltRecords;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordSink;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one JSON object per line. Lines end with LF or CRLF; blank lines are skipped. A line with anything else goes to
 * quarantine, and reading continues with the next line.
 */
public final class JsonLinesReader implements BuiltRecords {
    private static final int BLOCK = 64 << 10;
    private static final String RULE = "json";
    /** Finding a shape costs as much as parsing a line, so lines of many shapes must not do it each. */
    private static final int PARSED_BETWEEN_SHAPES = 32;

    private final InputStream in;
    private final byte lineEnd;
    private final RecordBuilder record;
    private final List<String> path;
    private final JsonFactory factory = JsonRecordDecoder.factory();
    private final BoundedBytes line = new BoundedBytes(RecordLimits.RECORD);
    private final byte[] block = new byte[BLOCK];
    private final boolean keepsNumbers;
    private @Nullable JsonLineShape shape;
    private long parsed;
    private int position;
    private int limit;
    private long lineNumber;
    private boolean ended;
    private @Nullable JsonParser rows;

    /** The stream is UTF-8 without a byte order mark, and is closed with this reader. */
    public JsonLinesReader(InputStream in, DatasetContract contract, char lineEnd) {
        this.lineEnd = (byte) lineEnd;
        this.in = in;
        this.keepsNumbers = contract.csv().decimalSeparator() == '.';
        this.record = new RecordBuilder(contract, false);
        this.path = contract.place().map(place -> List.of(place.split("\\."))).orElse(List.of());
    }

    @Override
    public RecordBuilder record() {
        return record;
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        while (!sink.isFull()) {
            if (rows != null) {
                nextRow(rows, sink);
                continue;
            }
            if (ended) {
                return false;
            }
            readLine();
            if (!isBlank()) {
                parse(sink);
            }
        }
        return true;
    }

    private void readLine() throws IOException {
        line.clear();
        lineNumber++;
        while (true) {
            if (position == limit) {
                position = 0;
                limit = Math.max(0, in.read(block, 0, BLOCK));
                if (limit == 0) {
                    ended = true;
                    return;
                }
            }
            int end = EightBytes.indexOf(lineEnd, block, position, limit);
            line.add(block, position, end - position);
            position = end;
            if (end < limit) {
                position++;
                return;
            }
        }
    }

    private boolean isBlank() {
        for (int i = 0; i < line.length(); i++) {
            byte each = line.array()[i];
            if (each != ' ' && each != '\t' && each != '\r') {
                return false;
            }
        }
        return true;
    }

    private void parse(RecordSink sink) throws IOException {
        int length = line.length();
        if (length > 0 && line.array()[length - 1] == '\r') {
            length--;
        }
        if (line.isOverflown()) {
            malformed(sink, RecordLimits.TOO_LONG, RecordLimits.recordTooLong());
            return;
        }
        Optional<UndecodedMessage> undecoded = UndecodedMessage.in(line.array(), 0, length);
        if (undecoded.isPresent()) {
            malformed(
                    sink,
                    RULE,
                    Message.of("avro.undecoded")
                            .with("cause", UntrustedText.line(undecoded.get().cause(), 200)));
        } else if (!path.isEmpty()) {
            openRows(length, sink);
        } else if (shape == null || !shape.read(line.array(), length, lineNumber, sink)) {
            parseObject(length, sink);
        }
    }

    private void parseObject(int length, RecordSink sink) throws IOException {
        record.begin();
        try (JsonParser parser = factory.createParser(line.array(), 0, length)) {
            JsonToken first = parser.nextToken();
            if (first != JsonToken.START_OBJECT) {
                malformed(
                        sink,
                        RULE,
                        Message.of("json.line-no-object")
                                .with(
                                        "found",
                                        first == null
                                                ? Message.of("json.found.nothing")
                                                : JsonRecordDecoder.called(first)));
                return;
            }
            JsonRecordDecoder.object(parser, record);
            if (parser.nextToken() != null) {
                malformed(
                        sink,
                        RULE,
                        Message.of("json.after-object")
                                .with("column", parser.currentTokenLocation().getColumnNr()));
                return;
            }
        } catch (StreamConstraintsException e) {
            malformed(sink, RecordLimits.TOO_LONG, JsonErrorMessage.tooLong(e));
            return;
        } catch (IOException e) {
            malformed(sink, RULE, reason(e));
            return;
        }
        record.finish(lineNumber, sink, line.array(), 0, length);
        if (keepsNumbers && parsed++ % PARSED_BETWEEN_SHAPES == 0) {
            try (JsonParser parser = factory.createParser(line.array(), 0, length)) {
                JsonLineShape.of(parser, line.array(), length, record.paths()).ifPresent(found -> shape = found);
            }
        }
    }

    /** Goes to the array in the line that has its rows. */
    private void openRows(int length, RecordSink sink) {
        try {
            JsonParser parser = factory.createParser(line.array(), 0, length);
            JsonToken here = parser.nextToken();
            for (String step : path) {
                here = here == JsonToken.START_OBJECT ? JsonPlaces.enter(parser, step) : JsonToken.NOT_AVAILABLE;
            }
            if (here == JsonToken.START_ARRAY) {
                rows = parser;
            } else {
                parser.close();
                malformed(sink, RULE, Message.of("json.line-lacks-rows").with("path", path));
            }
        } catch (IOException e) {
            malformed(sink, RULE, reason(e));
        }
    }

    /** Reads a row of the array, or what follows it. */
    private void nextRow(JsonParser parser, RecordSink sink) {
        try {
            JsonToken token = parser.nextToken();
            if (token == JsonToken.END_ARRAY) {
                while (parser.nextToken() != null) {
                    parser.skipChildren();
                }
                rows = null;
                return;
            }
            int start = (int) parser.currentTokenLocation().getByteOffset();
            record.begin();
            if (token == JsonToken.START_OBJECT) {
                JsonRecordDecoder.object(parser, record);
            } else {
                parser.skipChildren();
                parser.finishToken();
            }
            int length = (int) parser.currentLocation().getByteOffset() - start;
            if (token == JsonToken.START_OBJECT) {
                record.finish(lineNumber, sink, line.array(), start, length);
            } else {
                Message what = Message.of("json.row-no-object").with("found", JsonRecordDecoder.called(token));
                sink.malformed(lineNumber, RULE, what, line.array(), start, length);
            }
        } catch (IOException e) {
            rows = null;
            malformed(sink, RULE, reason(e));
        }
    }

    private static Message reason(IOException problem) {
        return problem instanceof JacksonException e
                ? Message.of("json.line-syntax")
                        .with("column", JsonErrorMessage.column(e))
                        .with("error", JsonErrorMessage.text(e))
                : Message.of("json.line-unreadable")
                        .with("error", UntrustedText.line(String.valueOf(problem.getMessage()), 200));
    }

    private void malformed(RecordSink sink, String rule, Message reason) {
        int kept = rule.equals(RecordLimits.TOO_LONG) ? RecordLimits.EXCERPT : Integer.MAX_VALUE;
        sink.malformed(lineNumber, rule, reason, line.array(), 0, Math.min(kept, line.length()));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
