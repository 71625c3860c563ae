package io.landfall.rows.validation;

import io.landfall.format.text.EightBytes;
import io.landfall.format.text.Utf8Bytes;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes fields into a vector as UTF-8, with one quote for each doubled one. It makes no objects, and leaves
 * invalid bytes to {@link TextDecoder}. The dialect must have no escape character.
 */
final class TextCopier {
    private static final int MAX_BYTES_OF_CHARACTER = 3;
    private static final int LENGTH_SHIFT = 24;
    private static final int LENGTH_MASK = 3;
    private static final int INVALID = Integer.MIN_VALUE;
    private static final Map<Charset, int[]> TABLES = new ConcurrentHashMap<>();

    /** For each byte of a single-byte charset: its UTF-8 bytes, and above them their number. Empty for other charsets. */
    private final int[] table;

    private final boolean isUtf8;
    private final byte quote;

    TextCopier(Charset charset, char quote) {
        this.isUtf8 = charset.equals(StandardCharsets.UTF_8);
        this.table = TABLES.computeIfAbsent(charset, TextCopier::table);
        this.quote = (byte) quote;
    }

    private static int[] table(Charset charset) {
        int[] table = new int[charset.newEncoder().maxBytesPerChar() == 1 ? 1 << Byte.SIZE : 0];
        for (int code = 0; code < table.length; code++) {
            String character = new String(new byte[] {(byte) code}, charset);
            byte[] utf8 = character.getBytes(StandardCharsets.UTF_8);
            table[code] = character.equals("\uFFFD")
                    ? INVALID
                    : (int) EightBytes.upToSeven(utf8, 0, utf8.length) | utf8.length << LENGTH_SHIFT;
        }
        return table;
    }

    /** Whether some bytes are UTF-8 as they are. */
    boolean needsNoCopy(byte[] data, int from, int to) {
        return isUtf8 ? Utf8Bytes.areValid(data, from, to) : EightBytes.areAscii(data, from, to);
    }

    /**
     * Returns false, and gives the row no text, if a decoder must judge the field.
     *
     * @param endOfUtf8 see {@link SliceBatch#endOfUtf8}
     */
    boolean copy(byte[] data, long slice, int endOfUtf8, ColumnVector.Texts vector, int row) {
        int from = SliceBatch.start(slice);
        int length = SliceBatch.length(slice);
        boolean isEscaped = SliceBatch.isEscaped(slice);
        // Whole words are written, also behind the end of the text.
        byte[] target =
                vector.room(row, (isUtf8 ? length : Math.multiplyExact(length, MAX_BYTES_OF_CHARACTER)) + Long.BYTES);
        int end = -1;
        if (table.length > 0) {
            end = convert(data, from, from + length, isEscaped, target, vector.free());
        } else if (from + length <= endOfUtf8 || needsNoCopy(data, from, from + length)) {
            end = unquote(data, from, from + length, isEscaped, target, vector.free());
        }
        if (end >= 0) {
            vector.setWritten(row, end);
        }
        return end >= 0;
    }

    /** Copies a word, or its bytes up to a quote, and then skips the second quote. Returns the end of the copy. */
    private int unquote(byte[] data, int from, int to, boolean isEscaped, byte[] target, int free) {
        if (!isEscaped) {
            System.arraycopy(data, from, target, free, to - from);
            return free + to - from;
        }
        long quotes = quote * EightBytes.ONES;
        int end = free;
        int at = from;
        while (at < to) {
            long word = EightBytes.upToEight(data, at, to - at);
            EightBytes.put(target, end, word);
            int before = Long.numberOfTrailingZeros(EightBytes.zeros(word ^ quotes)) >>> 3;
            int hasQuote = 1 - (before >>> 3);
            end += before + hasQuote;
            at += before + 2 * hasQuote;
        }
        return end - (at - to);
    }

    /** Converts byte by byte, and skips every second quote. Returns the end of the copy, or -1 for an invalid byte. */
    private int convert(byte[] data, int from, int to, boolean isEscaped, byte[] target, int free) {
        int[] characters = table;
        int doubled = isEscaped ? quote : 1 << Byte.SIZE;
        int end = free;
        int all = 0;
        int at = from;
        while (at < to) {
            int code = data[at++] & 0xFF;
            int character = characters[code];
            EightBytes.put(target, end, character);
            end += (character >>> LENGTH_SHIFT) & LENGTH_MASK;
            all |= character;
            if (code == doubled) {
                at++;
            }
        }
        return all < 0 ? -1 : end;
    }
}
