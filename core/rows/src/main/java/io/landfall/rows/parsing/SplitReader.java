package io.landfall.rows.parsing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.reading.Table;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.sheet.RecentBooks;
import io.landfall.format.sheet.SheetRecords;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.HashedOriginal;
import io.landfall.format.source.Original;
import io.landfall.format.text.TextCharset;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.row.SkippedLines;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsStream;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.manifest.Manifest.FileRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the ranges of a split one after the other. Those that lie in one file on HDFS share its stream. */
public final class SplitReader implements BatchReader {
    /** A copy in a tar is no longer than this; formats with a directory are read here and there. */
    private static final long MOST_IN_MEMORY = 16 << 20;

    private final Hdfs hdfs;
    private final BatchPool pool;
    private final Deque<RangeContext> ranges = new ArrayDeque<>();
    private String openPath = "";
    private @Nullable HdfsStream copies;
    private @Nullable LandedFile unpacked;
    private @Nullable Container container;
    private @Nullable BatchReader current;

    public SplitReader(Hdfs hdfs, BatchPool pool, UnitSplit split, List<FileRange> ranges, DatasetContract contract) {
        this.hdfs = hdfs;
        this.pool = pool;
        for (int i = 0; i < ranges.size(); i++) {
            FileRange range = ranges.get(i);
            this.ranges.add(RangeContext.of(split, range.file(), range.range(), contract, i == ranges.size() - 1));
        }
    }

    @Override
    public SliceBatch next() throws IOException {
        BatchReader reader = current;
        if (reader == null) {
            reader = open(ranges.removeFirst());
            current = reader;
        }
        SliceBatch batch = reader.next();
        if (batch.isLast()) {
            reader.close();
            current = null;
        }
        return batch;
    }

    private BatchReader open(RangeContext context) throws IOException {
        Optional<KeptCompanion> corrections = context.file().corrections();
        BatchReader rows = corrections.isEmpty()
                ? asItCame(context)
                : CorrectedRows.of(asItCame(context), context, Corrections.read(hdfs, corrections));
        return NameColumns.of(rows, context);
    }

    private BatchReader asItCame(RangeContext context) throws IOException {
        RawCopy copy = context.file().raw().orElseThrow(NoSuchElementException::new);
        if (context.isAsItLies() && !JoinedTexts.isNeededBy(context)) {
            return arranged(
                    context,
                    pool,
                    each -> new DelimitedReader(
                            each,
                            stream(copy.path())
                                    .from(copy.offset() + each.range().start()),
                            pool,
                            DelimitedReader.BLOCK));
        }
        Container content = container(context.file(), copy);
        BatchReader rows = open(context, content, pool);
        if (context.isLastOfFile()) {
            RecentBooks.forget(content);
        }
        return rows;
    }

    /** Opens a range of a file that is read through its container. */
    static BatchReader open(RangeContext context, Container container, BatchPool pool) throws IOException {
        return arranged(context, pool, each -> JoinedTexts.of(each, container, () -> records(each, container, pool)));
    }

    private static BatchReader arranged(RangeContext context, BatchPool pool, Unpivoted.Opener records)
            throws IOException {
        return RenamedLines.of(Unpivoted.of(context, pool, wide -> FilledDown.of(wide, pool, records)), context);
    }

    private static BatchReader records(RangeContext context, Container container, BatchPool pool) throws IOException {
        int entry = context.file().entries().get(context.range().entry()).number();
        Optional<Table> table = context.table();
        if (table.isPresent() && context.format().hasSheets()) {
            return new TableReader(
                    context,
                    SheetRecords.open(
                            Formats.book(context.format(), container, entry),
                            context.contract(),
                            table.get(),
                            context.columnOfField(),
                            new SkippedLines(table.get().lines().skipped())::contains));
        }
        if (!context.isDelimited()) {
            return new TableReader(
                    context,
                    table.isPresent()
                            ? Formats.open(context.contract(), container, context.format(), table.get())
                            : Formats.open(context.contract(), container, entry));
        }
        InputStream text = table.isPresent()
                ? new TextSource(
                                () -> container.open(entry),
                                context.charset(),
                                table.get().syntax(),
                                context.contract().csv())
                        .open()
                : TextCharset.utf8(container.open(entry), context.file().charset());
        text.skipNBytes(context.range().start());
        return new DelimitedReader(context, text, pool, DelimitedReader.BLOCK);
    }

    private HdfsStream stream(String path) throws IOException {
        HdfsStream open = copies;
        if (open == null || !path.equals(openPath)) {
            if (open != null) {
                open.close();
            }
            open = hdfs.open(path);
            copies = open;
            openPath = path;
        }
        return open;
    }

    private Container container(LandedFile file, RawCopy copy) throws IOException {
        Container open = container;
        if (open == null || !file.equals(unpacked)) {
            if (open != null) {
                open.close();
            }
            boolean inMemory = copy.offset() > 0 && file.bytes() <= MOST_IN_MEMORY;
            Original original = inMemory
                    ? new BytesOriginal(hdfs.read(copy.path(), copy.offset(), Math.toIntExact(file.bytes())))
                    : hdfs.original(copy, file.bytes());
            open = Container.open(new HashedOriginal(original, file.sha256(), false), ContentLimits.DEFAULT);
            container = open;
            unpacked = file;
        }
        return open;
    }

    @Override
    public void close() throws IOException {
        try {
            if (current != null) {
                current.close();
            }
        } finally {
            closeFiles();
        }
    }

    private void closeFiles() throws IOException {
        try {
            if (container != null) {
                container.close();
            }
        } finally {
            if (copies != null) {
                copies.close();
            }
        }
    }
}
