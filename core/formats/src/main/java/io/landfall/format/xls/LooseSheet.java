package io.landfall.format.xls;

import io.landfall.format.sheet.BookFormat;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CodepageRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.MulRKRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.RKRecord;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.util.LittleEndian;

/**
 * Rewrites a file that is a single sheet without a workbook as a workbook of Excel 5. Excel 2 to 4 write such files (BIFF2 to
 * BIFF4), and so do the exports of many programs, which mix the records of these versions and of Excel 5.
 */
final class LooseSheet {
    /** A BOF record of any version before Excel 97, with the type of a worksheet. */
    private static final Pattern START =
            Pattern.compile("(?s)\\x09(\\x00[\\x04\\x06]|[\\x02\\x04\\x08][\\x06\\x08])\\x00.[^\\x06]\\x10\\x00");

    // The records of the version in their name, and of later ones unless these have their own.
    private static final int BOF_2 = 0x09;
    private static final int BOF_3 = 0x209;
    private static final int BOF_4 = 0x409;
    private static final int INTEGER_2 = 0x02;
    private static final int NUMBER_2 = 0x03;
    private static final int LABEL_2 = 0x04;
    private static final int BOOLEAN_2 = 0x05;
    private static final int STRING_2 = 0x07;
    private static final int FORMAT_2 = 0x1E;
    private static final int FORMULA_3 = 0x206;
    private static final int FORMULA_4 = 0x406;
    private static final int FONT_3 = 0x231;
    private static final int STYLE_3 = 0x243;
    private static final int STYLE_4 = 0x443;

    /** A cell of Excel 2 has font and format in one byte. Each of its values gets a style, before those of the file. */
    private static final int OWN_STYLES = 256;

    /** Row and column take the bytes before the style of a cell. */
    private static final int STYLE_AT = 4;

    private static final int VALUE_AT = 6;
    private static final int VALUE_AT_2 = 7;
    private static final int FORMULA_LENGTH_AT = 16;

    private final ByteArrayOutputStream workbook = new ByteArrayOutputStream();
    private final ByteArrayOutputStream sheet = new ByteArrayOutputStream();
    private final int version;
    private int formats;

    private LooseSheet(int version) {
        this.version = version;
    }

    /** Whether a file with these first bytes, a character for each, is such a sheet. */
    static boolean begins(String head) {
        return START.matcher(head).lookingAt();
    }

    /** The records of a workbook with this one sheet. */
    static byte[] asWorkbook(byte[] file) throws IOException {
        LooseSheet loose = new LooseSheet(LittleEndian.getUShort(file, 0));
        put(loose.workbook, BOFRecord.sid, shorts(OldRecords.VERSION, BOFRecord.TYPE_WORKBOOK, 0, 0));
        put(loose.sheet, BOFRecord.sid, shorts(OldRecords.VERSION, BOFRecord.TYPE_WORKSHEET, 0, 0));
        for (int style = 0; style < OWN_STYLES; style++) {
            put(loose.workbook, ExtendedFormatRecord.sid, shorts(0, style & 0x3F));
        }
        loose.read(file);
        put(loose.workbook, BoundSheetRecord.sid, shorts(0, 0, 0), "\6Sheet1".getBytes(StandardCharsets.US_ASCII));
        put(loose.workbook, EOFRecord.sid);
        put(loose.sheet, EOFRecord.sid);
        loose.sheet.writeTo(loose.workbook);
        return loose.workbook.toByteArray();
    }

    /** A chart inside the sheet begins and ends in the same way, and is skipped. */
    private void read(byte[] file) throws IOException {
        int depth = 0;
        int at = 0;
        do {
            int start = at + Integer.BYTES;
            if (start > file.length || start + LittleEndian.getUShort(file, at + 2) > file.length) {
                throw new EOFException();
            }
            int type = LittleEndian.getUShort(file, at);
            at = start + LittleEndian.getUShort(file, at + 2);
            switch (type) {
                case BOF_2, BOF_3, BOF_4, BOFRecord.sid -> depth++;
                case EOFRecord.sid -> depth--;
                case FilePassRecord.sid -> throw BookFormat.password();
                default -> {
                    if (depth == 1) {
                        take(type, Arrays.copyOfRange(file, start, at));
                    }
                }
            }
        } while (depth > 0);
    }

