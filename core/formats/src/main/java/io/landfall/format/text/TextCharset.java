package io.landfall.format.text;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;

/** Finds the charset of a text and converts UTF-16 to UTF-8. */
public final class TextCharset {
    private static final int MARK_BYTES = 4;
    private static final String UTF_8 = "UTF-8";
    private static final String UTF_16_LE = "UTF-16LE";
    private static final String UTF_16_BE = "UTF-16BE";

    private TextCharset() {}

    /**
     * Finds the charset of a text: from its byte order mark, else the declared one. {@link CsvDialect#FIND_CHARSET}
     * detects it from the first 64 MB.
     *
     * @param declared a Java charset name, or {@code auto}
     * @param text the text's bytes; read as far as needed, not closed
     * @param expectedWords words that the header should contain, such as the contract's column names
     * @return a Java charset name; for UTF-16 always {@code UTF-16LE} or {@code UTF-16BE}
     * @throws UnreadableFileException with reason {@code charset-unsure} if the charset is ambiguous; the message names
     *     the candidates
     * @throws IOException if the file system fails
     */
    public static String find(String declared, InputStream text, List<String> expectedWords) throws IOException {
        byte[] head = new byte[MARK_BYTES];
        int length = text.readNBytes(head, 0, MARK_BYTES);
        if (hasMarkOfUtf8(head, length)) {
            return UTF_8;
        }
        if (hasMarkOfUtf16(head, length)) {
            return (head[0] & 0xFF) == 0xFF ? UTF_16_LE : UTF_16_BE;
        }
        if (!declared.equals(CsvDialect.FIND_CHARSET)) {
            return declared.equalsIgnoreCase("UTF-16") ? byZeros(head, length) : declared;
        }
        CharsetDetector detector = new CharsetDetector();
        detector.add(head, length);
        detector.addAll(text);
        return detector.result(expectedWords);
    }

    /**
     * Decodes a short text that comes with a file: as Unicode if it is that, else in the file's charset if that has one
     * byte a character, else in the detected one.
     *
     * @param charsetOfFile a Java charset name
     * @throws IOException if the charset is ambiguous, or the text is invalid in it
     */
    public static String decodeBeside(String charsetOfFile, byte[] text) throws IOException {
        String charset = isUtf8(text) ? UTF_8 : find(charsetOfFile, new ByteArrayInputStream(text), List.of());
        boolean isProven = isUtf8(text) || hasMarkOfUtf16(text, text.length);
        if (!isProven && Charset.forName(charset).newEncoder().maxBytesPerChar() > 1) {
            CharsetDetector detector = new CharsetDetector();
            detector.add(text, text.length);
            charset = detector.resultOfShortText();
        }
        String decoded = Charset.forName(charset)
                .newDecoder()
                .decode(ByteBuffer.wrap(text))
                .toString();
        return decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
    }

    /**
     * The charsets that a text can have, the likeliest first; one if it is certain. The declared one holds unless the first
     * 64 MB contradict it.
     *
     * @throws UnreadableFileException if it is no text
     */
    public static List<String> candidates(String declared, InputStream text, List<String> expectedWords)
            throws IOException {
        byte[] head = text.readNBytes(MARK_BYTES);
        if (hasMarkOfUtf8(head, head.length) || hasMarkOfUtf16(head, head.length)) {
            if (hasMarkOfUtf16(head, head.length) && ControlBytes.areBinary(text.readNBytes(ControlBytes.HEAD))) {
                throw ControlBytes.refusal();
            }
            return List.of(find(declared, new ByteArrayInputStream(head), expectedWords));
        }
        CharsetDetector detector = new CharsetDetector();
        detector.add(head, head.length);
        detector.addAll(text);
        return detector.candidates(declared, expectedWords);
    }

    private static boolean isUtf8(byte[] text) {
        Utf8Validator validator = new Utf8Validator();
        for (byte each : text) {
            validator.add(each);
        }
        return validator.isValid(true);
    }

    /** Byte order of UTF-16 without a mark. The standard says big endian, but most programs write little endian. */
    private static String byZeros(byte[] head, int length) {
        return length >= 2 && head[0] != 0 && head[1] == 0 ? UTF_16_LE : UTF_16_BE;
    }

    /** Whether a charset is UTF-16, which must be converted to UTF-8 before parsing. */
    public static boolean isUtf16(String charset) {
        return charset.toUpperCase(Locale.ROOT).startsWith("UTF-16");
    }

    /** Whether a text begins with a byte order mark of UTF-16. */
    public static boolean hasMarkOfUtf16(byte[] head, int length) {
        int mark = length >= 2 ? ((head[0] & 0xFF) << 8) | (head[1] & 0xFF) : 0;
        return mark == 0xFEFF || mark == 0xFFFE;
    }

    /** Whether a text begins with the byte order mark of UTF-8. */
    public static boolean hasMarkOfUtf8(byte[] head, int length) {
        return length >= 3 && (head[0] & 0xFF) == 0xEF && (head[1] & 0xFF) == 0xBB && (head[2] & 0xFF) == 0xBF;
    }

    /**
     * Converts UTF-16 to UTF-8 without its byte order mark, and returns any other text unchanged. Closing the stream
     * closes the text.
     *
     * @param charset as returned by {@link #find}
     */
    public static InputStream utf8(InputStream text, String charset) {
        return isUtf16(charset) ? new Utf8Stream(text, charset) : text;
    }

    /** Converts JSON to UTF-8 without a byte order mark. UTF-16 is detected from the first character. */
    public static InputStream json(InputStream text) throws IOException {
        PushbackInputStream stream = new PushbackInputStream(text, MARK_BYTES);
        byte[] head = new byte[MARK_BYTES];
        int length = stream.readNBytes(head, 0, MARK_BYTES);
        if (hasMarkOfUtf8(head, length)) {
            stream.unread(head, 3, length - 3);
            return stream;
        }
        stream.unread(head, 0, length);
        if (hasMarkOfUtf16(head, length)) {
            return new Utf8Stream(stream, (head[0] & 0xFF) == 0xFF ? UTF_16_LE : UTF_16_BE);
        }
        boolean hasZero = length >= 2 && (head[0] == 0) != (head[1] == 0);
        return hasZero ? new Utf8Stream(stream, byZeros(head, length)) : stream;
    }
}
