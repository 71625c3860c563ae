package io.landfall.engine.history.rows;

import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.rows.CellType.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.parquet.HadoopReadOptions;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReadStoreImpl;
import org.apache.parquet.example.DummyRecordConverter;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Streams a part as blocks. Only the columns that are used are read. It throws as {@link PartInput#decode} does. */
final class PartReader implements AutoCloseable {
    private static final String FILE_ID = "_file_id";
    private static final String GENERATION = "_generation";
    private static final int BLOCK_ROWS = 4_096;

    private final PartInput input;
    private final ParquetFileReader reader;
    private final MessageType schema;
    private final Set<String> names = new HashSet<>();

    PartReader(Hdfs hdfs, String path) {
        PartInput part = new PartInput(hdfs, path);
        this.input = part;
        this.reader = part.decode(() -> ParquetFileReader.open(
                part,
                HadoopReadOptions.builder(hdfs.configuration())
                        .usePageChecksumVerification(true)
                        .build()));
        this.schema = reader.getFileMetaData().getSchema();
        schema.getFields().forEach(field -> names.add(field.getName()));
        names.removeAll(Set.of(FILE_ID, GENERATION, Block.ROW));
    }

    long rows() {
        return reader.getRecordCount();
    }

    long cells() {
        return rows() * schema.getFieldCount();
    }

    /** A block is valid until the consumer returns. */
    void each(Consumer<Block> consumer) {
        for (int group = 0; group < reader.getRowGroups().size(); group++) {
            each(group, consumer);
        }
    }

    /** The same for one row group. */
    void each(int group, Consumer<Block> consumer) {
        long rows = reader.getRowGroups().get(group).getRowCount();
        Map<String, Cursor> cursors = new HashMap<>();
        for (long next = 0; next < rows; next += BLOCK_ROWS) {
            long from = next;
            int size = (int) Math.min(BLOCK_ROWS, rows - from);
            consumer.accept(new Block(size, names, name -> {
                Cursor cursor = cursors.computeIfAbsent(name, any -> input.decode(() -> open(group, name)));
                return input.decode(() -> cursor.read(from, size));
            }));
        }
    }

    ParquetMetadata footer() {
        return reader.getFooter();
    }

    /** All rows, by the key of their generation. */
    Map<String, List<Block>> byFile() {
        Map<String, List<Block>> files = new HashMap<>();
        each(block -> {
            Cells ids = block.fetch(FILE_ID);
            long[] generations = block.fetch(GENERATION).numbers;
            int from = 0;
            for (int to = 1; to <= block.size(); to++) {
                if (to == block.size()
                        || generations[to] != generations[from]
                        || !Arrays.equals(ids.bytes(to), ids.bytes(from))) {
                    files.computeIfAbsent(ids.text(from) + "-g" + generations[from], any -> new ArrayList<>())
                            .add(block.select(IntStream.range(from, to).toArray())
                                    .detached());
                    from = to;
                }
            }
        });
        return files;
    }

    /** Finds the rows of each generation in a row group, without a copy of each row's id. */
    void eachFile(int group, PartColumns.FileRows files) {
        ColumnReader ids = input.decode(() -> open(group, FILE_ID)).values;
        ColumnReader generations = input.decode(() -> open(group, GENERATION)).values;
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

    private Cursor open(int group, String name) throws IOException {
        MessageType one = new MessageType(schema.getName(), schema.getType(name));
        reader.setRequestedSchema(one);
        return new Cursor(new ColumnReadStoreImpl(
                        reader.readRowGroup(group),
                        new DummyRecordConverter(one).getRootConverter(),
                        one,
                        reader.getFileMetaData().getCreatedBy())
                .getColumnReader(one.getColumns().get(0)));
    }

    private static CellType typeOf(PrimitiveType type) {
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

    /** A place in one column of a row group. */
    private static final class Cursor {
        private final ColumnReader values;
        private long position;

        Cursor(ColumnReader values) {
            this.values = values;
        }

        Cells read(long from, int size) {
            int defined = values.getDescriptor().getMaxDefinitionLevel();
            for (; position < from; position++) {
                if (values.getCurrentDefinitionLevel() == defined) {
                    values.skip();
                }
                values.consume();
            }
            PrimitiveType type = values.getDescriptor().getPrimitiveType();
            Cells cells = new Cells(typeOf(type), size);
            for (int row = 0; row < size; row++) {
                if (values.getCurrentDefinitionLevel() == defined) {
                    take(type.getPrimitiveTypeName(), cells, row);
                } else {
                    cells.missing[row] = true;
                }
                values.consume();
            }
            position += size;
            return cells;
        }

        private void take(PrimitiveTypeName type, Cells cells, int row) {
            switch (type) {
                case INT32 -> cells.numbers[row] = values.getInteger();
                case INT64 -> cells.numbers[row] = values.getLong();
                case DOUBLE -> cells.numbers[row] = Double.doubleToRawLongBits(values.getDouble());
                case FLOAT -> cells.numbers[row] = Double.doubleToRawLongBits(values.getFloat());
                case BOOLEAN -> cells.numbers[row] = values.getBoolean() ? 1 : 0;
                case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 ->
                    cells.setText(row, values.getBinary().getBytesUnsafe());
            }
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
