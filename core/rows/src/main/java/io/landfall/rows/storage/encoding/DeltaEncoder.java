package io.landfall.rows.storage.encoding;

import java.util.Arrays;

/**
 * Parquet's DELTA_BINARY_PACKED encoding, for a whole page at once. Its blocks have the same size as those of parquet-java.
 *
 * @see <a href="https://parquet.apache.org/docs/file-format/data-pages/encodings/">Delta encoding</a>
 */
final class DeltaEncoder {
    private static final int BLOCK = 128;
    private static final int MINIBLOCK = 32;

    /** Approximate overhead of a block in bytes. */
    private static final int BLOCK_HEAD = 8;

    private DeltaEncoder() {}

    /** Approximate size of a page in bytes. Assumes that all differences in a block have the width of the largest. */
    static long estimate(long[] numbers, int count) {
        long bytes = 0;
        for (int from = 1; from < count; from += BLOCK) {
            int to = Math.min(count, from + BLOCK);
            long least = Long.MAX_VALUE;
            long most = Long.MIN_VALUE;
            for (int n = from; n < to; n++) {
                long difference = numbers[n] - numbers[n - 1];
                least = Math.min(least, difference);
                most = Math.max(most, difference);
            }
            bytes += BLOCK_HEAD + (long) width(most - least) * (to - from) / Byte.SIZE;
        }
        return bytes;
    }

    /**
     * Encodes at least one integer.
     *
     * @param bits 32 or 64; differences wrap around at this size
     */
    static void encode(long[] numbers, int count, int bits, LittleEndianBuffer out) {
        out.putVarInt(BLOCK);
        out.putVarInt(BLOCK / MINIBLOCK);
        out.putVarInt(count);
        out.putVarInt(zigZag(numbers[0]));

        long[] differences = new long[BLOCK];
        long[] largest = new long[BLOCK / MINIBLOCK];
        for (int from = 1; from < count; from += BLOCK) {
            int length = Math.min(BLOCK, count - from);
            long least = Long.MAX_VALUE;
            long before = numbers[from - 1];
            for (int start = 0; start < length; start += MINIBLOCK) {
                int end = Math.min(length, start + MINIBLOCK);
                long most = Long.MIN_VALUE;
                for (int n = start; n < end; n++) {
                    long number = numbers[from + n];
                    long difference = bits == Long.SIZE ? number - before : (int) (number - before);
                    before = number;
                    differences[n] = difference;
                    least = Math.min(least, difference);
                    most = Math.max(most, difference);
                }
                largest[start / MINIBLOCK] = most;
            }
            Arrays.fill(differences, length, BLOCK, least);
            putBlock(differences, length, least, largest, out);
        }
    }

    /** Writes the least value, the widths of the miniblocks, then their values. Those behind the last value have the width 0 and take no room. */
    private static void putBlock(long[] values, int length, long least, long[] largest, LittleEndianBuffer out) {
        out.putVarInt(zigZag(least));
        int widthsAt = out.size();
        out.putInt(0);
        int widths = 0;
        for (int miniblock = 0; miniblock * MINIBLOCK < length; miniblock++) {
            int width = width(largest[miniblock] - least);
            widths |= width << (miniblock * Byte.SIZE);
            if (width != 0) {
                pack(values, miniblock * MINIBLOCK, least, width, out);
            }
        }
        out.setInt(widthsAt, widths);
    }

    private static void pack(long[] values, int from, long least, int width, LittleEndianBuffer out) {
        long pending = 0;
        int bits = 0;
        for (int n = from; n < from + MINIBLOCK; n++) {
            long value = values[n] - least;
            pending |= value << bits;
            bits += width;
            if (bits >= Long.SIZE) {
                out.putLong(pending);
                bits -= Long.SIZE;
                pending = bits == 0 ? 0 : value >>> (width - bits);
            }
        }
        if (bits > 0) {
            out.putInt((int) pending); // 32 values fill whole ints
        }
    }

    private static int width(long unsigned) {
        return Long.SIZE - Long.numberOfLeadingZeros(unsigned);
    }

    private static long zigZag(long value) {
        return (value << 1) ^ (value >> (Long.SIZE - 1));
    }
}
