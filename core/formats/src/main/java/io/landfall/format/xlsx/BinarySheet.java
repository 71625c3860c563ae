package io.landfall.format.xlsx;

import io.landfall.format.container.ZipParts;
import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.SharedTexts;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.poi.hssf.util.RKUtil;
import org.apache.poi.ss.formula.eval.ErrorEval;

/** Passes a sheet of a binary workbook to a builder. POI's own handler drops outlines, styles and merged ranges. */
final class BinarySheet {
    private static final int ROW = 0;
    private static final int PACKED_NUMBER = 2;
    private static final int ERROR = 3;
    private static final int BOOLEAN = 4;
    private static final int NUMBER = 5;
    private static final int TEXT = 6;
    private static final int SHARED_TEXT = 7;
    private static final int TEXT_FORMULA = 8;
    private static final int NUMBER_FORMULA = 9;
    private static final int BOOLEAN_FORMULA = 10;
    private static final int ERROR_FORMULA = 11;

    /** These repeat the types 1 to 7 without a column, for a cell that directly follows another. */
    private static final int FIRST_SHORT = 12;

    private static final int LAST_SHORT = 18;
    private static final int RICH_TEXT = 62;
    private static final int END_OF_CELLS = 146;
    private static final int MERGE = 176;

    /** The tokens of SUM or SUBTOTAL of one range, in hexadecimal. */
    private static final Pattern SUM =
            Pattern.compile("[246]5.{24}(1910.{4}|[246]2010400)|1e(09|6d)00[246]5.{24}[246]2025801");

    private static final int SUM_BYTES = 17;
    private static final int SUBTOTAL_BYTES = 20;

    private final SharedTexts strings;
    private final BinaryBook shared;
    private final CellFormats formats;
    private final BookBuilder book;
    private boolean isComplete;

    BinarySheet(SharedTexts strings, BinaryBook shared, BookBuilder book) {
        this.strings = strings;
        this.shared = shared;
        this.formats = shared.formats();
        this.book = book;
    }

    void read(ZipParts parts, String part) throws IOException {
        IntStream types =
                IntStream.concat(IntStream.rangeClosed(ROW, LAST_SHORT), IntStream.of(RICH_TEXT, END_OF_CELLS, MERGE));
        BinaryPart.read(parts, part, types, this::take);
        if (!isComplete) {
            throw new EOFException();
        }
    }

    private void take(int type, ByteBuffer record) throws IOException {
        if (type == ROW) {
            int flags = record.get(11);
            book.row(record.getInt() + 1, (flags & 0x10) != 0);
            book.outline(flags & 7);
        } else if (type == MERGE) {
            book.merge(record.getInt() + 1, record.getInt() + 1, record.getInt(), record.getInt());
        } else if (type == END_OF_CELLS) {
            isComplete = true;
        } else if (type >= FIRST_SHORT && type <= LAST_SHORT) {
            cell(type - FIRST_SHORT + 1, book.column() + 1, record);
        } else {
            cell(type, record.getInt(), record);
        }
    }

    private void cell(int type, int column, ByteBuffer record) throws IOException {
        book.cell(column);
        int style = record.getInt() & 0xFFFFFF;
        book.style(formats.text(style));
        if (type >= TEXT_FORMULA && type <= ERROR_FORMULA) {
            book.formula(type == NUMBER_FORMULA && isSumOfCellsAbove(record));
        }
        switch (type) {
            case PACKED_NUMBER -> number(RKUtil.decodeNumber(record.getInt()), style);
            case NUMBER, NUMBER_FORMULA -> number(record.getDouble(), style);
            case ERROR, ERROR_FORMULA -> book.value(CellType.ERROR, ErrorEval.getText(record.get()));
            case BOOLEAN, BOOLEAN_FORMULA -> book.value(CellType.BOOLEAN, String.valueOf(record.get() != 0));
            case TEXT, TEXT_FORMULA -> book.value(CellType.TEXT, BinaryPart.text(record));
            case RICH_TEXT -> book.value(CellType.TEXT, shared.richText(record));
            case SHARED_TEXT -> strings.put(record.getInt(), book);
            default -> book.noValue();
        }
    }

    private void number(double number, int style) {
        book.number(number == 0 ? "0" : Double.toString(number), formats.of(style));
    }

    /** The tokens follow the value, the flags and their length. A range is two rows and two columns, before the function. */
    private boolean isSumOfCellsAbove(ByteBuffer record) {
        int start = record.position() + Double.BYTES + Short.BYTES + Integer.BYTES;
        int length = record.getInt(start - Integer.BYTES);
        if (length != SUM_BYTES && length != SUBTOTAL_BYTES) {
            return false;
        }
        byte[] tokens = new byte[length];
        record.get(start, tokens);
        int function = start + length - 4;
        return SUM.matcher(HexFormat.of().formatHex(tokens)).matches()
                && record.getInt(function - 8) + 1 < book.line()
                && record.getChar(function - 4) % BookBuilder.MAX_COLUMNS == book.column()
                && record.getChar(function - 2) % BookBuilder.MAX_COLUMNS == book.column();
    }
}
