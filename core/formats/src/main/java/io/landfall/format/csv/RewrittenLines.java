package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.source.UnreadableFileException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;

/** Rewrites a text line by line as RFC 4180 in UTF-8, so that one parser reads all grammars. */
final class RewrittenLines extends InputStream {
    private final InputStream in;
    private final Charset charset;
    private final Syntax syntax;
    private final char comment;
    private final Optional<NamedRecords> records;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private ByteBuffer pending = ByteBuffer.allocate(0);
    private long lines;
    private boolean afterCr;
    private boolean isAtEnd;

    RewrittenLines(InputStream in, Charset charset, Syntax syntax, char comment) {
        this.in = new BufferedInputStream(in);
        this.charset = charset;
        this.syntax = syntax;
        this.comment = comment;
        this.records =
                syntax.kind() == Syntax.Kind.NAMED_LINES ? Optional.of(new NamedRecords(syntax)) : Optional.empty();
    }

    /** The delimiter of the result. */
    static char delimiter(Syntax syntax) {
        return syntax.signs().isEmpty() ? '\t' : syntax.delimiter();
    }

    @Override
    public int read() throws IOException {
        return fill() ? pending.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int done = 0;
        while (done < length && fill()) {
            int count = Math.min(length - done, pending.remaining());
            pending.get(target, offset + done, count);
            done += count;
        }
        return done == 0 && length > 0 ? -1 : done;
    }

    private boolean fill() throws IOException {
        while (!pending.hasRemaining() && !isAtEnd) {
            rewriteLine();
        }
        return pending.hasRemaining();
    }

    private void rewriteLine() throws IOException {
        line.reset();
        lines++;
        int next = in.read();
        if (afterCr && next == '\n') {
            next = in.read();
        }
        for (; next >= 0 && next != '\n' && next != '\r'; next = in.read()) {
            line.write(next);
            if (line.size() > RecordScanner.MAX_RECORD_BYTES) {
                throw tooLong(lines);
            }
        }
        afterCr = next == '\r';
        isAtEnd = next < 0;
        String written = line.toString(charset);
        String text = written.startsWith("\uFEFF") ? written.substring(1) : written;
        byte[] bytes = (records.isPresent()
                        ? records.get().take(isComment(text) ? "" : text, lines)
                        : rewritten(text) + (isAtEnd ? "" : "\n"))
                .getBytes(StandardCharsets.UTF_8);
        invalidateReplacements(bytes);
        pending = ByteBuffer.wrap(bytes);
    }

    static UnreadableFileException tooLong(long line) {
        return new UnreadableFileException(
                "record-too-long",
                Message.of("text.long-record")
                        .with("line", line)
                        .with("megabytes", RecordScanner.MAX_RECORD_BYTES >> 20)
                        .with("cause", Message.of("text.perhaps-binary")));
    }

    private boolean isComment(String text) {
        return comment != CsvDialect.NONE && !text.isEmpty() && text.charAt(0) == comment;
    }

    /** Bytes that could not be decoded stay invalid, so that their rows are rejected. */
    static void invalidateReplacements(byte[] utf8) {
        for (int i = 0; i + 2 < utf8.length; i++) {
            if (utf8[i] == (byte) 0xEF && utf8[i + 1] == (byte) 0xBF && utf8[i + 2] == (byte) 0xBD) {
                utf8[i] = (byte) 0xFF;
            }
        }
    }

    private String rewritten(String text) {
        if (text.isEmpty() || isComment(text)) {
            return text;
        }
        String between = String.valueOf(delimiter(syntax));
        return LineSplitter.cells(text, syntax).stream()
                .map(cell ->
                        cell.contains("\"") || cell.contains(between) ? '"' + cell.replace("\"", "\"\"") + '"' : cell)
                .collect(Collectors.joining(between));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
