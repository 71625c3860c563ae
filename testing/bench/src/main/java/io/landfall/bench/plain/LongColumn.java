package io.landfall.bench.plain;

import io.landfall.bench.data.MissingNumbers;
import io.landfall.bench.plain.Parsers.FieldParser;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;
import org.apache.parquet.schema.Types;
import org.jspecify.annotations.Nullable;

/** A column whose values are stored as integers: INT64, DECIMAL, DATE, TIMESTAMP, BOOLEAN, and the bits of DOUBLE. */
final class LongColumn extends PlainColumn {
    private static final byte[] MISSING = MissingNumbers.WORD.getBytes(StandardCharsets.US_ASCII);

    private final PrimitiveTypeName primitive;
    private final @Nullable LogicalTypeAnnotation logical;
    private final FieldParser parser;
    private final boolean dictionary;
    private long[] values = new long[0];
    private boolean[] missing = new boolean[0];

    LongColumn(
            String name,
            boolean required,
            PrimitiveTypeName primitive,
            @Nullable LogicalTypeAnnotation logical,
            FieldParser parser,
            boolean dictionary) {
        super(name, required);
        this.primitive = primitive;
        this.logical = logical;
        this.parser = parser;
        this.dictionary = dictionary;
    }

    @Override
    PrimitiveType type() {
        var builder = Types.primitive(primitive, required ? Repetition.REQUIRED : Repetition.OPTIONAL);
        return logical == null ? builder.named(name) : builder.as(logical).named(name);
    }

    @Override
    void parse(Batch batch, int column) {
        if (values.length < batch.capacity) {
            values = new long[batch.capacity];
            missing = new boolean[batch.capacity];
        }
        byte[] data = batch.data;
        for (int row = 0; row < batch.rows; row++) {
            int start = batch.start(row, column);
            int end = batch.end(row, column);
            missing[row] = start == end
                    || (end - start == MISSING.length && Arrays.equals(data, start, end, MISSING, 0, MISSING.length));
            if (missing[row]) {
                if (required) {
                    batch.reject(row, column, REQUIRED);
                }
                continue;
            }
            long value = parser.parse(data, start, end);
            values[row] = value;
            if (value >= Parsers.TYPE && value <= Parsers.ABOVE_MAXIMUM) {
                batch.reject(
                        row, column, value == Parsers.TYPE ? TYPE : value == Parsers.BELOW_MINIMUM ? MINIMUM : MAXIMUM);
            }
        }
    }

    /** Values that come from elsewhere, with something added to each. */
    void setAll(int[] from, int rows, long added) {
        if (values.length < rows) {
            values = new long[from.length];
            missing = new boolean[from.length];
        }
        for (int row = 0; row < rows; row++) {
            values[row] = from[row] + added;
        }
    }

    long[] values() {
        return values;
    }

    boolean[] missing() {
        return missing;
    }

    @Override
    PlainPages pages() {
        return new PlainNumberPages(this, type(), dictionary);
    }

    @Override
    PlainColumn copy() {
        return new LongColumn(name, required, primitive, logical, parser, dictionary);
    }
}
