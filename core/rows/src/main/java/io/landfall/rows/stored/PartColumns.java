package io.landfall.rows.stored;

import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.LongBuffer;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.io.api.Binary;

/** Reads a part column by column, for a writer of other Parquet files. */
public final class PartColumns implements AutoCloseable {
    private final PartReader reader;
    private final PartInput input;

    public PartColumns(Hdfs hdfs, String path) {
        this.reader = new PartReader(hdfs, path);
        this.input = new PartInput(hdfs, path);
    }

    public ParquetMetadata footer() {
        return reader.footer();
    }

    public SeekableInputStream open() throws IOException {
        return input.newStream();
    }

    /** The numbers that the rows of a row group have in their files. */
    public long[] rowNumbers(int group) {
        LongBuffer numbers = LongBuffer.allocate(
                Math.toIntExact(footer().getBlocks().get(group).getRowCount()));
        reader.each(group, block -> numbers.put(block.rowNumbers()));
        return numbers.array();
    }

    /** Takes the rows of one generation, by its key and their places in a row group. */
    public interface FileRows {
        void take(String key, int from, int to);
    }

    /** Passes all rows of a row group on, in their order. */
    public void eachFile(int group, FileRows files) {
        reader.eachFile(group, files);
    }

    /**
     * Writes the values of some rows of a row group.
     *
     * @param shape gives the values the type that their column has today; empty if they have the target's type
     */
    public void copy(
            int group,
            String column,
            BitSet rows,
            Optional<RowShape> shape,
            ColumnDescriptor target,
            ColumnWriteStore store) {
        ColumnWriter out = store.getColumnWriter(target);
        AtomicInteger seen = new AtomicInteger();
        reader.each(group, block -> {
            int first = seen.getAndAdd(block.size());
            int row = rows.nextSetBit(first);
            if (row >= 0 && row < seen.get()) {
                Cells cells = shape.isPresent() ? shape.get().cells(block, column) : block.column(column);
                for (; row >= 0 && row < seen.get(); row = rows.nextSetBit(row + 1)) {
                    write(cells, row - first, target, out);
                    store.endRecord();
                }
            }
        });
    }

    private static void write(Cells cells, int row, ColumnDescriptor target, ColumnWriter out) {
        if (cells.missing[row]) {
            out.writeNull(0, 0);
            return;
        }
        int level = target.getMaxDefinitionLevel();
        switch (target.getPrimitiveType().getPrimitiveTypeName()) {
            case INT32 -> out.write(Math.toIntExact(number(cells, row, target)), 0, level);
            case INT64 -> out.write(number(cells, row, target), 0, level);
            case DOUBLE -> out.write(Double.longBitsToDouble(number(cells, row, target)), 0, level);
            case FLOAT -> out.write((float) Double.longBitsToDouble(number(cells, row, target)), 0, level);
            case BOOLEAN -> out.write(number(cells, row, target) != 0, 0, level);
            case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 ->
                out.write(Binary.fromConstantByteArray(cells.bytes(row)), 0, level);
        }
    }

    private static long number(Cells cells, int row, ColumnDescriptor target) {
        if (cells.isText(row)) {
            throw new IllegalStateException("the stored value '" + cells.text(row) + "' does not fit " + target);
        }
        return cells.numbers[row];
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
