package io.landfall.history.comparison;

/** An open hash table from 96 bits of a row's hash to a number, in 16 bytes a slot. A slot whose number is 0 is free. */
final class HashTable {
    private static final long NUMBER = 0xffff_ffffL;
    /** For partitions that are larger than their share. */
    private static final int SPARE_SLOTS = 64;

    private final long[] words;
    private final int slots;

    HashTable(long expected) {
        slots = Math.toIntExact(expected + expected / 2 + SPARE_SLOTS);
        words = new long[2 * slots];
    }

    /** The slot of a hash, or the free one that it would get. */
    int slot(long high, long low) {
        int slot = (int) (((high >>> Integer.SIZE) * slots) >>> Integer.SIZE);
        for (int tried = 0; tried < slots; tried++) {
            if (get(slot) == 0 || (words[2 * slot] == high && ((words[2 * slot + 1] ^ low) & ~NUMBER) == 0)) {
                return slot;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
        throw new IllegalStateException("there are more distinct rows than the " + slots + " slots");
    }

    int get(int slot) {
        return (int) words[2 * slot + 1];
    }

    void put(int slot, long high, long low, int number) {
        words[2 * slot] = high;
        words[2 * slot + 1] = (low & ~NUMBER) | (number & NUMBER);
    }

    void set(int slot, int number) {
        put(slot, words[2 * slot], words[2 * slot + 1], number);
    }
}
