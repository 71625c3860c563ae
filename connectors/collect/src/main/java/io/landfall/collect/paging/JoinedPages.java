package io.landfall.collect.paging;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.landfall.collect.handover.ObstacleException;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The pages of one answer as one document: the first page, with the rows of the others behind its own. Rows keep their bytes.
 * As one input the pages count together or not at all, however rows move between them from one request to the next.
 */
final class JoinedPages {
    private static final int MAX_BYTES = 48 << 20;

    private final DatasetContract contract;
    private final List<byte[]> rows = new ArrayList<>();
    private byte[] head = new byte[0];
    private byte[] tail = new byte[0];
    private long bytes;

    JoinedPages(DatasetContract contract) {
        this.contract = contract;
    }

    private record Span(int start, int end) {}

    /** Adds a page, and returns whether it has rows. */
    boolean add(byte[] page) throws IOException {
        boolean json = contract.format() == FileFormat.JSON_ARRAY;
        Span span = json ? array(page) : lines(page);
        if (rows.isEmpty()) {
            head = Arrays.copyOf(page, span.start());
            tail = Arrays.copyOfRange(page, span.end(), page.length);
        }
        if (span.start() == span.end()) {
            return false;
        }
        bytes += span.end() - span.start();
        if (bytes > MAX_BYTES) {
            throw new ObstacleException(Message.of("collect.long-answer").with("megabytes", MAX_BYTES >> 20));
        }
        if (!rows.isEmpty()) {
            byte[] last = rows.get(rows.size() - 1);
            if (json || last[last.length - 1] != '\n') {
                rows.add(new byte[] {(byte) (json ? ',' : '\n')});
            }
        }
        rows.add(Arrays.copyOfRange(page, span.start(), span.end()));
        return true;
    }

    private Span array(byte[] page) throws IOException {

        try (JsonParser parser = Json.mapper().createParser(page)) {
            parser.nextToken();
            boolean found = true;
            for (String field :
                    contract.place().map(path -> path.split("\\.", -1)).orElse(new String[0])) {
                found = found && enter(parser, field);
            }
            if (found && parser.currentToken() == JsonToken.VALUE_NULL) {
                return new Span(0, 0);
            }
            int start = (int) parser.currentTokenLocation().getByteOffset() + 1; // 0 in other charsets than UTF-8
            if (!found || !parser.isExpectedStartArrayToken() || start == 0) {
                throw new ObstacleException(Message.of("collect.page-without-rows"));
            }
            boolean any = false;
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                parser.skipChildren();
                any = true;
            }
            return new Span(start, any ? (int) parser.currentTokenLocation().getByteOffset() : start);
        }
    }

    /** Moves from the start of an object to the value of one of its fields. */
    private static boolean enter(JsonParser parser, String field) throws IOException {
        if (!parser.isExpectedStartObjectToken()) {
            return false;
        }
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (name.equals(field)) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }

    private Span lines(byte[] page) throws ObstacleException {
        if (contract.format() != FileFormat.CSV || !contract.csv().header().present()) {
            return new Span(0, page.length);
        }
        int start = Math.min(page.length, EightBytes.indexOf((byte) '\n', page, 0, page.length) + 1);
        if (!rows.isEmpty() && page.length > 0 && !line(head, head.length).equals(line(page, start))) {
            throw new ObstacleException(Message.of("collect.page-with-other-header"));
        }
        return new Span(start, page.length);
    }

    private static String line(byte[] text, int length) {
        return new String(text, 0, length, StandardCharsets.ISO_8859_1).stripTrailing();
    }

    byte[] content() {
        ByteBuffer all = ByteBuffer.allocate(
                head.length + rows.stream().mapToInt(part -> part.length).sum() + tail.length);
        all.put(head);
        rows.forEach(all::put);
        return all.put(tail).array();
    }
}
