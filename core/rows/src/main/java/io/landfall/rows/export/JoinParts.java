package io.landfall.rows.export;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.sender.Senders;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.storage.CuratedPart;
import io.landfall.rows.storage.FooterRows;
import io.landfall.rows.storage.SnappyPageCompressor;
import io.landfall.rows.storage.schema.PartSchema;
import io.landfall.rows.stored.OrderedRows;
import io.landfall.rows.stored.PartColumns;
import io.landfall.rows.stored.RowShape;
import io.landfall.totals.table.RowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.column.page.PageWriter;
import org.apache.parquet.column.statistics.LongStatistics;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;

/** The rows that count. Where all rows of a row group do, its columns are copied into Parquet without decoding them. */
public final class JoinParts implements JoinedRows {
    private static final ParquetProperties PROPERTIES =
            ParquetProperties.builder().build();

    private final Hdfs hdfs;
    private final RowShape shape;
    private final Senders senders;
    private final boolean hasSql;
    private final Map<String, CountingFile> files = new LinkedHashMap<>();
    private final Set<String> paths = new LinkedHashSet<>();
    private final List<JoinedColumn> columns;
    private final MessageType schema;
    private final SnappyPageCompressor compressor = new SnappyPageCompressor();

    /** Rows are in the order of these files, except that those of a shared part stay together in Parquet. */
    public JoinParts(Hdfs hdfs, DatasetContract contract, List<CountingFile> counting) throws IOException {
        this.hdfs = hdfs;
        this.senders = contract.senders();
        this.shape = new RowShape(new RelationRules(contract));
        this.hasSql = contract.sql().isPresent();
        for (CountingFile file : counting) {
            files.put(file.entry().file().key(), file);
            file.entry().parts(Part.Kind.CURATED).forEach(part -> paths.add(part.path()));
        }
        Set<MessageType> stored = new LinkedHashSet<>();
        for (String path : paths) {
            try (PartColumns part = new PartColumns(hdfs, path)) {
                stored.add(part.footer().getFileMetaData().getSchema());
            }
        }
        this.columns = JoinedColumn.of(
                contract,
                stored,
                counting.stream().anyMatch(file -> file.lines().hasSheets()),
                senders.columns().isEmpty()
                        && counting.stream().map(this::sender).distinct().count() > 1);
        this.schema = new MessageType(
                "rows", columns.stream().<Type>map(JoinedColumn::type).toList());
    }

    private String sender(CountingFile file) {
        return senders.nameOf(file.version().sender());
    }

    @Override
    public List<JoinedColumn> columns() {
        return columns;
    }

    @Override
    public long copy(RowWriter writer) throws IOException {
        List<CountingFile> all = List.copyOf(files.values());
        OrderedRows rows = new OrderedRows(
                hdfs, shape, all.stream().map(CountingFile::entry).toList(), Part.Kind.CURATED, MEMORY);
        Map<String, PrimitiveType> types = JoinedColumn.types(columns);
        boolean hasSheets = types.containsKey(JoinedColumn.SHEET);
        boolean hasSenders = types.containsKey(JoinedColumn.SENDER);
        long[] count = new long[1];
        for (int i = 0; i < all.size(); i++) {
            CountingFile file = all.get(i);
            String sender = sender(file);
            rows.read(i, RowSet.ALL.minus(file.ended()), types, (number, values) -> {
                int last = values.length - 1;
                if (hasSenders) {
                    values[last--] = sender;
                }
                values[last--] = file.lines().line(number);
                if (hasSheets) {
                    values[last--] = file.lines().sheet(number);
                }
                values[last] = file.version().name();
                writer.add(values);
                count[0]++;
            });
        }
        return count[0];
    }

    @Override
    public long write(OutputStream out) throws IOException {
        ParquetFileWriter writer = CuratedPart.start(out, schema);
        long rows = 0;
        for (String path : paths) {
            try (PartColumns part = new PartColumns(hdfs, path);
                    SeekableInputStream bytes = part.open()) {
                for (int group = 0; group < part.footer().getBlocks().size(); group++) {
                    rows += new Group(part, bytes, group).write(writer);
                }
            }
        }
        writer.end(Map.of());
        return rows;
    }

    private interface Pages {
        void write(ColumnDescriptor column, PageWriter pages) throws IOException;
    }

    /** A row group of a part. */
    private final class Group {
        private final PartColumns part;
        private final SeekableInputStream bytes;
        private final int index;
        private final BlockMetaData block;
        private final RowOrigins origins = new RowOrigins();