    private void take(int type, byte[] data) {
        boolean isExcel5 = version == BOFRecord.sid;
        switch (type) {
            case CodepageRecord.sid, DateWindow1904Record.sid, ExtendedFormatRecord.sid -> put(workbook, type, data);
            case STYLE_3, STYLE_4 -> put(workbook, ExtendedFormatRecord.sid, shorts(data[0] & 0xFF, data[1] & 0xFF));
            case FontRecord.sid, FONT_3 -> {
                int weight = (data[2] & 1) == 1 ? 700 : 400;
                put(workbook, FontRecord.sid, isExcel5 ? data : shorts(0, 0, 0, weight));
            }
            case FORMAT_2 -> put(workbook, FormatRecord.sid, shorts(formats++), data);
            case FormatRecord.sid ->
                put(workbook, type, isExcel5 ? Arrays.copyOf(data, 2) : shorts(formats++), from(data, 2));
            case RowRecord.sid, StringRecord.sid -> put(sheet, type, data);
            case STRING_2 -> put(sheet, StringRecord.sid, shorts(data[0] & 0xFF), from(data, 1));
            default -> takeCell(type, data);
        }
    }

    private void takeCell(int type, byte[] data) {
        switch (type) {
            case NumberRecord.sid, RKRecord.sid, LabelRecord.sid, BoolErrRecord.sid, XlsRecords.RICH_LABEL ->
                put(sheet, type, place(data, 0), from(data, VALUE_AT));
            case MulRKRecord.sid -> {
                for (int at = 0; at + STYLE_AT + VALUE_AT < data.length; at += VALUE_AT) {
                    put(sheet, RKRecord.sid, place(data, at), Arrays.copyOfRange(data, at + VALUE_AT, at + 10));
                }
            }
            case INTEGER_2 -> {
                byte[] number = new byte[Double.BYTES];
                LittleEndian.putDouble(number, 0, LittleEndian.getUShort(data, VALUE_AT_2));
                put(sheet, NumberRecord.sid, placeOfExcel2(data), number);
            }
            case NUMBER_2 -> put(sheet, NumberRecord.sid, placeOfExcel2(data), from(data, VALUE_AT_2));
            case BOOLEAN_2 -> put(sheet, BoolErrRecord.sid, placeOfExcel2(data), from(data, VALUE_AT_2));
            case LABEL_2 ->
                put(sheet, LabelRecord.sid, placeOfExcel2(data), shorts(data[VALUE_AT_2] & 0xFF), from(data, 8));
            case FormulaRecord.sid, FORMULA_3, FORMULA_4 -> takeFormula(type, data);
            default -> { // skipped
            }
        }
    }

    /** Excel 5 has four more bytes before the tokens. Those of Excel 2 differ, so only its result is kept. */
    private void takeFormula(int type, byte[] data) {
        if (type != FormulaRecord.sid) {
            byte[] result = Arrays.copyOfRange(data, VALUE_AT, FORMULA_LENGTH_AT);
            put(sheet, FormulaRecord.sid, place(data, 0), result, shorts(0, 0), from(data, FORMULA_LENGTH_AT));
        } else if (version == BOFRecord.sid) {
            put(sheet, type, place(data, 0), from(data, VALUE_AT));
        } else {
            byte[] result = Arrays.copyOfRange(data, VALUE_AT_2, VALUE_AT_2 + Double.BYTES);
            put(sheet, type, placeOfExcel2(data), result, shorts(0, 0, 0, 0));
        }
    }

    /** Row, column and style of a cell. In a record with several, it follows the first by an offset. */
    private static byte[] place(byte[] data, int offset) {
        return shorts(
                LittleEndian.getUShort(data, 0),
                LittleEndian.getUShort(data, 2) + offset / VALUE_AT,
                LittleEndian.getUShort(data, STYLE_AT + offset) + OWN_STYLES);
    }

    private static byte[] placeOfExcel2(byte[] data) {
        return shorts(LittleEndian.getUShort(data, 0), LittleEndian.getUShort(data, 2), data[STYLE_AT + 1] & 0xFF);
    }

    private static byte[] from(byte[] data, int start) {
        return Arrays.copyOfRange(data, start, data.length);
    }

    private static byte[] shorts(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        for (int value : values) {
            bytes.putShort((short) value);
        }
        return bytes.array();
    }

    private static void put(ByteArrayOutputStream out, int type, byte[]... parts) {
        out.writeBytes(
                shorts(type, Arrays.stream(parts).mapToInt(part -> part.length).sum()));
        Arrays.stream(parts).forEach(out::writeBytes);
    }
}
