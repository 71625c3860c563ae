package io.landfall.format.html;

import io.landfall.contract.message.Message;
import io.landfall.format.sheet.BookBuilder;
import java.io.EOFException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/**
 * Watches the text that the parser reads. It limits what the parser holds, and notices a page that ends inside a table, which a
 * browser would show as if it were whole.
 */
final class PageText extends FilterReader {

    /** Characters between the ends of two rows. */
    private static final int MAX_MEGABYTES = 2;

    private static final long TABLE_END = tag("</table");
    private static final long PAGE_END = tag("</body>");
    private static final long DOCUMENT_END = tag("</html>");
    private static final long TABLE = tag("<table");

    private long held;
    private long last;
    private long characters;
    private int openTables;

    PageText(Reader in) {
        super(in);
    }

    private static long tag(String text) {
        return text.chars().asLongStream().reduce(0, (word, sign) -> (word << Byte.SIZE) | sign);
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        int count = super.read(target, offset, length);
        for (int i = offset; i < offset + count; i++) {
            last = ((last << Byte.SIZE) | Math.min(target[i] | ' ', 0xFF)) & (-1L >>> Byte.SIZE);
            if ((last & 0xFFFF_FFFF_FFFFL) == TABLE) {
                openTables++;
            } else if (last == TABLE_END && openTables > 0) {
                openTables--;
            } else if (last == PAGE_END || last == DOCUMENT_END) {
                openTables = 0;
            }
        }
        held += count;
        characters += count;
        if (held > (long) MAX_MEGABYTES << 20) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.page").with("max", MAX_MEGABYTES));
        }
        return count;
    }

    long characters() {
        return characters;
    }

    /** Says that the parser has dropped a row. */
    void released() {
        held = 0;
    }

    void checkEnd() throws EOFException {
        if (openTables > 0) {
            throw new EOFException();
        }
    }
}
