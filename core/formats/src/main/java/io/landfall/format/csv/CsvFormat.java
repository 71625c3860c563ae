package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.RandomAccessBytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Delimited text: whatever is of no other format. It is read in ranges, by {@link RecordScanner} and {@link CsvParser}. */
public final class CsvFormat implements Format {
    private static final int TAIL = 64 << 10;
    private static final List<Charset> LIKELY =
            List.of(StandardCharsets.UTF_8, Charset.forName("windows-1251"), Charset.forName("KOI8-R"));

    @Override
    public FileFormat id() {
        return FileFormat.CSV;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return true;
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return upload.trailer().isPresent() && !upload.head().isBinary(upload.charset())
                ? trailer(upload.bytes(), upload.trailer().get(), upload.charset())
                : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        throw new IllegalArgumentException("delimited text is read by ranges, not by a record reader");
    }

    @Override
    public boolean hasEnd(Optional<Trailer> trailer) {
        return trailer.isPresent();
    }

    private static Optional<Message> trailer(RandomAccessBytes bytes, Trailer trailer, String charset)
            throws IOException {
        byte[] tail = bytes.last(TAIL);
        for (Charset each : charsets(bytes.first(2), charset)) {
            if (startsWith(lastLine(tail, each), trailer.prefix())) {
                return Optional.empty();
            }
        }
        return Optional.of(Message.of("incomplete.trailer").with("prefix", trailer.prefix()));
    }

    /** A UTF-16 byte order mark overrides the declared charset. */
    private static List<Charset> charsets(byte[] head, String declared) {
        if (head.length == 2 && (head[0] & 0xff) == 0xff && (head[1] & 0xff) == 0xfe) {
            return List.of(StandardCharsets.UTF_16LE);
        }
        if (head.length == 2 && (head[0] & 0xff) == 0xfe && (head[1] & 0xff) == 0xff) {
            return List.of(StandardCharsets.UTF_16BE);
        }
        if (declared.equals(CsvDialect.FIND_CHARSET)) {
            return LIKELY;
        }
        Charset charset = Charset.forName(declared);
        return List.of(charset.equals(StandardCharsets.UTF_16) ? StandardCharsets.UTF_16BE : charset);
    }

    private static String lastLine(byte[] tail, Charset charset) {
        return new String(tail, charset)
                .lines()
                .filter(line -> !line.isBlank())
                .reduce((before, last) -> last)
                .orElse("");
    }

    private static boolean startsWith(String line, String prefix) {
        String bare = line.startsWith("\uFEFF") ? line.substring(1) : line;
        return bare.startsWith(prefix) || (!bare.isEmpty() && bare.substring(1).startsWith(prefix) && isQuote(bare));
    }

    private static boolean isQuote(String line) {
        return line.charAt(0) == '"' || line.charAt(0) == '\'';
    }
}
