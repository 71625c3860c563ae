package io.landfall.job.arrival;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.container.ZipDirectory;
import io.landfall.format.source.FirstBytes;
import io.landfall.format.source.RandomAccessBytes;
import io.landfall.job.arrival.FolderRules.Shape;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks from a few bytes at the start and end of a file whether its upload is complete. Formats without an end mark
 * can't be checked this way; landing, which reads the whole file, finds the rest.
 */
final class ContentCompleteness {
    private static final int HEAD = 512;
    private static final int TAIL = 64 << 10;
    private static final int JSON_EDGE = 4096;
    private static final List<Charset> LIKELY =
            List.of(StandardCharsets.UTF_8, Charset.forName("windows-1251"), Charset.forName("KOI8-R"));

    private ContentCompleteness() {}

    /**
     * Returns why the file is incomplete, as text for people, or empty if it seems complete. Also empty if the file has
     * another format than declared: waiting would not help, and landing reports it.
     *
     * @param name its name; its suffix shows the compression
     * @throws IOException if it can't be read
     */
    static Optional<Message> missingPart(SeekableByteChannel file, String name, Shape shape) throws IOException {
        RandomAccessBytes bytes = new RandomAccessBytes(file);
        byte[] head = bytes.first(HEAD);
        return switch (Container.kindOf(head, head.length)) {
            case GZIP -> GzipCompleteness.gzip(bytes);
            case ZIP -> ZipDirectory.missingEnd(file);
            case ZSTD, BZIP2, FOREIGN -> Optional.empty();
            case PLAIN -> plain(bytes, new FirstBytes(head), name.toLowerCase(Locale.ROOT), shape);
        };
    }

    private static Optional<Message> plain(RandomAccessBytes bytes, FirstBytes head, String name, Shape shape)
            throws IOException {
        if (name.endsWith(".gz")) {
            return head.missingStart("gzip", 0x1f, 0x8b, 8);
        }
        if (name.endsWith(".zst")) {
            return head.missingStart("Zstandard", 0x28, 0xb5, 0x2f, 0xfd);
        }
        if (name.endsWith(".bz2")) {
            return head.missingStart("bzip2", 'B', 'Z', 'h');
        }
        if (name.endsWith(".zip") || shape.format() == FileFormat.XLSX) {
            return head.missingStart("zip", 'P', 'K', 3, 4);
        }
        return switch (shape.format()) {
            case PARQUET ->
                head.mayBecome('P', 'A', 'R') ? ParquetAndAvroCompleteness.parquet(bytes) : Optional.empty();
            case AVRO -> head.mayBecome('O', 'b', 'j', 1) ? ParquetAndAvroCompleteness.avro(bytes) : Optional.empty();
            case JSON_ARRAY -> {
                Optional<String> end = head.endOfJson();
                yield end.isPresent() ? json(bytes, end.get()) : Optional.empty();
            }
            case CSV ->
                shape.trailer().isPresent() && !head.isBinary(shape.charset())
                        ? trailer(bytes, shape.trailer().get(), shape.charset())
                        : Optional.empty();
            case JSON_LINES, XLSX -> Optional.empty();
        };
    }

    /** Whether a file with this name and format can be checked, so that it is worth opening. */
    static boolean canCheck(String name, Shape shape) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".gz")
                || lower.endsWith(".zst")
                || lower.endsWith(".bz2")
                || lower.endsWith(".zip")
                || switch (shape.format()) {
                    case PARQUET, AVRO, JSON_ARRAY, XLSX -> true;
                    case CSV -> shape.trailer().isPresent();
                    case JSON_LINES -> false;
                };
    }

    private static Optional<Message> json(RandomAccessBytes bytes, String end) throws IOException {
        String tail = new String(bytes.last(JSON_EDGE), StandardCharsets.UTF_8).strip();
        return tail.endsWith(end)
                ? Optional.empty()
                : Optional.of(
                        end.equals("]") ? Message.of("incomplete.json-array") : Message.of("incomplete.json-object"));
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
