package io.landfall.rows.stored;

import java.io.IOException;
import java.util.Objects;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/**
 * A place in one column of a row group, which only moves forward. It calls the decoders itself, so that it can skip many values
 * at once. Parts have flat columns and pages of version 1. It throws as {@link PartInput#decode} does.
 */
final class ColumnCursor {
    private final PartInput input;
    private final ColumnDescriptor column;
    private final CellType type;
    private final PrimitiveTypeName physical;
    private final boolean isOptional;
    private final PageReader pages;
    private final @Nullable Dictionary dictionary;
    /** The texts of the dictionary that were used so far. */
    private final byte[][] texts;

    private Page page;
    private long position;

    /** The decoders of a page, and the position behind its last row. */
    private record Page(RunLengthValues levels, ValuesReader values, boolean hasIds, long end) {}

    ColumnCursor(PartInput input, ColumnDescriptor column, CellType type, PageReader pages) throws IOException {
        this.input = input;
        this.column = column;
        this.type = type;
        this.physical = column.getPrimitiveType().getPrimitiveTypeName();
        this.isOptional = column.getMaxDefinitionLevel() > 0;
        this.pages = pages;
        DictionaryPage words = pages.readDictionaryPage();
        this.dictionary = words == null ? null : words.getEncoding().initDictionary(column, words);
        this.texts = new byte[words == null ? 0 : words.getDictionarySize()][];
        this.page = pageWith(0);
    }

    /** So many rows from a position on. */
    Cells read(long from, int size) {
        return input.decode(() -> {
            Cells cells = new Cells(type, size);
            for (int row = 0; row < size; ) {
                moveTo(from + row);
                int end = (int) Math.min(size, page.end() - from);
                take(cells, row, end);
                row = end;
            }
            return cells;
        });
    }

    /** The rows at ascending distances from a position. */
    Cells read(long from, int[] rows) {
        return input.decode(() -> {
            Cells cells = new Cells(type, rows.length);
            for (int row = 0; row < rows.length; row++) {
                moveTo(from + rows[row]);
                take(cells, row, row + 1);
            }
            return cells;
        });
    }

    private void moveTo(long wanted) throws IOException {
        if (wanted >= page.end()) {
            position = page.end();
            page = pageWith(wanted);
        }
        int rows = (int) (wanted - position);
        int values = isOptional ? page.levels().skipAndCount(rows) : rows;
        if (values > 0) {
            page.values().skip(values);
        }
        position = wanted;
    }

    /** Moves from the end of a page to the start of that with a row. */
    private Page pageWith(long row) throws IOException {
        DataPageV1 next = (DataPageV1) pages.readPage();
        while (position + next.getValueCount() <= row) {
            position += next.getValueCount();
            next = (DataPageV1) pages.readPage();
        }
        Encoding encoding = next.getValueEncoding();
        ByteBufferInputStream bytes = next.getBytes().toInputStream();
        if (isOptional && next.getDlEncoding() != Encoding.RLE) {
            throw new IOException("definition levels are encoded as " + next.getDlEncoding());
        }
        PackedBytes levels = new PackedBytes(bytes, isOptional ? BytesUtils.readIntLittleEndian(bytes) : 0);
        return new Page(
                new RunLengthValues(levels, 1),
                values(encoding, next.getValueCount(), bytes),
                encoding.usesDictionary(),
                position + next.getValueCount());
    }

    private ValuesReader values(Encoding encoding, int rows, ByteBufferInputStream bytes) throws IOException {
        if (encoding.usesDictionary()) {
            int width = bytes.available() > 0 ? bytes.read() : 0;
            return new RunLengthValues(new PackedBytes(bytes, bytes.available()), width);
        }
        if (encoding == Encoding.DELTA_BINARY_PACKED) {
            return new DeltaValues(new PackedBytes(bytes, bytes.available()), rows);
        }
        if (encoding == Encoding.PLAIN && physical == PrimitiveTypeName.BOOLEAN) {
            return RunLengthValues.ofBooleans(new PackedBytes(bytes, bytes.available()));
        }
        ValuesReader values = encoding.getValuesReader(column, ValuesType.VALUES);
        values.initFromPage(rows, bytes);
        return values;
    }

    private void take(Cells cells, int from, int to) {
        RunLengthValues levels = page.levels();
        ValuesReader values = page.values();
        boolean mayLackValues = isOptional && !levels.skipIfAllOnes(to - from);
        for (int row = from; row < to; row++) {
            if (mayLackValues && levels.readInteger() == 0) {
                cells.missing[row] = true;
                continue;
            }
            if (page.hasIds()) {
                lookUp(cells, row, values.readInteger());
                continue;
            }
            switch (physical) {
                case INT32 -> cells.numbers[row] = values.readInteger();
                case INT64 -> cells.numbers[row] = values.readLong();
                case DOUBLE -> cells.numbers[row] = Double.doubleToRawLongBits(values.readDouble());
                case FLOAT -> cells.numbers[row] = Double.doubleToRawLongBits(values.readFloat());
                case BOOLEAN -> cells.numbers[row] = values.readBoolean() ? 1 : 0;
                case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 ->
                    cells.setText(row, values.readBytes().getBytesUnsafe());
            }
        }
        position += to - from;
    }

    private void lookUp(Cells cells, int row, int id) {
        Dictionary words = Objects.requireNonNull(dictionary);
        switch (physical) {
            case INT32 -> cells.numbers[row] = words.decodeToInt(id);
            case INT64 -> cells.numbers[row] = words.decodeToLong(id);
            case DOUBLE -> cells.numbers[row] = Double.doubleToRawLongBits(words.decodeToDouble(id));
            case FLOAT -> cells.numbers[row] = Double.doubleToRawLongBits(words.decodeToFloat(id));
            case BOOLEAN -> cells.numbers[row] = words.decodeToBoolean(id) ? 1 : 0;
            case BINARY, FIXED_LEN_BYTE_ARRAY, INT96 -> {
                if (texts[id] == null) {
                    texts[id] = words.decodeToBinary(id).getBytesUnsafe();
                    cells.setText(row, texts[id]);
                } else {
                    cells.shareText(row, texts[id]);
                }
            }
        }
    }
}
