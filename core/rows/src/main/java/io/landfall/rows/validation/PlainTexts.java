package io.landfall.rows.validation;

import io.landfall.format.text.EightBytes;
import java.util.Arrays;

/**
 * The texts of a column that looked suspect and turned out to be plain, by their {@linkplain EightBytes#fingerprint keys} of 64 bits. It
 * takes no more once it is full.
 */
final class PlainTexts {
    private static final int MIN_SLOTS = 64;
    private static final int MAX_SLOTS = 1 << 16;
    private static final int SLOTS_PER_TEXT = 4;

    /** No text has this key. */
    private static final long FREE = Long.MAX_VALUE;

    private long[] slots = free(MIN_SLOTS);
    private int size;

    boolean contains(byte[] data, int from, int to) {
        return slots[slot(EightBytes.fingerprint(data, from, to - from))] != FREE;
    }

    /** Adds a text that it does not contain. */
    void add(byte[] data, int from, int to) {
        if (size * SLOTS_PER_TEXT >= MAX_SLOTS) {
            return;
        }
        if (++size * SLOTS_PER_TEXT > slots.length) {
            long[] old = slots;
            slots = free(2 * old.length);
            for (long key : old) {
                if (key != FREE) {
                    slots[slot(key)] = key;
                }
            }
        }
        long key = EightBytes.fingerprint(data, from, to - from);
        slots[slot(key)] = key;
    }

    private static long[] free(int count) {
        long[] slots = new long[count];
        Arrays.fill(slots, FREE);
        return slots;
    }

    /** The slot of a key, or the free one that it would get. */
    private int slot(long key) {
        int mask = slots.length - 1;
        int slot = (int) ((key * 0x9E3779B97F4A7C15L) >>> 48) & mask;
        while (slots[slot] != key && slots[slot] != FREE) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
