package io.landfall.format.text;

import io.landfall.contract.message.Message;
import io.landfall.format.record.BoundedBytes;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The lines of a text that are not blank, with any line ends, and without a byte order mark or a DOS end mark. */
public final class TextLines implements Closeable {
    private static final int MAX_MEGABYTES = 1;

    private final InputStream in;
    private final Charset charset;
    private final byte[] block = new byte[1 << 13];
    private final BoundedBytes bytes = new BoundedBytes((MAX_MEGABYTES << 20) + block.length);
    private int at;
    private int filled;
    private boolean afterCr;
    private long number;

    /** Closes the stream when it is closed. UTF-16 is recognised whatever the charset says. */
    public TextLines(InputStream text, String charset) throws IOException {
        this.in = TextCharset.json(text);
        this.charset = in instanceof Utf8Stream ? StandardCharsets.UTF_8 : Charset.forName(charset);
    }

    /** The next line; empty at the end. */
    public String next() throws IOException {
        while (readLine()) {
            String line = new String(bytes.array(), 0, bytes.length(), charset).replace("\u001A", "");
            if (line.indexOf('\uFFFD') >= 0) {
                throw new UnreadableFileException(
                        "charset",
                        Message.of("sections.charset").with("line", number).with("charset", charset.name()));
            }
            if (!line.isBlank()) {
                return line;
            }
        }
        return "";
    }

    private boolean readLine() throws IOException {
        bytes.clear();
        if (afterCr && fill() && block[at] == '\n') {
            at++;
        }
        if (!fill()) {
            return false;
        }
        number++;
        do {
            int start = at;
            while (at < filled && block[at] != '\n' && block[at] != '\r') {
                at++;
            }
            bytes.add(block, start, at - start);
            if (bytes.length() > MAX_MEGABYTES << 20) {
                throw new UnreadableFileException(
                        RecordLimits.TOO_LONG,
                        Message.of("text.long-record")
                                .with("line", number)
                                .with("megabytes", MAX_MEGABYTES)
                                .with("cause", Message.of("text.perhaps-binary")));
            }
        } while (at == filled && fill());
        afterCr = at < filled && block[at++] == '\r';
        return true;
    }

    private boolean fill() throws IOException {
        if (at == filled) {
            at = 0;
            filled = in.readNBytes(block, 0, block.length);
        }
        return at < filled;
    }

    /** Of the last line, from 1. */
    public long number() {
        return number;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
