package io.landfall.format.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Processes bytes eight at a time, as little-endian 64-bit words. */
public final class EightBytes {
    /** The value 1 in every byte of a word. */
    public static final long ONES = 0x0101010101010101L;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x7F7F7F7F7F7F7F7FL;
    private static final long HIGHEST_BITS = 0x8080808080808080L;

    /** Texts are compared and hashed in steps of four words, which may overlap. The end of a loop is often mispredicted. */
    private static final int STEP = 4 * Long.BYTES;

    private EightBytes() {}

    /**
     * Reads eight bytes.
     *
     * @throws IndexOutOfBoundsException if there are fewer
     */
    public static long at(byte[] bytes, int offset) {
        return (long) WORDS.get(bytes, offset);
    }

    /** Reads up to seven bytes; the other bytes of the word are 0. */
    public static long upToSeven(byte[] bytes, int offset, int length) {
        if (offset + Long.BYTES <= bytes.length) {
            return at(bytes, offset) & ((1L << (length * Byte.SIZE)) - 1);
        }
        long word = 0;
        for (int i = length - 1; i >= 0; i--) {
            word = (word << Byte.SIZE) | (bytes[offset + i] & 0xFF);
        }
        return word;
    }

    /** Reads the first eight of one or more bytes; the other bytes of the word are 0. */
    public static long upToEight(byte[] bytes, int offset, int length) {
        if (offset > bytes.length - Long.BYTES) {
            return upToSeven(bytes, offset, length);
        }
        return at(bytes, offset) & (-1L >>> (Long.SIZE - Math.min(length, Long.BYTES) * Byte.SIZE));
    }

    /** Writes eight bytes. */
    public static void put(byte[] bytes, int offset, long word) {
        WORDS.set(bytes, offset, word);
    }

    /** Sets the highest bit of each byte that is 0. */
    public static long zeros(long word) {
        return ~(((word & LOW_BITS) + LOW_BITS) | word | LOW_BITS);
    }

    /** The first offset of a byte in a range, or the end of the range. */
    public static int indexOf(byte wanted, byte[] bytes, int from, int to) {
        long pattern = ONES * (wanted & 0xFF);
        int i = from;
        for (; to - i >= Long.BYTES; i += Long.BYTES) {
            long found = zeros(at(bytes, i) ^ pattern);
            if (found != 0) {
                return i + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (i < to && bytes[i] != wanted) {
            i++;
        }
        return i;
    }

    /** Whether all bytes in a range are ASCII, which is the same in every supported charset. */
    public static boolean areAscii(byte[] bytes, int from, int to) {
        int i = from;
        long all = 0;
        for (; i <= to - Long.BYTES; i += Long.BYTES) {
            all |= at(bytes, i);
        }
        int rest = 0;
        for (; i < to; i++) {
            rest |= bytes[i];
        }
        return (all & HIGHEST_BITS) == 0 && rest >= 0;
    }

    /** Whether two ranges of the same length are equal. */
    public static boolean areEqual(byte[] one, int from, byte[] other, int otherFrom, int length) {
        if (length < Long.BYTES) {
            return upToSeven(one, from, length) == upToSeven(other, otherFrom, length);
        }
        int last = length - Long.BYTES;
        long different = 0;
        int i = 0;
        do {
            int first = Math.min(i, last);
            int second = Math.min(i + Long.BYTES, last);
            int third = Math.min(i + 2 * Long.BYTES, last);
            int fourth = Math.min(i + 3 * Long.BYTES, last);
            different |= (at(one, from + first) ^ at(other, otherFrom + first))
                    | (at(one, from + second) ^ at(other, otherFrom + second))
                    | (at(one, from + third) ^ at(other, otherFrom + third))
                    | (at(one, from + fourth) ^ at(other, otherFrom + fourth));
            i += STEP;
        } while (i < length);
        return different == 0;
    }

    /**
     * A key for a range of bytes. Up to seven bytes give a unique, non-negative key; longer ranges give a hash, which
     * is negative.
     */
    public static long key(byte[] bytes, int offset, int length) {
        return length < Long.BYTES
                ? upToSeven(bytes, offset, length) | ((long) length << 56)
                : hash(bytes, offset, length) | Long.MIN_VALUE;
    }

    /**
     * A {@linkplain #key key} for those who do not compare the bytes afterwards. It mixes each word twice. After one round, the next word
     * can cancel a difference in the last byte, so "Store 02, 09, 09 Northern Mall" has the key of "Store 05, 06, 06 Northern Mall".
     */
    public static long fingerprint(byte[] bytes, int offset, int length) {
        if (length < Long.BYTES) {
            return key(bytes, offset, length);
        }
        long hash = length * 0x9E3779B97F4A7C15L;
        int last = offset + length - Long.BYTES;
        for (int i = offset; i < offset + length; i += Long.BYTES) {
            hash = mixed(mixed(hash ^ at(bytes, Math.min(i, last))));
        }
        return hash | Long.MIN_VALUE;
    }

    private static long hash(byte[] bytes, int offset, int length) {
        long hash = length * 0x9E3779B97F4A7C15L;
        int last = offset + length - Long.BYTES;
        int i = offset;
        do {
            hash = mixed(hash ^ at(bytes, Math.min(i, last)));
            hash = mixed(hash ^ at(bytes, Math.min(i + Long.BYTES, last)));
            hash = mixed(hash ^ at(bytes, Math.min(i + 2 * Long.BYTES, last)));
            hash = mixed(hash ^ at(bytes, Math.min(i + 3 * Long.BYTES, last)));
            i += STEP;
        } while (i < offset + length);
        return hash;
    }

    private static long mixed(long value) {
        long product = value * 0xD6E8FEB86659FD93L;
        return product ^ (product >>> 32);
    }
}