        Group(PartColumns part, SeekableInputStream bytes, int index) {
            this.part = part;
            this.bytes = bytes;
            this.index = index;
            this.block = part.footer().getBlocks().get(index);
            Optional<String> only = FooterRows.read(
                            part.footer().getFileMetaData().getKeyValueMetaData())
                    .onlyFile();
            long[] numbers = only.flatMap(any -> consecutiveNumbers()).orElseGet(() -> part.rowNumbers(index));
            PartColumns.FileRows adding = (key, from, to) -> {
                CountingFile file = files.get(key);
                if (file != null) {
                    origins.add(file, numbers, from, to);
                }
            };
            only.ifPresentOrElse(key -> adding.take(key, 0, numbers.length), () -> part.eachFile(index, adding));
        }

        /** The numbers of one file's rows, if the footer shows that none is left out. SQL may change their order. */
        private Optional<long[]> consecutiveNumbers() {
            return block.getColumns().stream()
                    .filter(chunk -> !hasSql && chunk.getPath().toDotString().equals(PartSchema.ROW))
                    .map(chunk -> (LongStatistics) chunk.getStatistics())
                    .filter(rows -> rows.hasNonNullValue() && rows.getMax() - rows.getMin() + 1 == block.getRowCount())
                    .map(rows ->
                            LongStream.rangeClosed(rows.getMin(), rows.getMax()).toArray())
                    .findFirst();
        }

        int write(ParquetFileWriter writer) throws IOException {
            int rows = origins.counting().cardinality();
            if (rows == 0) {
                return 0;
            }
            Map<String, ColumnChunkMetaData> chunks = new HashMap<>();
            block.getColumns().forEach(chunk -> chunks.put(chunk.getPath().toDotString(), chunk));
            writer.startBlock(rows);
            for (JoinedColumn column : columns) {
                switch (column.name()) {
                    case JoinedColumn.FILE -> encode(writer, column, origins::writeFiles);
                    case JoinedColumn.SHEET -> encode(writer, column, origins::writeSheets);
                    case JoinedColumn.LINE -> encode(writer, column, origins::writeLines);
                    case JoinedColumn.SENDER ->
                        encode(
                                writer,
                                column,
                                (target, pages) -> origins.writeOfFiles(target, pages, JoinParts.this::sender));
                    default -> write(writer, column, Optional.ofNullable(chunks.get(column.name())), rows);
                }
            }
            writer.endBlock();
            return rows;
        }

        private void write(ParquetFileWriter writer, JoinedColumn column, Optional<ColumnChunkMetaData> chunk, int rows)
                throws IOException {
            Optional<PrimitiveType> stored = chunk.map(ColumnChunkMetaData::getPrimitiveType);
            boolean hasType = stored.filter(type -> JoinedColumn.haveSameValues(type, column.type()))
                    .isPresent();
            if (hasType
                    && rows == block.getRowCount()
                    && stored.orElseThrow().isRepetition(column.type().getRepetition())) {
                writer.appendColumnChunk(
                        descriptor(column), bytes, renamed(chunk.orElseThrow(), column), null, null, null);
                return;
            }
            encode(writer, column, (target, pages) -> {
                ColumnWriteStore store =
                        PROPERTIES.newColumnWriteStore(new MessageType("rows", column.type()), any -> pages);
                part.copy(
                        index,
                        column.name(),
                        origins.counting(),
                        Optional.of(shape).filter(any -> !hasType && stored.isPresent()),
                        target,
                        store);
                store.flush();
            });
        }
    }

    private ColumnDescriptor descriptor(JoinedColumn column) {
        return schema.getColumnDescription(new String[] {column.header()});
    }

    private void encode(ParquetFileWriter writer, JoinedColumn column, Pages values) throws IOException {
        try (ColumnChunkPageWriteStore pages = new ColumnChunkPageWriteStore(
                compressor,
                new MessageType("rows", column.type()),
                new HeapByteBufferAllocator(),
                PROPERTIES.getColumnIndexTruncateLength(),
                PROPERTIES.getPageWriteChecksumEnabled())) {
            values.write(descriptor(column), pages.getPageWriter(descriptor(column)));
            pages.flushToFileWriter(writer);
        }
    }

    private static ColumnChunkMetaData renamed(ColumnChunkMetaData chunk, JoinedColumn column) {
        return ColumnChunkMetaData.get(
                ColumnPath.get(column.header()),
                column.type(),
                chunk.getCodec(),
                chunk.getEncodingStats(),
                chunk.getEncodings(),
                chunk.getStatistics(),
                chunk.getFirstDataPageOffset(),
                chunk.getDictionaryPageOffset(),
                chunk.getValueCount(),
                chunk.getTotalSize(),
                chunk.getTotalUncompressedSize());
    }
}
