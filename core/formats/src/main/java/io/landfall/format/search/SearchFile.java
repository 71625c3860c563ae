package io.landfall.format.search;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.container.ZipParts;
import io.landfall.format.record.Grid;
import io.landfall.format.record.RecordGrid;
import io.landfall.format.record.RecordReader;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.Original;
import io.landfall.format.source.OriginalSlice;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Searches all of a file: its bytes, what is packed in it, and its decoded cells. */
public final class SearchFile {
    private static final int MAX_DEPTH = 3;

    private final SoughtValue value;
    private final DatasetContract contract;

    /** The columns of the contract are ignored. */
    public SearchFile(SoughtValue value, DatasetContract contract) {
        this.value = value;
        this.contract = contract;
    }

    /**
     * Whether a file has the value.
     *
     * @throws UnreadableFileException if it was not found, but some of the file could not be decoded
     */
    public boolean has(Original file) throws IOException {
        return has(file, 0);
    }

    private boolean has(Original file, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw undecoded();
        }
        try (Container container = Container.open(file, ContentLimits.DEFAULT)) {
            if (container.kind() == Container.Kind.PLAIN) {
                boolean isZip = container.isOffice() && container.document(0) != Container.Document.COMPOUND;
                return (isZip ? isInMembers(file) : isInBytes(file)) || isInCells(container);
            }
            return (container.kind() == Container.Kind.ZIP && isInMembers(file)) || isInEntries(container, depth);
        } catch (UnreadableFileException e) {
            if (isInBytes(file)) {
                return true;
            }
            throw e;
        }
    }

    private boolean isInBytes(Original file) throws IOException {
        try (InputStream in = Channels.newInputStream(file.open())) {
            return value.isIn(in);
        }
    }

    /** Also comments, properties, unused texts and hidden files. */
    private boolean isInMembers(Original zip) throws IOException {
        try {
            ZipParts parts = new ZipParts(zip, ContentLimits.DEFAULT);
            for (String name : parts.names()) {
                try (InputStream in = parts.open(name)) {
                    if (value.isIn(name) || value.isIn(in)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            throw DecoderFailures.classify(e, Message.of("zip.file"), Message.of("zip.pack-again"));
        }
    }

    private boolean isInEntries(Container container, int depth) throws IOException {
        Optional<UnreadableFileException> failure = Optional.empty();
        for (Container.Entry entry : container.entries()) {
            Original inner = container.seekable(entry.number());
            try {
                // The slice keeps a reader from closing the temporary file.
                if (has(new OriginalSlice(inner, 0, inner.length()), depth + 1)) {
                    return true;
                }
            } catch (UnreadableFileException e) {
                failure = Optional.of(e);
            } finally {
                if (inner instanceof Closeable temporary) {
                    temporary.close();
                }
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return false;
    }

    private boolean isInCells(Container container) throws IOException {
        FileFormat format = Formats.recognise(container, 0);
        AtomicBoolean found = new AtomicBoolean();
        Grid.Taker taker = row -> {
            found.compareAndSet(false, row.cells().stream().anyMatch(value::isIn));
            return !found.get();
        };
        if (format.hasSheets()) {
            for (Sheet sheet : Formats.book(format, container, 0).sheets()) {
                if (!found.get()) {
                    int last = sheet.columns().max().orElse(0);
                    sheet.grid(IntStream.rangeClosed(0, last).toArray(), 0, false)
                            .read(taker);
                }
            }
        } else if (format == FileFormat.PARQUET || format == FileFormat.AVRO) {
            records(container, format, fields(container, format), taker);
        } else if (format == FileFormat.CSV && isBinary(container.head(0))) {
            throw undecoded();
        }
        return found.get();
    }

    private static boolean isBinary(byte[] head) {
        return !TextCharset.hasMarkOfUtf16(head, head.length)
                && IntStream.range(0, head.length).anyMatch(i -> head[i] > 0 && head[i] < '\t');
    }

    /**
     * Searches the rows of a Parquet file.
     *
     * @param keys columns that are not searched
     * @return their values in the rows that have the value; empty texts if the file lacks them
     */
    public Set<List<String>> rows(Original parquet, List<String> keys) throws IOException {
        Set<List<String>> found = new HashSet<>();
        try (Container container = Container.open(parquet, ContentLimits.DEFAULT)) {
            Stream<String> own = fields(container, FileFormat.PARQUET).stream().filter(name -> !name.startsWith("_"));
            records(
                    container,
                    FileFormat.PARQUET,
                    Stream.concat(keys.stream(), own).toList(),
                    row -> {
                        if (row.cells().stream().skip(keys.size()).anyMatch(value::isIn)) {
                            found.add(List.copyOf(row.cells().subList(0, keys.size())));
                        }
                        return true;
                    });
        }
        return found;
    }

    private List<String> fields(Container container, FileFormat format) throws IOException {
        try (RecordReader reader = open(container, format, List.of())) {
            return reader.unexpected();
        }
    }

    private void records(Container container, FileFormat format, List<String> names, Grid.Taker taker)
            throws IOException {
        if (new RecordGrid(() -> open(container, format, names)).readAndCountUnreadable(taker) > 0) {
            throw undecoded();
        }
    }

    private RecordReader open(Container container, FileFormat format, List<String> names) throws IOException {
        List<Column> columns = IntStream.range(0, names.size())
                .mapToObj(i -> Column.of("c" + i, names.get(i), new ColumnType.Text()))
                .toList();
        return Formats.open(contract.writtenAs(format, Optional.empty(), columns), container, 0);
    }

    private static UnreadableFileException undecoded() {
        return new UnreadableFileException("unsupported", Message.of("deletion.value.undecoded"));
    }
}
