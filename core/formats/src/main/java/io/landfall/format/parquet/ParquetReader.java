package io.landfall.format.parquet;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.ExpansionLimit;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.api.GroupConverter;
import org.apache.parquet.io.api.RecordMaterializer;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/**
 * Reads the rows of a Parquet file, with only the columns that the contract declares. A record's line is its number in
 * the file; its raw text is JSON.
 */
public final class ParquetReader implements RecordReader {
    private static final long MAX_ROW_GROUP = 256L << 20;
    private static final int MAX_SCHEMA_DEPTH = 64;

    private final Original original;
    private final RecordBuilder record;
    private final ExpansionLimit expansion;
    private final ParquetFileReader file;
    private final MessageType schema;
    private final MessageType wanted;
    private Optional<PageReadStore> pages = Optional.empty();
    private Optional<org.apache.parquet.io.RecordReader<RecordBuilder>> rows = Optional.empty();
    private int group;
    private long left;
    private long number;

    /** Reads the footer. */
    public ParquetReader(Original original, DatasetContract contract, ExpansionLimit expansion) throws IOException {
        this.original = original;
        this.record = new RecordBuilder(contract, true);
        this.expansion = expansion;
        ParquetFileReader opened = open();
        this.file = opened;
        try {
            this.schema = opened.getFileMetaData().getSchema();
            checkDepth(schema, 0);
            this.wanted = new MessageType(
                    schema.getName(),
                    schema.getFields().stream()
                            .filter(field ->
                                    record.paths().root().child(field.getName()).isPresent())
                            .toList());
            if (wanted.getFieldCount() > 0) {
                opened.setRequestedSchema(wanted);
            }
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw classified(e);
        }
    }

    private ParquetFileReader open() throws IOException {
        try {
            ParquetFooterCheck.check(original);
            return ParquetCodecs.LIMITED.open(new ParquetInputFile(original));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw classified(e);
        }
    }

    private static IOException classified(Throwable failure) {
        return DecoderFailures.classify(failure, Message.of("parquet.file"), Message.of("format.export-again"));
    }

    private static void checkDepth(GroupType type, int depth) throws IOException {
        if (depth > MAX_SCHEMA_DEPTH) {
            throw new IOException("its columns are nested deeper than " + MAX_SCHEMA_DEPTH + " levels");
        }
        for (Type field : type.getFields()) {
            if (!field.isPrimitive()) {
                checkDepth(field.asGroupType(), depth + 1);
            }
        }
    }

    @Override
    public List<String> fields() {
        return record.paths().names();
    }

    @Override
    public List<String> unexpected() {
        return record.paths()
                .unexpected(schema.getFields().stream().map(Type::getName).toList());
    }

    @Override
    public List<String> missing() {
        return record.paths().missing(name -> schema.containsField(name) || reaches(schema, name.split("\\.", -1), 0));
    }

    private static boolean reaches(GroupType type, String[] steps, int step) {
        if (!type.containsField(steps[step])) {
            return false;
        }
        Type field = type.getType(steps[step]);
        if (step == steps.length - 1) {
            return true;
        }
        return !field.isPrimitive()
                && !field.isRepetition(Type.Repetition.REPEATED)
                && reaches(field.asGroupType(), steps, step + 1);
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        try {
            while (!sink.isFull()) {
                if (left == 0 && !nextGroup()) {
                    return false;
                }
                left--;
                number++;
                expansion.record();
                record.begin();
                if (wanted.getFieldCount() == 0) {
                    record.startObject();
                    record.endObject();
                } else {
                    rows.orElseThrow().read();
                }
                record.finish(number, sink);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            throw classified(e);
        }
    }

    /** Moves to the next row group with rows. */
    private boolean nextGroup() throws IOException {
        pages.ifPresent(PageReadStore::close);
        pages = Optional.empty();
        while (left == 0) {
            if (group == file.getRowGroups().size()) {
                return false;
            }
            BlockMetaData metadata = file.getRowGroups().get(group);
            checkPlace(metadata);
            left = metadata.getRowCount();
            if (left > 0 && wanted.getFieldCount() > 0) {
                PageReadStore read = new ParquetPages(file.readRowGroup(group));
                pages = Optional.of(read);
                MessageColumnIO columns = new ColumnIOFactory().getColumnIO(wanted, schema);
                rows = Optional.of(columns.getRecordReader(read, new Materializer(record, wanted, expansion)));
            }
            group++;
        }
        return true;
    }

    /** Checks that column chunks lie within the file, and that a row group fits into memory. */
    private void checkPlace(BlockMetaData metadata) throws IOException {
        long bytes = 0;
        if (metadata.getRowCount() < 0) {
            throw new IOException("a row group declares " + metadata.getRowCount() + " rows");
        }
        for (ColumnChunkMetaData chunk : metadata.getColumns()) {
            long start = chunk.getStartingPos();
            if (start < 4 || chunk.getTotalSize() < 0 || start > original.length() - chunk.getTotalSize()) {
                throw new IOException("a column lies outside of it");
            }
            if (wanted.containsField(chunk.getPath().toArray()[0])) {
                ParquetCodecs.LIMITED.getDecompressor(chunk.getCodec());
                bytes += chunk.getTotalSize();
            }
        }
        if (bytes > MAX_ROW_GROUP) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG,
                    Message.of("parquet.long-row-group").with("bytes", bytes).with("max", MAX_ROW_GROUP));
        }
        for (ColumnChunkMetaData chunk : metadata.getColumns()) {
            if (wanted.containsField(chunk.getPath().toArray()[0])) {
                ParquetColumnCheck.check(original, chunk);
            }
        }
    }

    @Override
    public void close() throws IOException {
        pages.ifPresent(PageReadStore::close);
        file.close();
        if (original instanceof Closeable temporary) {
            temporary.close();
        }
    }

    private static final class Materializer extends RecordMaterializer<RecordBuilder> {
        private final RecordBuilder record;
        private final ParquetGroupConverter root;

        Materializer(RecordBuilder record, MessageType schema, ExpansionLimit expansion) {
            this.record = record;
            this.root = ParquetGroupConverter.root(record, schema, expansion);
        }

        @Override
        public RecordBuilder getCurrentRecord() {
            return record;
        }

        @Override
        public GroupConverter getRootConverter() {
            return root;
        }
    }
}
