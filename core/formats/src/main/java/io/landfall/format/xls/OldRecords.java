package io.landfall.format.xls;

import io.landfall.format.sheet.Superscripts;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.util.LittleEndian;

/**
 * Rewrites the records of Excel 5 and 95 (BIFF5) as those of Excel 97, so that POI parses both. Only texts, styles and formulas
 * differ.
 */
final class OldRecords {
    static final int VERSION = 0x500;

    private static final int STYLE_BYTES = 20;
    private static final int BEFORE_TOKENS = 22;

    /** The tokens of SUM or SUBTOTAL of one range, in hexadecimal. */
    private static final Pattern SUM =
            Pattern.compile("[246]5.{12}(1910.{4}|[246]2010400)|1e.{4}[246]5.{12}[246]2025801");

    private static final int ROW_MASK = 0x3FFF;

    private OldRecords() {}

    /** Where a record has the length of its text, and how many bytes that length takes. */
    record TextPlace(int offset, int width) {
        static Optional<TextPlace> of(short type) {
            return switch (type) {
                case LabelRecord.sid, XlsRecords.RICH_LABEL -> Optional.of(new TextPlace(6, 2));
                case BoundSheetRecord.sid -> Optional.of(new TextPlace(6, 1));
                case FormatRecord.sid -> Optional.of(new TextPlace(2, 1));
                case StringRecord.sid -> Optional.of(new TextPlace(0, 2));
                default -> Optional.empty();
            };
        }

        String text(byte[] record, Charset charset) {
            int length = width == 1 ? LittleEndian.getUByte(record, offset) : LittleEndian.getUShort(record, offset);
            return new String(record, offset + width, length, charset);
        }
    }

    /** A stream at the current record in its newer form. */
    static RecordInputStream upgraded(RecordInputStream in, Charset charset, BitSet raisedFonts) {
        short type = in.getSid();
        Optional<TextPlace> place = TextPlace.of(type);
        if (place.isEmpty() && type != ExtendedFormatRecord.sid && type != FormulaRecord.sid) {
            return in;
        }
        byte[] old = in.readRemainder();
        byte[] bytes = new byte[2 * (old.length + STYLE_BYTES)];
        ByteBuffer record =
                ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(Integer.BYTES);
        if (place.isPresent()) {
            putText(
                    type,
                    type == XlsRecords.RICH_LABEL
                            ? richText(old, place.get(), charset, raisedFonts)
                            : place.get().text(old, charset),
                    record.put(old, 0, place.get().offset()));
        } else if (type == FormulaRecord.sid) {
            putFormula(old, record);
        } else {
            record.put(old, 0, 4).put(new byte[STYLE_BYTES - 4]); // font and format; there are no indents
        }
        record.putShort(0, type).putShort(2, (short) (record.position() - Integer.BYTES));
        RecordInputStream upgraded = new RecordInputStream(new ByteArrayInputStream(bytes, 0, record.position()));
        upgraded.nextRecord();
        return upgraded;
    }

    /** The number of runs follows the text. Each has a byte for its first character, and one for its font. */
    private static String richText(byte[] old, TextPlace place, Charset charset, BitSet raisedFonts) {
        String text = place.text(old, charset);
        BitSet raised = new BitSet();
        int end = place.offset() + place.width() + LittleEndian.getUShort(old, place.offset());
        for (int run = end + 1; run + 1 < old.length; run += 2) {
            raised.set(
                    Math.min(LittleEndian.getUByte(old, run), text.length()),
                    text.length(),
                    raisedFonts.get(LittleEndian.getUByte(old, run + 1)));
        }
        return Superscripts.shown(text, raised);
    }

    private static void putText(short type, String text, ByteBuffer record) {
        record.put((byte) text.length());
        if (type != BoundSheetRecord.sid) {
            record.put((byte) (text.length() >> Byte.SIZE));
        }
        record.put((byte) 1).put(text.getBytes(StandardCharsets.UTF_16LE));
    }

    /** Keeps the stored value, and the tokens of a sum, whose columns get a second byte. */
    private static void putFormula(byte[] old, ByteBuffer record) {
        record.put(old, 0, BEFORE_TOKENS - Short.BYTES);
        if (!SUM.matcher(HexFormat.of().formatHex(old, BEFORE_TOKENS, old.length))
                .matches()) {
            record.putShort((short) 0);
            return;
        }
        int range = old.length - 10;
        record.putShort((short) (old.length - BEFORE_TOKENS + 2))
                .put(old, BEFORE_TOKENS, range - BEFORE_TOKENS)
                .putShort((short) (LittleEndian.getUShort(old, range) & ROW_MASK))
                .putShort((short) (LittleEndian.getUShort(old, range + 2) & ROW_MASK))
                .putShort(LittleEndian.getUByte(old, range + 4))
                .putShort(LittleEndian.getUByte(old, range + 5))
                .put(old, range + 6, 4);
    }
}
