package io.landfall.rows.validation;

import io.landfall.format.text.EightBytes;
import java.util.Arrays;

/** The texts of a column that looked suspect and turned out to be plain, by their bytes. It takes no more once it is full. */
final class PlainTexts {
    private static final int MIN_SLOTS = 64;
    private static final int MAX_SLOTS = 1 << 16;
    private static final int MAX_LENGTH = 128;
    private static final int SLOTS_PER_TEXT = 4;

    private byte[][] slots = new byte[MIN_SLOTS][];
    private int size;

    boolean contains(byte[] data, int from, int to) {
        return to - from <= MAX_LENGTH && slots[slot(data, from, to)] != null;
    }

    /** Adds a text that it does not contain. */
    void add(byte[] data, int from, int to) {
        if (to - from > MAX_LENGTH || size * SLOTS_PER_TEXT >= MAX_SLOTS) {
            return;
        }
        if (++size * SLOTS_PER_TEXT > slots.length) {
            byte[][] old = slots;
            slots = new byte[2 * old.length][];
            for (byte[] text : old) {
                if (text != null) {
                    slots[slot(text, 0, text.length)] = text;
                }
            }
        }
        slots[slot(data, from, to)] = Arrays.copyOfRange(data, from, to);
    }

    /** The slot of a text, or the free one that it would get. */
    private int slot(byte[] data, int from, int to) {
        int mask = slots.length - 1;
        int slot = (int) ((EightBytes.key(data, from, to - from) * 0x9E3779B97F4A7C15L) >>> 48) & mask;
        while (slots[slot] != null && !Arrays.equals(slots[slot], 0, slots[slot].length, data, from, to)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
