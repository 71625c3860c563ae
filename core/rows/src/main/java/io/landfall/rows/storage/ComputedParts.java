package io.landfall.rows.storage;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Part;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsOutput;
import io.landfall.rows.storage.schema.PartSchema;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/** Puts rows on HDFS that were computed from the typed rows of a file. */
public final class ComputedParts {

    private final Hdfs hdfs;
    private final FileRef file;

    public ComputedParts(Hdfs hdfs, FileRef file) {
        this.hdfs = hdfs;
        this.file = file;
    }

    /** Takes a Parquet file of this machine as it is, but for its footer. */
    public Part copy(Part.Kind kind, Path made, String path) throws IOException {
        String temporary = hdfs.temporary(path);
        FooterRows rows = new FooterRows();
        try (ParquetFileReader reader = PartFile.local(made).reader();
                OutputStream out = hdfs.create(temporary);
                ParquetFileWriter writer =
                        CuratedPart.start(out, reader.getFileMetaData().getSchema())) {
            rows.add(file.key(), reader.getRecordCount());
            reader.appendTo(writer);
            writer.end(rows.metadata());
        }
        hdfs.publish(temporary, path);
        return new Part(kind, path, rows.all(), hdfs.length(path));
    }

    /**
     * Puts new columns beside those of a part with typed rows, whose values are taken as they are written there.
     *
     * @param typed a file with one row group
     * @param computed a file with one row group: the same rows in the same order
     * @param columns all columns; those that the computed file does not have are the typed ones
     */
    public Part beside(Path typed, Path computed, List<String> columns, String path) throws IOException {
        String temporary = hdfs.temporary(path);
        FooterRows rows = new FooterRows();
        try (Columns old = new Columns(typed);
                Columns made = new Columns(computed)) {
            long count = made.group().getRowCount();
            if (count != old.group().getRowCount()) {
                throw new IllegalStateException(count + " rows were computed, but the typed part has others");
            }
            List<Type> fields = columns.stream()
                    .map(name -> (made.has(name) ? made : old).schema().getType(name))
                    .toList();
            try (OutputStream out = hdfs.create(temporary);
                    ParquetFileWriter writer = CuratedPart.start(out, new MessageType("curated", fields))) {
                rows.add(file.key(), count);
                writer.startBlock(count);
                for (String column : columns) {
                    (made.has(column) ? made : old).append(column, writer);
                }
                writer.endBlock();
                writer.end(rows.metadata());
            }
        }
        hdfs.publish(temporary, path);
        return new Part(Part.Kind.CURATED, path, rows.all(), hdfs.length(path));
    }

    /** The columns of a file of this machine with one row group. */
    private static final class Columns implements AutoCloseable {
        private final ParquetFileReader reader;
        private final SeekableInputStream bytes;

        Columns(Path file) throws IOException {
            this.reader = PartFile.local(file).reader();
            this.bytes = PartFile.local(file).newStream();
        }

        BlockMetaData group() {
            return reader.getRowGroups().get(0);
        }

        MessageType schema() {
            return reader.getFileMetaData().getSchema();
        }

        boolean has(String column) {
            return schema().containsField(column);
        }

        /** Copies the written values of a column, with what helps to skip them. */
        void append(String column, ParquetFileWriter writer) throws IOException {
            for (ColumnChunkMetaData chunk : group().getColumns()) {
                if (chunk.getPath().toArray()[0].equals(column)) {
                    writer.appendColumnChunk(
                            schema().getColumnDescription(chunk.getPath().toArray()),
                            bytes,
                            chunk,
                            null,
                            reader.readColumnIndex(chunk),
                            reader.readOffsetIndex(chunk));
                }
            }
        }

        @Override
        public void close() throws IOException {
            reader.close();
            bytes.close();
        }
    }

    /** Writes a part without rows to a new file of this machine, so that only its columns count. */
    public static void empty(Path file, DatasetContract contract) throws IOException {
        try (OutputStream out = Files.newOutputStream(file);
                ParquetFileWriter writer = CuratedPart.start(out, PartSchema.curated(contract))) {
            writer.end(Map.of());
        }
    }

    /** Gives rejected rows one after the other. */
    public interface Rejects {
        void each(Taker taker) throws IOException;
    }

    /** Takes a rejected row. */
    public interface Taker {
        void take(RejectedRow row) throws IOException;
    }

    public Part quarantine(Rejects rejects, String path) throws IOException {
        String temporary = hdfs.temporary(path);
        long rows;
        try (HdfsOutput out = hdfs.create(temporary)) {
            QuarantinePart part = new QuarantinePart(out, QuarantinePart.Writers.PLAIN);
            rejects.each(row -> part.write(row, file));
            part.finish();
            out.hsync();
            rows = part.rows().all();
        }
        hdfs.publish(temporary, path);
        return new Part(Part.Kind.QUARANTINE, path, rows, hdfs.length(path));
    }
}
