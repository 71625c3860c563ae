package io.landfall.format.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.landfall.format.record.FieldPaths;
import io.landfall.format.record.FieldPaths.Node;
import io.landfall.format.record.RecordSink;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The bytes between the values of a valid line of JSON: names, brackets and blanks. A program writes most lines with the same
 * shape, and those need no parser. A shape never rejects a line; one that differs is left to the parser.
 */
final class JsonLineShape {
    /** Far below every limit of a record, so that none has to be checked. */
    private static final int LONGEST_LINE = 1 << 16;

    private static final int NO_FIELD = -1;

    /** What precedes each value, and what follows the last one. */
    private final byte[][] gaps;

    private final int[] fields;
    private final int[] starts;
    private final int[] ends;
    private byte[] unescaped = new byte[0];

    private JsonLineShape(List<byte[]> gaps, List<Integer> fields) {
        this.gaps = gaps.toArray(byte[][]::new);
        this.fields = fields.stream().mapToInt(Integer::intValue).toArray();
        this.starts = new int[fields.size()];
        this.ends = new int[fields.size()];
    }

    /**
     * The shape of a valid line; empty unless each of its columns is a single {@link PlainJsonValue}.
     *
     * @param parser at the start of the line
     */
    static Optional<JsonLineShape> of(JsonParser parser, byte[] line, int length, FieldPaths paths) throws IOException {
        if (length > LONGEST_LINE) {
            return Optional.empty();
        }
        List<byte[]> gaps = new ArrayList<>();
        List<Integer> fields = new ArrayList<>();
        int end = 0;
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            JsonStreamContext context = parser.getParsingContext();
            if (token.isStructStart() && field(context.getParent(), paths) != NO_FIELD) {
                return Optional.empty();
            }
            if (token.isScalarValue()) {
                int start = (int) parser.currentTokenLocation().getByteOffset();
                gaps.add(Arrays.copyOfRange(line, end, start));
                end = PlainJsonValue.end(line, start, length);
                int field = field(context, paths);
                if (end == PlainJsonValue.NONE || (field != NO_FIELD && fields.contains(field))) {
                    return Optional.empty();
                }
                fields.add(field);
            }
        }
        gaps.add(Arrays.copyOfRange(line, end, length));
        return Optional.of(new JsonLineShape(gaps, fields));
    }

    private static int field(JsonStreamContext context, FieldPaths paths) {
        return node(context, paths)
                .map(node -> context.getNestingDepth() == 1 ? node.plain() : node.nested())
                .orElse(NO_FIELD);
    }

    private static Optional<Node> node(JsonStreamContext context, FieldPaths paths) {
        if (context.inRoot()) {
            return Optional.of(paths.root());
        }
        return context.inObject()
                ? node(context.getParent(), paths).flatMap(parent -> parent.child(context.getCurrentName()))
                : Optional.empty();
    }

    /** Passes a line to the sink if it has this shape, and returns whether it has. */
    boolean read(byte[] line, int length, long lineNumber, RecordSink sink) {
        if (length > LONGEST_LINE || !findValues(line, length)) {
            return false;
        }
        sink.begin(lineNumber);
        for (int i = 0; i < fields.length; i++) {
            byte first = line[starts[i]];
            boolean isNull = first == 'n';
            if (fields[i] != NO_FIELD && !isNull) {
                int quote = first == '"' ? 1 : 0;
                value(fields[i], line, starts[i] + quote, ends[i] - quote, sink);
            }
        }
        sink.end(line, 0, length);
        return true;
    }

    private void value(int field, byte[] line, int from, int to, RecordSink sink) {
        if (line[to] != '"' || EightBytes.indexOf((byte) '\\', line, from, to) == to) {
            sink.value(field, line, from, to - from);
            return;
        }
        if (unescaped.length < to - from) {
            unescaped = new byte[2 * (to - from)];
        }
        sink.value(field, unescaped, 0, PlainJsonValue.unescape(line, from, to, unescaped));
    }

    private boolean findValues(byte[] line, int length) {
        int at = 0;
        for (int i = 0; i < fields.length; i++) {
            byte[] gap = gaps[i];
            starts[i] = at + gap.length;
            if (starts[i] >= length || !EightBytes.areEqual(line, at, gap, 0, gap.length)) {
                return false;
            }
            at = PlainJsonValue.end(line, starts[i], length);
            if (at == PlainJsonValue.NONE) {
                return false;
            }
            ends[i] = at;
        }
        byte[] last = gaps[fields.length];
        return length - at == last.length && EightBytes.areEqual(line, at, last, 0, last.length);
    }
}
