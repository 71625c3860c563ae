package io.landfall.rows.validation;

import io.landfall.format.text.EightBytes;
import io.landfall.format.text.Utf8Bytes;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/**
 * Converts text from a file's charset to UTF-8. ASCII is copied unchanged, because it is the same in all supported
 * charsets.
 */
final class TextDecoder {
    private final Charset charset;
    private final boolean isUtf8;
    private final CharsetDecoder strict;
    private final CharBuffer shortText = CharBuffer.allocate(256);

    TextDecoder(Charset charset) {
        this.charset = charset;
        this.isUtf8 = charset.equals(StandardCharsets.UTF_8);
        this.strict = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
    }

    /** Stores a text as UTF-8 in a vector. Returns false if its bytes are not valid in the charset. */
    boolean decode(byte[] bytes, int start, int length, ColumnVector.Texts vector, int row) {
        int end = start + length;
        if (isUtf8 ? Utf8Bytes.areValid(bytes, start, end) : EightBytes.areAscii(bytes, start, end)) {
            vector.set(row, bytes, start, length);
            return true;
        }
        if (isUtf8) {
            return false;
        }
        int most = (int) Math.ceil(length * (double) strict.maxCharsPerByte());
        CharBuffer text = most <= shortText.capacity() ? shortText.clear() : CharBuffer.allocate(most);
        if (strict.reset()
                .decode(ByteBuffer.wrap(bytes, start, length), text, true)
                .isError()) {
            return false;
        }
        strict.flush(text);
        byte[] utf8 = text.flip().toString().getBytes(StandardCharsets.UTF_8);
        vector.set(row, utf8, 0, utf8.length);
        return true;
    }

    /** Decodes a text for messages, with replacement characters for invalid bytes. */
    String lenient(byte[] bytes, int start, int length) {
        return new String(bytes, start, length, charset);
    }

    /** The whole record as it is written. */
    String record(SliceBatch batch, int row) {
        return batch.raw(row)
                .map(Supplier::get)
                .orElseGet(() -> lenient(batch.data(), batch.recordStart(row), batch.recordLength(row)));
    }
}
