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
    private static final long CELL = tag("<td");

    private long held;
    private long last;
    private boolean inTable;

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
            inTable = (last & 0xFFFFFF) == CELL || (inTable && last != TABLE_END && last != PAGE_END);
        }
        held += count;
        if (held > (long) MAX_MEGABYTES << 20) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.page").with("max", MAX_MEGABYTES));
        }
        return count;
    }

    /** Says that the parser has dropped a row. */
    void released() {
        held = 0;
    }

    void checkEnd() throws EOFException {
        if (inTable) {
            throw new EOFException();
        }
    }
}
