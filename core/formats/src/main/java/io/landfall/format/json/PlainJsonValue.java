package io.landfall.format.json;

/**
 * Finds the end of a JSON value (RFC 8259) whose bytes are its text: a number, a literal, or a string without escapes. Of
 * the characters beyond ASCII it knows those of two bytes, which include Cyrillic.
 */
final class PlainJsonValue {
    /** The bytes are no such value. They may be valid JSON all the same. */
    static final int NONE = -1;

    /** Below the parser's limit. */
    private static final int LONGEST_NUMBER = 100;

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
        int at = start;
        while (at < limit) {
            byte each = bytes[at++];
            if (each == '"') {
                return at;
            }
            if (each < ' ' || each == '\\') {
                boolean leadsTwoBytes = each >= (byte) 0xC2 && each <= (byte) 0xDF;
                if (!leadsTwoBytes || at == limit || (bytes[at++] & 0xC0) != 0x80) {
                    return NONE;
                }
            }
        }
        return NONE;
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
