package io.landfall.engine.view;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.engine.inspection.ZipContent;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;

/** A file, or the first and last lines of a large text as a file of their own. */
record ShownFile(Original original, boolean isPartial) {
    private static final int MAX_BYTES = 4 << 20;
    private static final int HEAD_BYTES = 1 << 20;
    private static final int TAIL_BYTES = 256 << 10;

    /** The end of a longer compressed text is not searched. */
    private static final long MAX_UNPACKED = 512L << 20;

    static ShownFile of(Original original) throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            for (Container.Entry entry : ZipContent.likelyTables(container.entries())) {
                if (Formats.of(container, entry.number()) != FileFormat.CSV) {
                    continue;
                }
                try (InputStream in = container.open(entry.number())) {
                    byte[] head = in.readNBytes(MAX_BYTES);
                    if (head.length == MAX_BYTES) {
                        return joined(head, container.kind() == Container.Kind.PLAIN ? tail(original) : tail(in, head));
                    }
                }
            }
        }
        return new ShownFile(original, false);
    }

    private static byte[] tail(Original original) throws IOException {
        try (SeekableByteChannel channel = original.open()) {
            return Channels.newInputStream(channel.position(original.length() - TAIL_BYTES))
                    .readNBytes(TAIL_BYTES);
        }
    }

    private static byte[] tail(InputStream rest, byte[] head) throws IOException {
        byte[] tail = Arrays.copyOfRange(head, head.length - TAIL_BYTES, head.length);
        byte[] block = new byte[TAIL_BYTES];
        for (long read = 0; read < MAX_UNPACKED; read += TAIL_BYTES) {
            int length = rest.readNBytes(block, 0, TAIL_BYTES);
            System.arraycopy(tail, length, tail, 0, TAIL_BYTES - length);
            System.arraycopy(block, 0, tail, TAIL_BYTES - length, length);
            if (length < TAIL_BYTES) {
                return tail;
            }
        }
        return new byte[0];
    }

    private static ShownFile joined(byte[] head, byte[] tail) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        text.write(head, 0, farthestBreak(head, 0, HEAD_BYTES, 1));
        int from = farthestBreak(tail, tail.length - 1, tail.length, -1);
        text.write(tail, from, tail.length - from);
        return new ShownFile(new BytesOriginal(text.toByteArray()), true);
    }

    /** The place of a line break outside of quotes. A stray quote leaves none in the far half; then any will do. */
    private static int farthestBreak(byte[] text, int start, int count, int step) {
        int any = step > 0 ? count : 0;
        int unquoted = start;
        boolean isQuoted = false;
        for (int i = 0; i < count; i++) {
            int at = start + i * step;
            isQuoted ^= text[at] == '"';
            if (text[at] == '\n' || text[at] == '\r') {
                any = at;
                unquoted = isQuoted ? unquoted : at;
            }
        }
        return Math.abs(unquoted - start) > count / 2 ? unquoted : any;
    }
}
