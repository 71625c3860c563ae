package io.landfall.rows.parsing;

import io.landfall.contract.message.Message;
import io.landfall.format.csv.CsvParser;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.EightBytes;
import io.landfall.format.text.Utf8Block;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads the delimited records of one range block by block, and gives a batch of whole records a block. */
final class DelimitedReader implements BatchReader {
    /** Below the size from which the garbage collector treats an array as a case of its own. */
    static final int BLOCK = 400 << 10;

    private static final int LEAST_ROWS = 64;

    private final RangeContext context;
    private final BatchPool pool;
    private final CsvParser parser;
    private final Optional<IrregularRows> irregular;
    private final InputStream in;
    private final int columns;
    private final int blockBytes;
    private final boolean isUtf8;

    /** The most lines of the range that are no rows. They take room in a batch until they are removed. */
    private final long skipped;

    private long unread;
    private long nextRow;
    private Block block = new Block(0);
    private int offset;
    private int end;
    private boolean ascii = true;
    private int utf8End;

    /**
     * Reads a range.
     *
     * @param in the entry's text from the range's first byte on; closed with this reader
     * @param pool that batches come from
     * @param blockBytes read at once, more only where a record is longer
     */
    DelimitedReader(RangeContext context, InputStream in, BatchPool pool, int blockBytes) {
        this.context = context;
        this.pool = pool;
        this.blockBytes = blockBytes;
        this.columns = context.contract().columns().size();
        this.parser = new CsvParser(
                context.dialect(), context.columnOfField(), context.range().firstLine());
        this.nextRow = context.range().firstRow();
        this.unread = context.range().end() - context.range().start();
        this.in = in;
        this.isUtf8 = Charset.forName(context.dialect().charset()).equals(StandardCharsets.UTF_8);
        this.irregular = IrregularRows.of(context);
        this.skipped = irregular
                .map(rows -> rows.skipped().count(context.range().firstLine(), Long.MAX_VALUE))
                .orElse(0L);
    }

    @Override
    public SliceBatch next() throws IOException {
        while (true) {
            int capacity = BatchReader.capacity(columns, expectedRows() + 1);
            SliceBatch batch = pool.batch(context, block, columns, capacity, nextRow);
            if (ascii) {
                batch.markAscii();
            }
            batch.markUtf8(utf8End);
            offset = parser.parse(batch, offset, end, unread == 0);
            boolean wasFull = batch.isFull();
            irregular.ifPresent(rows -> rows.adjust(batch));
            if (unread == 0 && offset == end) {
                batch.markLast();
                return batch;
            }
            if (batch.rows() > 0) {
                nextRow += batch.rows();
                return batch;
            }
            if (wasFull) {
                pool.giveBack(batch); // all of its records were left out
                continue;
            }
            if (unread == 0) {
                throw new UnreadableFileException(
                        UnreadableFileException.ALTERED,
                        Message.of("file.range-altered")
                                .with("range", context.range().index()));
            }
            pool.giveBack(batch);
            fill();
        }
    }

    /** The most rows that the rest of the block can hold. Those of a small file are far fewer, and landing counted them. */
    private int expectedRows() {
        long counted = context.range().firstRow() + context.range().rows() - nextRow + skipped;
        return (int) Math.min((end - offset) / Math.max(2, context.fields()), Math.max(LEAST_ROWS, counted));
    }

    /** Keeps the record that isn't whole yet, and reads as much again, at least a block. */
    private void fill() throws IOException {
        int left = end - offset;
        int wanted = (int) Math.min(unread, Math.max(blockBytes - left, left));
        Block filled = pool.block(left + wanted);
        System.arraycopy(block.bytes(), offset, filled.bytes(), 0, left);
        pool.release(block);
        block = filled;
        if (in.readNBytes(block.bytes(), left, wanted) < wanted) {
            throw new UnreadableFileException(
                    UnreadableFileException.ALTERED,
                    context.file()
                            .raw()
                            .map(copy -> Message.of("file.copy-short").with("path", copy.path()))
                            .orElse(Message.of("file.raw-short")));
        }
        unread -= wanted;
        offset = 0;
        end = left + wanted;
        ascii = EightBytes.areAscii(block.bytes(), 0, end);
        utf8End = isUtf8 && !ascii ? Utf8Block.checkedUntil(block.bytes(), end) : 0;
    }

    @Override
    public void close() throws IOException {
        pool.release(block);
        block = new Block(0);
        in.close();
    }
}
