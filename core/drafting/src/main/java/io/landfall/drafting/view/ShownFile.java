package io.landfall.drafting.view;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.text.TextCharset;
import io.landfall.rows.inspection.ZipContent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A file, or the first and last lines of a large text as a file of their own. */
record ShownFile(Original original, Optional<OmittedLines> omitted) {
    private static final int MAX_BYTES = 4 << 20;
    private static final int HEAD = 1 << 20;
    private static final int TAIL = 256 << 10;

    /** The lines of a longer text are not counted, so its end is not shown. */
    private static final long MAX_COUNTED = 512L << 20;

    static ShownFile of(Original original) throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            for (Container.Entry entry : ZipContent.likelyTables(container.entries())) {
                if (Formats.of(container, entry.number()) != FileFormat.CSV) {
                    continue;
                }
                try (InputStream in = container.open(entry.number())) {
                    byte[] start = in.readNBytes(MAX_BYTES);
                    if (start.length == MAX_BYTES) {
                        Charset charset = TextCharset.hasMarkOfUtf16(start, start.length)
                                ? StandardCharsets.UTF_16
                                : StandardCharsets.ISO_8859_1;
                        return ends(
                                new InputStreamReader(
                                        new SequenceInputStream(new ByteArrayInputStream(start), in), charset),
                                charset,
                                original.length() > MAX_COUNTED ? HEAD : MAX_COUNTED);
                    }
                }
            }
        }
        return new ShownFile(original, Optional.empty());
    }

    private static ShownFile ends(Reader text, Charset charset, long limit) throws IOException {
        StringBuilder head = new StringBuilder();
        StringBuilder tail = new StringBuilder();
        Breaks all = new Breaks();
        char[] block = new char[TAIL];
        long read = 0;
        for (int length = text.read(block); length >= 0 && read <= limit; length = text.read(block)) {
            String part = new String(block, 0, length);
            read += length;
            all.add(part);
            head.append(part, 0, Math.min(length, HEAD - head.length()));
            tail.append(part);
            if (tail.length() > 2 * TAIL) {
                tail.delete(0, tail.length() - TAIL);
            }
        }
        int end = farthestBreak(head, 0, HEAD, 1);
        // The last lines bring their own break. Zeros are the other halves of UTF-16.
        for (int at = end - 1; at > 0 && "\r\n\0".indexOf(head.charAt(at)) >= 0; at--) {
            end = head.charAt(at) == 0 ? end : at;
        }
        String first = head.substring(0, end);
        String joined = read > limit ? first : first + tail.substring(farthestBreak(tail, tail.length() - 1, TAIL, -1));
        return new ShownFile(
                new BytesOriginal(joined.getBytes(charset)),
                Optional.of(new OmittedLines(
                        new Breaks().add(first) + 1, read > limit ? 0 : all.count - new Breaks().add(joined))));
    }

    /** Counts line breaks of all kinds. */
    private static final class Breaks {
        private long count;
        private char previous;

        long add(String text) {
            for (int at = 0; at < text.length(); at++) {
                char sign = text.charAt(at);
                count += sign == '\r' || (sign == '\n' && previous != '\r') ? 1 : 0;
                previous = sign == 0 ? previous : sign;
            }
            return count;
        }
    }

    /** The place of a line break outside of quotes. A stray quote leaves none in the far half; then any will do. */
    private static int farthestBreak(CharSequence text, int start, int count, int step) {
        int any = text.length();
        int unquoted = start;
        boolean isQuoted = false;
        for (int i = 0; i < count; i++) {
            int at = start + i * step;
            isQuoted ^= text.charAt(at) == '"';
            if (text.charAt(at) == '\n' || text.charAt(at) == '\r') {
                any = at;
                unquoted = isQuoted ? unquoted : at;
            }
        }
        return Math.abs(unquoted - start) > count / 2 ? unquoted : any;
    }
}
