package io.landfall.format.json;

import io.landfall.format.text.EightBytes;
import io.landfall.format.text.Utf8Bytes;
import java.util.HexFormat;

/**
 * Finds the end of a JSON value (RFC 8259) that needs no parser: a number, a literal, or a string whose escapes are no surrogates.
 */
final class PlainJsonValue {
    /** The bytes are no such value. They may be valid JSON all the same. */
    static final int NONE = -1;

    /** Below the parser's limit. */
    private static final int LONGEST_NUMBER = 100;

    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final int HEX_DIGITS = 4;

    private PlainJsonValue() {}

    /** The offset after the value at {@code start}, which must be less than {@code limit}; or {@link #NONE}. */
    static int end(byte[] bytes, int start, int limit) {
        return switch (bytes[start]) {
            case '"' -> string(bytes, start + 1, limit);
            case 't' -> literal("true", bytes, start, limit);
            case 'f' -> literal("false", bytes, start, limit);
            case 'n' -> literal("null", bytes, start, limit);
            default -> number(bytes, start, limit);
        };
    }

    private static int string(byte[] bytes, int start, int limit) {
        int at = special(bytes, start, limit);
        while (at + 1 < limit && bytes[at] == '\\' && escaped(bytes, at, limit) != NONE) {
            at = special(bytes, behindEscape(bytes, at), limit);
        }
        return at < limit && bytes[at] == '"' && Utf8Bytes.areValid(bytes, start, at) ? at + 1 : NONE;
    }

    /** The first quote, backslash or control character; the limit if there is none. */
    private static int special(byte[] bytes, int from, int limit) {
        for (int at = from; at < limit; at += Long.BYTES) {
            long word =
                    EightBytes.upToEight(bytes, at, limit - at); // the zeros behind the limit are control characters
            long found = EightBytes.zeros(word ^ ('"' * EightBytes.ONES))
                    | EightBytes.zeros(word ^ ('\\' * EightBytes.ONES))
                    | EightBytes.zeros(word & ~(0x1F * EightBytes.ONES));
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        return limit;
    }

    /** The character of the escape at a backslash, or {@link #NONE}. */
    private static int escaped(byte[] bytes, int backslash, int limit) {
        if (bytes[backslash + 1] != 'u') {
            int index = ESCAPES.indexOf(bytes[backslash + 1] & 0xFF);
            return index < 0 ? NONE : ESCAPED.charAt(index);
        }
        int character = 0;
        for (int at = backslash + 2; at < behindEscape(bytes, backslash); at++) {
            if (at == limit || !HexFormat.isHexDigit(bytes[at])) {
                return NONE;
            }
            character = character << 4 | HexFormat.fromHexDigit(bytes[at]);
        }
        return Character.isSurrogate((char) character) ? NONE : character;
    }

    private static int behindEscape(byte[] bytes, int backslash) {
        return backslash + 2 + (bytes[backslash + 1] == 'u' ? HEX_DIGITS : 0);
    }

    /** Writes the text between the quotes of such a string as UTF-8, and returns its length, which is no greater. */
    static int unescape(byte[] bytes, int from, int to, byte[] target) {
        int used = 0;
        int at = from;
        while (at < to) {
            if (bytes[at] == '\\') {
                used = put(escaped(bytes, at, to), target, used);
                at = behindEscape(bytes, at);
            } else {
                target[used++] = bytes[at++];
            }
        }
        return used;
    }

    private static int put(int character, byte[] target, int from) {
        int at = from;
        if (character < 0x80) {
            target[at++] = (byte) character;
            return at;
        }
        if (character < 0x800) {
            target[at++] = (byte) (0xC0 | character >> 6);
        } else {
            target[at++] = (byte) (0xE0 | character >> 12);
            target[at++] = (byte) (0x80 | (character >> 6 & 0x3F));
        }
        target[at++] = (byte) (0x80 | (character & 0x3F));
        return at;
    }

    private static int literal(String word, byte[] bytes, int start, int limit) {
        for (int i = 1; i < word.length(); i++) {
            if (start + i == limit || bytes[start + i] != word.charAt(i)) {
                return NONE;
            }
        }
        return start + word.length();
    }

    private static int number(byte[] bytes, int start, int limit) {
        int first = bytes[start] == '-' ? start + 1 : start;
        int at = is('0', bytes, first, limit) ? first + 1 : digits(bytes, first, limit);
        if (is('.', bytes, at, limit)) {
            at = digits(bytes, at + 1, limit);
        }
        if (is('e', bytes, at, limit) || is('E', bytes, at, limit)) {
            boolean signed = is('+', bytes, at + 1, limit) || is('-', bytes, at + 1, limit);
            at = digits(bytes, signed ? at + 2 : at + 1, limit);
        }
        return at - start > LONGEST_NUMBER ? NONE : at;
    }

    private static boolean is(char wanted, byte[] bytes, int at, int limit) {
        return at != NONE && at < limit && bytes[at] == wanted;
    }

    private static int digits(byte[] bytes, int start, int limit) {
        int at = start;
        while (at < limit && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at == start ? NONE : at;
    }
}
