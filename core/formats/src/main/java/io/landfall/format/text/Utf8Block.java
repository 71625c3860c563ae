package io.landfall.format.text;

import java.util.Arrays;

/**
 * Checks a whole block for the common characters of UTF-8, several times as fast as {@link Utf8Bytes} checks its fields. A byte must
 * continue a character exactly if one of the two bytes before it asks for that (Keiser and Lemire, "Validating UTF-8 in less than one
 * instruction per byte").
 *
 * <p>Each loop marks bytes by their highest bit. As in {@link SignFinder}, it must stay short and without a branch to be vectorized.
 */
public final class Utf8Block {
    private static final int PIECE = 4 << 10;
    private static final byte[] NO_MARKS = new byte[PIECE];

    private Utf8Block() {}

    /**
     * An offset up to which each text between two ASCII bytes is well-formed. The check ends near the first invalid byte, and near the
     * first character whose further bytes have narrower ranges, such as an emoji.
     */
    public static int checkedUntil(byte[] block, int length) {
        byte[] own = new byte[Math.min(PIECE, length)];
        byte[] previous = new byte[own.length];
        byte[] expected = new byte[own.length];
        int at = 0;
        while (at < length) {
            int size = Math.min(PIECE, length - at);
            copy(block, at, own, size);
            copy(block, at - 1, previous, size);
            copy(block, at - 2, expected, size);
            markExpected(previous, expected, size);
            markContinuing(own, size);
            markRare(previous, size);
            if (!Arrays.equals(own, 0, size, expected, 0, size)
                    || !Arrays.equals(previous, 0, size, NO_MARKS, 0, size)) {
                break;
            }
            at += size;
        }
        return Math.max(0, at - 1); // only the byte behind a text shows that its last character is whole
    }

    /** Bytes before the block are left as they are in a new array. */
    private static void copy(byte[] block, int from, byte[] target, int size) {
        int before = Math.min(size, Math.max(0, -from));
        System.arraycopy(block, Math.max(0, from), target, before, size - before);
    }

    /** Marks the places after a byte from 0xC0 on, and two after a byte from 0xE0 on. */
    private static void markExpected(byte[] previous, byte[] beforePrevious, int size) {
        for (int i = 0; i < size; i++) {
            int near = previous[i];
            int far = beforePrevious[i];
            beforePrevious[i] = (byte) (((near & (near - 0x40)) | (far & (far - 0x60))) & 0x80);
        }
    }

    /** Marks 0x80 to 0xBF. */
    private static void markContinuing(byte[] bytes, int size) {
        for (int i = 0; i < size; i++) {
            int b = bytes[i];
            bytes[i] = (byte) (b & (b + 0x40) & 0x80);
        }
    }

    /** Marks 0xC0, 0xC1, 0xE0, 0xED, and all from 0xF0 on. */
    private static void markRare(byte[] bytes, int size) {
        for (int i = 0; i < size; i++) {
            int b = bytes[i];
            int rare = (((b & 0x7E) ^ 0x40) - 1) | (((b & 0x7F) ^ 0x60) - 1) | (((b & 0x7F) ^ 0x6D) - 1) | (b - 0x70);
            bytes[i] = (byte) (rare & b & 0x80);
        }
    }
}
