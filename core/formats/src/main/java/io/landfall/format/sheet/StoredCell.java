package io.landfall.format.sheet;

import io.landfall.format.record.CellType;
import io.landfall.format.record.RowMarks;
import io.landfall.format.text.EightBytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * The bytes of a block. A row is its number with its marks, and its length, four bytes each, and then its cells. A cell is its column (two
 * bytes), type, flags, the length of its text (four bytes), and that text in UTF-8.
 */
final class StoredCell {

    /** Bytes before the cells of a row, and before the text of a cell. */
    static final int HEAD = 8;

    /** Flag of a formula. */
    static final int CALCULATED = 1;

    /** Flag of a formula that adds up cells above its own. */
    static final int SUM = 2;

    /** Flag of the cell that stands for the rest of a row that is too long. */
    static final int CUT = 4;

    /** Above the number of a row, one bit is for bold type, three are for the outline and six for the indent. */
    private static final int LINE_BITS = 21;

    private static final int MAX_OUTLINE = 7;
    private static final int MAX_INDENT = 63;

    /** A double holds so many digits exactly. */
    private static final int MAX_PLAIN_LENGTH = 15;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final CellType[] TYPES = CellType.values();

    private StoredCell() {}

    static void putRow(byte[] data, int at, int line, int length) {
        WORDS.set(data, at, ((long) length << 32) | line);
    }

    @SuppressWarnings("EnumOrdinal") // blocks never outlive the process
    static void put(byte[] data, int at, int column, CellType type, int flags, int length) {
        putRow(data, at, column | (type.ordinal() << 16) | (flags << 24), length);
    }

    /** Adds marks to a row that was put. */
    static void mark(byte[] data, int at, RowMarks marks) {
        long bits = (marks.bold() ? 1L : 0L)
                | ((long) Math.min(marks.outline(), MAX_OUTLINE) << 1)
                | ((long) Math.min(marks.indent(), MAX_INDENT) << 4);
        WORDS.set(data, at, EightBytes.at(data, at) | (bits << LINE_BITS));
    }

    static RowMarks marks(byte[] data, int at) {
        int bits = (int) EightBytes.at(data, at) >>> LINE_BITS;
        return bits == 0 ? RowMarks.NONE : new RowMarks((bits >> 1) & MAX_OUTLINE, bits >> 4, (bits & 1) != 0);
    }

    static int line(byte[] data, int at) {
        return (int) EightBytes.at(data, at) & ((1 << LINE_BITS) - 1);
    }

    static int length(byte[] data, int at) {
        return (int) (EightBytes.at(data, at) >>> 32);
    }

    /** Where a row or a cell ends. */
    static int end(byte[] data, int at) {
        return at + HEAD + length(data, at);
    }

    static int column(byte[] data, int at) {
        return (int) EightBytes.at(data, at) & 0xFFFF;
    }

    static CellType type(byte[] data, int at) {
        return TYPES[data[at + 2]];
    }

    static int flags(byte[] data, int at) {
        return data[at + 3];
    }

    /** The value of a number that has only a few digits, a minus and a point; otherwise NaN. */
    static double plainNumber(byte[] data, int at) {
        if (length(data, at) > MAX_PLAIN_LENGTH) {
            return Double.NaN;
        }
        boolean isNegative = data[at + HEAD] == '-';
        int end = end(data, at);
        long digits = 0;
        long divisor = 0;
        for (int i = at + HEAD + (isNegative ? 1 : 0); i < end; i++) {
            if (data[i] >= '0' && data[i] <= '9') {
                digits = 10 * digits + data[i] - '0';
                divisor *= 10;
            } else if (data[i] == '.') {
                divisor = 1;
            } else {
                return Double.NaN;
            }
        }
        return (double) (isNegative ? -digits : digits) / (double) Math.max(1, divisor);
    }

    static String text(byte[] data, int at) {
        return new String(data, at + HEAD, length(data, at), StandardCharsets.UTF_8);
    }
}
