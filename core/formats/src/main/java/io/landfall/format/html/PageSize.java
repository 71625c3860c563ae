package io.landfall.format.html;

import io.landfall.contract.message.Message;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.source.UnreadableFileException;
import java.util.HashSet;
import java.util.Set;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.LeafNode;
import org.jsoup.nodes.Node;

/** Limits the tree that the parser holds. Rows that contain tables stay in it, and repairs of a page copy its elements. */
final class PageSize {
    private static final long NODE_BYTES = 100;
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_NAMES = 2_000;

    /** From 512 levels on the parser closes elements by itself, and becomes slow. */
    private static final int MAX_DEPTH = 400;

    private final Set<String> names = new HashSet<>();
    private long nameBytes;
    private long made;
    private long measuredAt;

    /** Counts a complete element, and measures the page whenever it may have grown by a quarter of the limit. */
    void check(Element complete, Element page, long characters) throws UnreadableFileException {
        int depth = 0;
        for (Element outer = complete.parent(); outer != null; outer = outer.parent()) {
            depth++;
        }
        if (depth > MAX_DEPTH) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.levels").with("max", MAX_DEPTH));
        }
        made += bytes(complete);
        nameBytes += names.add(complete.tagName()) ? complete.tagName().length() : 0;
        long now = made + 4 * characters;
        if (now - measuredAt > MAX_BYTES / 4) {
            measuredAt = now;
            if (names.size() > MAX_NAMES
                    || nameBytes + page.nodeStream().mapToLong(PageSize::bytes).sum() > MAX_BYTES) {
                throw BookBuilder.tooLarge(Message.of("sheet.limit.elements")
                        .with("max", MAX_BYTES >> 20)
                        .with("names", MAX_NAMES));
            }
        }
    }

    private static long bytes(Node node) {
        long bytes = NODE_BYTES + (node instanceof LeafNode ? node.nodeValue() : node.nodeName()).length();
        if (node.attributesSize() > 0) {
            for (Attribute attribute : node.attributes()) {
                bytes += NODE_BYTES
                        + attribute.getKey().length()
                        + attribute.getValue().length();
            }
        }
        return bytes;
    }
}
