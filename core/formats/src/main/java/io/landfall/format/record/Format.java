package io.landfall.format.record;

import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.source.FirstBytes;
import io.landfall.format.source.Original;
import io.landfall.format.source.RandomAccessBytes;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** All that Landfall knows of a file format. Each format has one descriptor, in its own package. */
public interface Format {
    /** Its name in contracts, with the endings of its files. */
    FileFormat id();

    /**
     * Whether a content is of this format.
     *
     * @param head its first bytes, a character for each
     */
    boolean recognises(Container.Document document, String head);

    /** Whether its files have a mark at their end, so that {@link #missingEnd} is worth opening them. */
    default boolean hasEnd(Optional<Trailer> trailer) {
        return true;
    }

    /** Why an upload is incomplete. Empty if it seems complete, or has another format: waiting would not help then. */
    Optional<Message> missingEnd(Upload upload) throws IOException;

    RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax) throws IOException;

    /** An uncompressed file that may still grow, with what its contract declares. */
    record Upload(RandomAccessBytes bytes, FirstBytes head, String charset, Optional<Trailer> trailer) {}

    /** Makes a reader that needs random access. */
    interface Seeking {
        RecordReader open(Original data) throws IOException;
    }

    /** Opens such a reader, and removes the temporary copy of the entry if that fails. */
    static RecordReader seeking(Container container, int entry, Seeking reader) throws IOException {
        Original data = container.seekable(entry);
        try {
            return reader.open(data);
        } catch (IOException | RuntimeException e) {
            if (data instanceof Closeable temporary) {
                temporary.close();
            }
            throw e;
        }
    }

    /** The printable characters of a head if the first of them is one of these signs, and otherwise none. */
    static String printableFrom(String signs, String head) {
        for (int i = 0; i < head.length(); i++) {
            if (head.charAt(i) > ' ' && head.charAt(i) <= '~') {
                return signs.indexOf(head.charAt(i)) < 0 ? "" : printable(head);
            }
        }
        return "";
    }

    /** The printable ASCII characters of a head, which are the same in all charsets. */
    static String printable(String head) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < head.length(); i++) {
            char c = head.charAt(i);
            if (c > ' ' && c <= '~') {
                text.append(c);
            }
        }
        return text.toString();
    }
}
