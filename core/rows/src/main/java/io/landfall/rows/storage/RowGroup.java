package io.landfall.rows.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.storage.encoding.BooleanColumnEncoder;
import io.landfall.rows.storage.encoding.ColumnEncoder;
import io.landfall.rows.storage.encoding.EncoderBuffers;
import io.landfall.rows.storage.encoding.NumberColumnEncoder;
import io.landfall.rows.storage.encoding.TextColumnEncoder;
import io.landfall.rows.storage.schema.PartSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/**
 * The columns of one Parquet row group: the contract's columns, then the origin of each row. Instances are reused,
 * because the buffers of several hundred columns take hundreds of megabytes.
 */
final class RowGroup {
    private static final int MOST_PAGE_ROWS = 20_000;
    private static final int LEAST_PAGE_ROWS = 1_000;

    /** Maximum number of values in the open pages of all columns. */
    private static final int OPEN_CELLS = 2 << 20;

    private static final int MOST_DICTIONARY_BYTES = 512 << 10;

    /** Maximum size of all dictionaries in bytes. */
    private static final int DICTIONARIES_BYTES = 8 << 20;

    private final MessageType schema;
    private final List<ColumnEncoder> columns = new ArrayList<>();
    private final List<ColumnEncoder> all = new ArrayList<>();
    private final TextColumnEncoder fileIds;
    private final NumberColumnEncoder generations;
    private final NumberColumnEncoder rowNumbers;
    private @Nullable ColumnChunkPageWriteStore store;
    private long rows;

    RowGroup(MessageType schema) {
        this.schema = schema;
        List<ColumnDescriptor> described = schema.getColumns();
        int pageRows = Math.max(LEAST_PAGE_ROWS, Math.min(MOST_PAGE_ROWS, OPEN_CELLS / described.size()));
        int dictionaryBytes = Math.min(MOST_DICTIONARY_BYTES, DICTIONARIES_BYTES / described.size());
        EncoderBuffers scratch = new EncoderBuffers(pageRows);
        int declared = described.size() - PartSchema.PROVENANCE;
        for (ColumnDescriptor column : described.subList(0, declared)) {
            columns.add(encoder(column, scratch, dictionaryBytes));
        }
        this.fileIds = new TextColumnEncoder(described.get(declared), scratch, dictionaryBytes);
        this.generations = new NumberColumnEncoder(described.get(declared + 1), scratch, dictionaryBytes);
        this.rowNumbers = new NumberColumnEncoder(described.get(declared + 2), scratch, 0);
        all.addAll(columns);
        all.addAll(List.of(fileIds, generations, rowNumbers));
    }

    /** Resets all columns for another row group. */
    void begin(BytesInputCompressor compressor, ParquetProperties properties) {
        ColumnChunkPageWriteStore begun = new ColumnChunkPageWriteStore(
                compressor,
                schema,
                new HeapByteBufferAllocator(),
                properties.getColumnIndexTruncateLength(),
                properties.getPageWriteChecksumEnabled());
        List<ColumnDescriptor> described = schema.getColumns();
        for (int c = 0; c < all.size(); c++) {
            all.get(c).begin(begun.getPageWriter(described.get(c)));
        }
        store = begun;
        rows = 0;
    }

    MessageType schema() {
        return schema;
    }

    private static ColumnEncoder encoder(ColumnDescriptor column, EncoderBuffers scratch, int dictionaryBytes) {
        PrimitiveTypeName type = column.getPrimitiveType().getPrimitiveTypeName();
        return switch (type) {
            case BINARY -> new TextColumnEncoder(column, scratch, dictionaryBytes);
            case BOOLEAN -> new BooleanColumnEncoder(column, scratch);
            case INT32, INT64, DOUBLE -> new NumberColumnEncoder(column, scratch, dictionaryBytes);
            case FLOAT, INT96, FIXED_LEN_BYTE_ARRAY ->
                throw new IllegalArgumentException("unsupported column type " + type);
        };
    }

    /** Adds the selected rows of a batch. */
    void append(TypedBatch batch, FileRef file) throws IOException {
        int[] selection = batch.selection();
        int selected = batch.selected();
        for (int c = 0; c < columns.size(); c++) {
            columns.get(c).append(batch.column(c), selection, selected);
        }
        fileIds.appendConstant(file.fileId().getBytes(StandardCharsets.UTF_8), selected);
        generations.appendConstant(file.generation(), selected);
        rowNumbers.appendNumbers(batch.rowNumber(0), selection, selected);
        rows += selected;
    }

    long rows() {
        return rows;
    }

    /** Bytes of the pages so far, before compression. */
    long bytes() {
        return columns.stream().mapToLong(ColumnEncoder::bytes).sum();
    }

    /** Writes the row group and releases its pages. */
    void finish(ParquetFileWriter writer) throws IOException {
        ColumnChunkPageWriteStore pages = Objects.requireNonNull(store, "begin() comes first");
        for (ColumnEncoder column : all) {
            column.finish();
        }
        writer.startBlock(rows);
        pages.flushToFileWriter(writer);
        writer.endBlock();
        pages.close();
        store = null;
    }
}
