package io.landfall.format.dbf;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The header of a table: 32 bytes, and as many for each field. Header and records have 65,535 bytes at most. */
record DbfHeader(long records, int recordLength, List<Field> fields) {

    static final int BLOCK = 32;

    private static final Set<Integer> VERSIONS =
            Set.of(0x03, 0x04, 0x05, 0x30, 0x31, 0x32, 0x43, 0x63, 0x83, 0x8B, 0xCB, 0xF5, 0xFB);
    private static final int LANGUAGE = 29;

    /**
     * A field.
     *
     * @param offset in a record
     * @param nullBit its bit in Visual FoxPro's field of flags, or -1
     */
    record Field(String name, char type, int offset, int length, int nullBit) {}

    /** There is no signature, so version, month, day and the first field must be possible. */
    static boolean begins(String head) {
        return head.length() >= 2 * BLOCK
                && VERSIONS.contains((int) head.charAt(0))
                && head.charAt(2) <= 12
                && head.charAt(3) <= 31
                && head.charAt(BLOCK) > ' '
                && head.charAt(BLOCK + 11) >= 'B'
                && head.charAt(BLOCK + 11) <= 'Y'
                && head.substring(0, BLOCK).contains("\0\0");
    }

    static long fileLength(byte[] head) {
        ByteBuffer numbers = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        return numbers.getChar(8) + Integer.toUnsignedLong(numbers.getInt(4)) * numbers.getChar(10);
    }

    /** By the language driver. */
    static String charset(byte[] head) {
        return switch (head.length > LANGUAGE ? head[LANGUAGE] & 0xFF : 0) {
            case 0x26, 0x65 -> "IBM866";
            case 0xC9 -> "windows-1251";
            case 0x01 -> "IBM437";
            case 0x02, 0x10 -> "IBM850";
            case 0x03, 0x58, 0x59 -> "windows-1252";
            case 0x64 -> "IBM852";
            case 0xC8 -> "windows-1250";
            case 0xCA -> "windows-1254";
            case 0xCB -> "windows-1253";
            case 0xCC -> "windows-1257";
            default -> CsvDialect.FIND_CHARSET;
        };
    }

    static DbfHeader read(InputStream in, Charset charset) throws IOException {
        ByteBuffer start = ByteBuffer.wrap(exactly(in, BLOCK)).order(ByteOrder.LITTLE_ENDIAN);
        byte[] list = exactly(in, Math.max(0, start.getChar(8) - BLOCK));
        List<Field> fields = new ArrayList<>();
        int offset = 1;
        int bits = 0;
        for (int at = 0; at + BLOCK <= list.length && list[at] != '\r'; at += BLOCK) {
            char type = (char) list[at + 11];
            int length = (list[at + 16] & 0xFF) + (type == 'C' ? (list[at + 17] & 0xFF) << Byte.SIZE : 0);
            bits += type == 'V' || type == 'Q' ? 1 : 0;
            fields.add(new Field(
                    new String(list, at, EightBytes.indexOf((byte) 0, list, at, at + 11) - at, charset).strip(),
                    type,
                    offset,
                    length,
                    (list[at + 18] & 2) == 0 ? -1 : bits++));
            offset += length;
        }
        if (fields.isEmpty()
                || Math.max(offset, fields.size()) > start.getChar(10)
                || start.get(15) == 1
                || fields.stream().map(Field::name).distinct().count() < fields.size()) {
            throw new UnreadableFileException("corrupt", Message.of("dbf.header"));
        }
        return new DbfHeader(Integer.toUnsignedLong(start.getInt(4)), start.getChar(10), fields);
    }

    static byte[] exactly(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new UnreadableFileException("truncated", Message.of("dbf.incomplete"));
        }
        return bytes;
    }
}
