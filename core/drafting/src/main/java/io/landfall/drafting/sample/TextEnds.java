package io.landfall.drafting.sample;

import io.landfall.format.container.Container;
import io.landfall.format.csv.TextGrid;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Row;
import io.landfall.format.text.TextCharset;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.List;

/** The first lines of a text, and the last ones if it is not compressed. The middle is not read. */
final class TextEnds {
    /** The header may stand below many lines of titles. */
    private static final int MIN_LINES = 120;

    private static final int MAX_LINES_BYTES = 1 << 20;
    private static final int BLOCK = 4 << 10;

    private final Container container;
    private final byte[] head;
    private final boolean isWhole;

    /** Reads about so many bytes. */
    TextEnds(Container container, int entry, int bytes) throws IOException {
        this.container = container;
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        try (InputStream in = container.open(entry)) {
            byte[] block = in.readNBytes(bytes);
            int lines = 0;
            while (block.length > 0) {
                read.write(block);
                lines += count(block, block.length, '\n');
                block = lines < MIN_LINES && read.size() < MAX_LINES_BYTES ? in.readNBytes(BLOCK) : new byte[0];
            }
            isWhole = in.read() < 0;
        }
        head = isWhole ? read.toByteArray() : wholeRecords(read.toByteArray());
    }

    private static int count(byte[] text, int length, char sign) {
        int count = 0;
        for (int i = 0; i < length; i++) {
            count += text[i] == sign ? 1 : 0;
        }
        return count;
    }

    /** Cuts behind the last line break outside of quotes. A stray quote leaves none in the second half; then any will do. */
    private static byte[] wholeRecords(byte[] text) {
        int any = text.length;
        int unquoted = 0;
        boolean isQuoted = false;
        for (int i = 0; i < text.length; i++) {
            isQuoted ^= text[i] == '"';
            if (text[i] == '\n' || text[i] == '\r') {
                any = i + 1;
                unquoted = isQuoted ? unquoted : any;
            }
        }
        int end = unquoted > text.length / 2 ? unquoted : any;
        return Arrays.copyOf(text, end + (TextCharset.hasMarkOfUtf16(text, text.length) ? end % 2 : 0));
    }

    boolean isWhole() {
        return isWhole;
    }

    TextSource.Bytes head() {
        return () -> new ByteArrayInputStream(head);
    }

    /** The records from a line on, with those of the last ones that have so many fields. */
    Excerpt records(TextSource text, long firstLine, int fields) throws IOException {
        Excerpt first = Excerpt.of(text.grid(firstLine), Long.MAX_VALUE, true);
        if (isWhole) {
            return first;
        }
        long rows = Math.max(first.rows(), first.rows() * container.length() / Math.max(1, head.length));
        if (container.kind() != Container.Kind.PLAIN || !text.isUnchanged()) {
            return new Excerpt(first.head(), List.of(), false, rows);
        }
        int bytes = (int) Math.min(head.length, Excerpt.TAIL_ROWS * (head.length / Math.max(1, first.rows())));
        byte[] end;
        try (SeekableByteChannel channel = container.seekable(0).open()) {
            end = Channels.newInputStream(channel.position(Math.max(head.length - 1, container.length() - bytes)))
                    .readNBytes(bytes);
        }
        List<Row> last = Excerpt.of(
                        new TextGrid(() -> new ByteArrayInputStream(end), text.dialect(), 1, 1), Long.MAX_VALUE, true)
                .head()
                .stream()
                .filter(row -> row.size() == fields && !row.misquoted())
                .toList();
        return new Excerpt(first.head(), last, false, rows);
    }
}
