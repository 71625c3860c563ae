package io.landfall.format.xml;

import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Passes UTF-8 XML through to a parser, and rejects tags, comments and sections of more than 1 MB, which the parser
 * would keep in memory. It also rejects document types, which no genuine workbook has.
 */
final class XmlSizeGuard extends InputStream {
    private static final int LONGEST = 1 << 20;

    private final InputStream in;
    private State state = State.TEXT;
    private int length;
    private int sinceEvent;
    private int quote;
    private int last;
    private int beforeLast;

    XmlSizeGuard(InputStream in) {
        this.in = in;
    }

    private enum State {
        TEXT,
        OPENED,
        TAG,
        QUOTED,
        BANG,
        COMMENT,
        SECTION,
        INSTRUCTION
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int count) throws IOException {
        int read = in.read(target, offset, count);
        sinceEvent += Math.max(0, read);
        if (sinceEvent > 2 * LONGEST) {
            throw tooLong();
        }
        for (int i = offset; i < offset + read; i++) {
            byte each = target[i];
            if (state != State.TEXT || each == '<') {
                see(each);
            }
        }
        return read;
    }

    /** Says that the parser has returned what it held. It also holds some text whole, such as a character reference. */
    void released() {
        sinceEvent = 0;
    }

    private static UnreadableFileException tooLong() {
        return new UnreadableFileException(
                RecordLimits.TOO_LONG, Message.of("xlsx.long-tag").with("bytes", LONGEST));
    }

    private void see(int each) throws UnreadableFileException {
        length++;
        if (length > LONGEST && state != State.TEXT) {
            throw tooLong();
        }
        switch (state) {
            case TEXT -> go(State.OPENED);
            case OPENED -> go(each == '!' ? State.BANG : each == '?' ? State.INSTRUCTION : State.TAG);
            case TAG -> tag(each);
            case QUOTED -> state = each == quote ? State.TAG : state;
            case BANG -> bang(each);
            case COMMENT -> end(each, '-');
            case SECTION -> end(each, ']');
            case INSTRUCTION -> state = each == '>' && last == '?' ? State.TEXT : state;
        }
        beforeLast = last;
        last = each;
    }

    private void go(State next) {
        if (state == State.TEXT) {
            length = 1;
        }
        state = next;
    }

    private void tag(int each) {
        if (each == '"' || each == '\'') {
            quote = each;
            state = State.QUOTED;
        } else if (each == '>') {
            state = State.TEXT;
        }
    }

    private void bang(int each) throws UnreadableFileException {
        if (each == '-') {
            state = State.COMMENT;
        } else if (each == '[') {
            state = State.SECTION;
        } else {
            throw new UnreadableFileException("corrupt", Message.of("xlsx.doctype"));
        }
    }

    private void end(int each, int sign) {
        if (each == '>' && last == sign && beforeLast == sign) {
            state = State.TEXT;
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
