package io.landfall.rows.validation;

import io.landfall.format.text.EightBytes;
import java.nio.charset.Charset;
import java.util.List;

/** A fixed set of texts that is searched by bytes. */
final class TextSet {
    private static final int LENGTHS = Long.SIZE - 1;

    /** A small set gets many free slots, since each collision costs a mispredicted branch. */
    private static final int SPARSE_SLOTS = 1_023;

    private final byte[][] table;

    /** {@link EightBytes#key} of the text in each slot. */
    private final long[] keys;

    private final int shift;

    /** A bit for each text length that occurs; the highest bit stands for all longer texts. */
    private final long lengths;

    TextSet(List<String> words, Charset charset) {
        int slots = Math.max(words.size() * 2, Math.min(words.size() * 32, SPARSE_SLOTS));
        int bits = Math.max(1, Integer.SIZE - Integer.numberOfLeadingZeros(slots));
        this.table = new byte[1 << bits][];
        this.keys = new long[table.length];
        this.shift = Long.SIZE - bits;
        long seen = 0;
        for (String word : words) {
            byte[] bytes = word.getBytes(charset);
            long key = EightBytes.key(bytes, 0, bytes.length);
            seen |= bit(bytes.length);
            int place = place(key);
            while (table[place] != null) {
                place = (place + 1) & (table.length - 1);
            }
            table[place] = bytes;
            keys[place] = key;
        }
        this.lengths = seen;
    }

    private int place(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> shift);
    }

    private static long bit(int length) {
        return 1L << Math.min(length, LENGTHS);
    }

    boolean isEmpty() {
        return lengths == 0;
    }

    /** Whether any text has this length; a fast pre-check. */
    boolean hasLength(int length) {
        return (lengths & bit(length)) != 0;
    }

    boolean contains(byte[] bytes, int start, int length) {
        if (!hasLength(length)) {
            return false;
        }
        long key = EightBytes.key(bytes, start, length);
        // A short text in its first slot needs no loop, so that the caller's loop stays simple.
        return (key > 0 && keys[place(key)] == key) || search(key, bytes, start, length);
    }

    private boolean search(long key, byte[] bytes, int start, int length) {
        int place = place(key);
        for (byte[] word = table[place]; word != null; word = table[place]) {
            boolean same = keys[place] == key
                    && (key >= 0 || (word.length == length && EightBytes.areEqual(word, 0, bytes, start, length)));
            if (same) {
                return true;
            }
            place = (place + 1) & (table.length - 1);
        }
        return false;
    }
}
