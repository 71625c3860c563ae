package io.landfall.job.arrival;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.container.ZipDirectory;
import io.landfall.format.record.Format;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.FirstBytes;
import io.landfall.format.source.RandomAccessBytes;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.FolderRules.Shape;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks from a few bytes at the start and end of a file whether its upload is complete. Formats without an end mark
 * can't be checked this way; landing, which reads the whole file, finds the rest.
 */
final class ContentCompleteness {
    private static final int HEAD = 512;
    private static final Pattern TEXT = Pattern.compile("\\.(csv|tsv|txt)$");
    private static final Pattern WITH_END =
            Pattern.compile("\\.(gz|zst|bz2|zip|xlsx|xlsm|xlsb|ods|xml|dbf|parquet|avro)$");

    private ContentCompleteness() {}

    /**
     * Returns why the file is incomplete, as text for people, or empty if it seems complete.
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
        if (name.endsWith(".zip")) {
            return head.missingStart("zip", 'P', 'K', 3, 4);
        }
        return Formats.of(format(bytes, name, shape.format()))
                .missingEnd(new Format.Upload(bytes, head, shape.charset(), shape.trailer()));
    }

    /** The declared format, unless both name and content show another. A cut file of any format may look like delimited text. */
    private static FileFormat format(RandomAccessBytes bytes, String name, FileFormat declared) throws IOException {
        try (Container start = Container.open(new BytesOriginal(bytes.first(HEAD)), ContentLimits.DEFAULT)) {
            FileFormat found = Formats.of(start, 0);
            boolean isWrappedArray = declared == FileFormat.JSON_ARRAY && found == FileFormat.JSON_LINES;
            return TEXT.matcher(name).find() == (found == FileFormat.CSV) && !isWrappedArray ? found : declared;
        } catch (UnreadableFileException e) {
            return declared;
        }
    }

    /** Whether a file with this name and format can be checked, so that it is worth opening. */
    static boolean canCheck(String name, Shape shape) {
        String lower = name.toLowerCase(Locale.ROOT);
        return WITH_END.matcher(lower).find() || Formats.of(shape.format()).hasEnd(shape.trailer());
    }
}
