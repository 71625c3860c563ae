package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.record.Grid;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.util.List;

/**
 * A text with what is needed to split it into cells.
 *
 * @param declared gives the comment character and the trailer, which are never guessed
 */
public record TextSource(Bytes bytes, String charset, Syntax syntax, CsvDialect declared) {
    /** DOS programs end a text with it. */
    public static final byte END_MARK = 0x1A;

    /** Opens the untouched bytes anew. */
    public interface Bytes {
        InputStream open() throws IOException;
    }

    public TextSource with(Syntax other) {
        return new TextSource(bytes, charset, other, declared);
    }

    /** Whether {@link #open} gives the untouched bytes, so that ranges can be read from the middle. */
    public boolean isUnchanged() {
        return !syntax.needsRewriting() && !TextCharset.isUtf16(charset);
    }

    /** Opens the text as CSV in {@link #dialect()}, without a DOS end mark. Lines keep their numbers, unless it is transposed. */
    public InputStream open() throws IOException {
        if (syntax.transposedFrom() > 0) {
            return TransposedText.open(this);
        }
        InputStream text = new WithoutEndMark(TextCharset.utf8(bytes.open(), charset));
        return syntax.needsRewriting()
                ? new RewrittenLines(
                        text,
                        Charset.forName(TextCharset.isUtf16(charset) ? "UTF-8" : charset),
                        syntax,
                        declared.comment())
                : text;
    }

    /** The dialect of what {@link #open} gives. */
    public CsvDialect dialect() {
        return dialect(declared, charset, syntax);
    }

    /** The dialect in which a text of this charset and syntax is parsed. */
    public static CsvDialect dialect(CsvDialect declared, String charset, Syntax syntax) {
        return syntax.needsRewriting()
                ? declared.in("UTF-8").withSigns(RewrittenLines.delimiter(syntax), '"', CsvDialect.NONE)
                : declared.in(TextCharset.isUtf16(charset) ? "UTF-8" : charset)
                        .withSigns(syntax.delimiter(), syntax.quote(), syntax.escape());
    }

    /** The records from a line on, which is counted from 1. */
    public Grid grid(long firstLine) {
        return new TextGrid(this::open, dialect(), firstLine - 1, firstLine);
    }

    public RecordScanner scanner(long firstLine, long rangeBytes) {
        return new RecordScanner(
                dialect()
                        .around(
                                new HeaderLayout(false, Math.toIntExact(firstLine - 1), false, List.of()),
                                declared.trailer()),
                rangeBytes);
    }

    private static final class WithoutEndMark extends PushbackInputStream {
        WithoutEndMark(InputStream text) {
            super(text);
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            return next == END_MARK && isAtEnd() ? -1 : next;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int read = super.read(target, offset, length);
            if (read > 0 && target[offset + read - 1] == END_MARK && isAtEnd()) {
                return read == 1 ? -1 : read - 1;
            }
            return read;
        }

        private boolean isAtEnd() throws IOException {
            int next = super.read();
            if (next >= 0) {
                unread(next);
            }
            return next < 0;
        }
    }
}
