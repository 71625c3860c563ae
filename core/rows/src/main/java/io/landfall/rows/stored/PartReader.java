package io.landfall.rows.stored;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.format.parquet.ParquetCodecs;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.stored.CellType.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReadStoreImpl;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.example.DummyRecordConverter;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;

/** Streams a part as blocks. Only the columns that are used are read. It throws as {@link PartInput#decode} does. */
public final class PartReader implements AutoCloseable {
    private static final String FILE_ID = "_file_id";
    private static final String GENERATION = "_generation";
    private static final int BLOCK_ROWS = 4_096;

    private final PartInput input;
    private final ParquetFileReader reader;
    private final MessageType schema;
    private final Set<String> names = new HashSet<>();

    public PartReader(Hdfs hdfs, String path) {
        PartInput part = new PartInput(hdfs, path);
        this.input = part;
        this.reader = part.decode(() -> ParquetCodecs.OWN.open(part));
        this.schema = reader.getFileMetaData().getSchema();
        schema.getFields().forEach(field -> names.add(field.getName()));
        names.removeAll(Set.of(FILE_ID, GENERATION, Block.ROW));
    }

    public long rows() {
        return reader.getRecordCount();
    }

    public long cells() {
        return rows() * schema.getFieldCount();
    }

    /** The bounds that the footer gives for columns of texts without missing values. */
    public Map<String, TextBounds> textBounds() {
        Map<String, TextBounds> bounds = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        for (BlockMetaData group : reader.getRowGroups()) {
            for (ColumnChunkMetaData chunk : group.getColumns()) {
                String name = chunk.getPath().toDotString();
                Statistics<?> known = chunk.getStatistics();
                if (chunk.getPrimitiveType().getLogicalTypeAnnotation()
                                instanceof LogicalTypeAnnotation.StringLogicalTypeAnnotation
                        && known.hasNonNullValue()
                        && known.getNumNulls() == 0) {
                    bounds.merge(name, new TextBounds(known.getMinBytes(), known.getMaxBytes()), TextBounds::plus);
                } else {
                    unknown.add(name);
                }
            }
        }
        bounds.keySet().removeAll(unknown);
        return bounds;
    }

    /** A block is valid until the consumer returns. The values of other rows are skipped. */
    public void each(RowSet wanted, Consumer<Block> consumer) {
        for (int group = 0; group < reader.getRowGroups().size(); group++) {
            each(group, wanted, consumer);
        }
    }

    /** The same for all rows of one row group. */
    void each(int group, Consumer<Block> consumer) {
        each(group, RowSet.ALL, consumer);
    }

    private void each(int group, RowSet wanted, Consumer<Block> consumer) {
        long rows = reader.getRowGroups().get(group).getRowCount();
        Map<String, ColumnCursor> cursors = new HashMap<>();
        Function<String, ColumnCursor> cursor = name -> cursors.computeIfAbsent(name, any -> cursor(group, name));
        for (long next = 0; next < rows; next += BLOCK_ROWS) {
            long from = next;
            int size = (int) Math.min(BLOCK_ROWS, rows - from);
            Block all = new Block(size, names, name -> cursor.apply(name).read(from, size));
            if (wanted.equals(RowSet.ALL)) {
                consumer.accept(all);
                continue;
            }
            int[] some = wanted.indexesIn(all.rowNumbers());
            if (some.length == size) {
                consumer.accept(all);
            } else if (some.length > 0) {
                consumer.accept(new Block(
                        some.length,
                        names,
                        name -> name.equals(Block.ROW)
                                ? all.fetch(name).select(some)
                                : cursor.apply(name).read(from, some)));
            }
        }
    }

    ParquetMetadata footer() {
        return reader.getFooter();
    }

    /** The rows of some generations, by their keys. */
    public Map<String, List<Block>> byFile(Predicate<String> isWanted) {
        Map<String, List<Block>> files = new HashMap<>();
        each(RowSet.ALL, block -> {
            Cells ids = block.fetch(FILE_ID);
            long[] generations = block.fetch(GENERATION).numbers;
            int from = 0;
            for (int to = 1; to <= block.size(); to++) {
                if (to == block.size()
                        || generations[to] != generations[from]
                        || !Arrays.equals(ids.bytes(to), ids.bytes(from))) {
                    String key = ids.text(from) + "-g" + generations[from];
                    if (isWanted.test(key)) {
                        Block own = block.select(IntStream.range(from, to).toArray());
                        files.computeIfAbsent(key, any -> new ArrayList<>()).add(own.detached());
                    }
                    from = to;
                }
            }
        });
        return files;
    }

    /** Finds the rows of each generation in a row group, without a copy of each row's id. */
    void eachFile(int group, PartColumns.FileRows files) {
        ColumnReader ids = input.decode(() -> open(group, FILE_ID));
        ColumnReader generations = input.decode(() -> open(group, GENERATION));
        long rows = reader.getRowGroups().get(group).getRowCount();
        for (int from = 0; from < rows; ) {
            Binary id = ids.getBinary();
            int generation = generations.getInteger();
            int to = from;
            do {
                ids.consume();
                generations.consume();
                to++;
            } while (to < rows && id.equals(ids.getBinary()) && generation == generations.getInteger());
            files.take(id.toStringUsingUTF8() + "-g" + generation, from, to);
            from = to;
        }
    }

    private MessageType request(String name) {
        MessageType one = new MessageType(schema.getName(), schema.getType(name));
        reader.setRequestedSchema(one);
        return one;
    }

    private ColumnCursor cursor(int group, String name) {
        return input.decode(() -> {
            ColumnDescriptor column = request(name).getColumns().get(0);
            return new ColumnCursor(
                    input,
                    column,
                    typeOf(column.getPrimitiveType()),
                    reader.readRowGroup(group).getPageReader(column));
        });
    }

    private ColumnReader open(int group, String name) throws IOException {
        MessageType one = request(name);
        return new ColumnReadStoreImpl(
                        reader.readRowGroup(group),
                        new DummyRecordConverter(one).getRootConverter(),
                        one,
                        reader.getFileMetaData().getCreatedBy())
                .getColumnReader(one.getColumns().get(0));
    }

    static CellType typeOf(PrimitiveType type) {
        LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
        if (logical instanceof LogicalTypeAnnotation.DecimalLogicalTypeAnnotation decimal) {
            return new CellType(Kind.EXACT, decimal.getScale());
        }
        if (logical instanceof LogicalTypeAnnotation.TimestampLogicalTypeAnnotation time) {
            return new CellType(time.isAdjustedToUTC() ? Kind.INSTANT : Kind.LOCAL_TIMESTAMP, 0);
        }
        Kind kind = switch (type.getPrimitiveTypeName()) {
            case INT32 -> logical instanceof LogicalTypeAnnotation.DateLogicalTypeAnnotation ? Kind.DATE : Kind.EXACT;
            case INT64 -> logical instanceof LogicalTypeAnnotation.TimeLogicalTypeAnnotation ? Kind.TIME : Kind.EXACT;
            case DOUBLE, FLOAT -> Kind.DOUBLE;
            case BOOLEAN -> Kind.BOOLEAN;
            case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 -> Kind.TEXT;
        };
        return new CellType(kind, 0);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
