package io.landfall.rows.storage;

import io.landfall.contract.ledger.Part;
import io.landfall.format.parquet.ParquetCodecs;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.schema.PartSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.hadoop.ParquetReader;
import org.apache.parquet.hadoop.api.InitContext;
import org.apache.parquet.hadoop.api.ReadSupport;
import org.apache.parquet.hadoop.example.GroupReadSupport;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type;

/** Reads stored rows value by value. */
public final class ReadValues {
    private ReadValues() {}

    /** Takes a value. */
    @FunctionalInterface
    public interface Taker {
        /**
         * Takes one.
         *
         * @param row number in the file
         * @param value a text, or a number, also for days, times and true or false; empty if it is missing
         */
        void take(long row, String column, Optional<Object> value);
    }

    /** Begins a reader of a part's rows. */
    static ParquetReader.Builder<Group> rows(Hdfs hdfs, String part) {
        return new ParquetReader.Builder<Group>(new PartFile(hdfs, part), new PlainParquetConfiguration()) {
            @Override
            protected ReadSupport<Group> getReadSupport() {
                return new AllColumns();
            }
        }.withCodecFactory(ParquetCodecs.OWN);
    }

    /** Its base class would make a configuration of Hadoop. */
    private static final class AllColumns extends GroupReadSupport {
        @Override
        public ReadContext init(InitContext context) {
            return new ReadContext(context.getFileSchema());
        }
    }

    /** Passes all values of some parts on. */
    public static void each(Hdfs hdfs, List<Part> parts, Taker taker) throws IOException {
        for (Part part : parts) {
            try (ParquetReader<Group> rows = rows(hdfs, part.path()).build()) {
                for (Group row = rows.read(); row != null; row = rows.read()) {
                    long number = row.getLong(PartSchema.ROW, 0);
                    for (Type field : row.getType().getFields()) {
                        boolean isThere = row.getFieldRepetitionCount(field.getName()) > 0;
                        taker.take(
                                number,
                                field.getName(),
                                isThere ? Optional.of(value(row, field.asPrimitiveType())) : Optional.empty());
                    }
                }
            }
        }
    }

    /** The rows of a small further table, with the values by column. Integers stay integers; Landfall's own columns are left out. */
    public static List<Map<String, Optional<Object>>> table(Hdfs hdfs, Part part) throws IOException {
        List<Map<String, Optional<Object>>> table = new ArrayList<>();
        try (ParquetReader<Group> rows = rows(hdfs, part.path()).build()) {
            for (Group row = rows.read(); row != null; row = rows.read()) {
                Map<String, Optional<Object>> values = new LinkedHashMap<>();
                for (Type field : row.getType().getFields()) {
                    values.put(field.getName(), cell(row, field.asPrimitiveType()));
                }
                values.keySet().removeIf(name -> name.startsWith("_"));
                table.add(values);
            }
        }
        return table;
    }

    private static Optional<Object> cell(Group row, PrimitiveType type) {
        if (row.getFieldRepetitionCount(type.getName()) == 0) {
            return Optional.empty();
        }
        boolean isInteger = type.getPrimitiveTypeName() == PrimitiveType.PrimitiveTypeName.INT64
                && !(type.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation);
        return Optional.of(isInteger ? row.getLong(type.getName(), 0) : value(row, type));
    }

    private static Object value(Group row, PrimitiveType type) {
        String name = type.getName();
        int scale = type.getLogicalTypeAnnotation() instanceof DecimalLogicalTypeAnnotation decimal
                ? decimal.getScale()
                : 0;
        return switch (type.getPrimitiveTypeName()) {
            case INT32 -> row.getInteger(name, 0) / Math.pow(10, scale);
            case INT64 -> row.getLong(name, 0) / Math.pow(10, scale);
            case DOUBLE -> row.getDouble(name, 0);
            case BOOLEAN -> row.getBoolean(name, 0) ? 1.0 : 0.0;
            default -> row.getString(name, 0);
        };
    }
}
