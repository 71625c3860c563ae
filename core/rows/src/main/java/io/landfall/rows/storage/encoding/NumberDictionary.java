package io.landfall.rows.storage.encoding;

import java.util.Arrays;

/** A dictionary of 64-bit values. Ids are assigned in order of appearance. */
final class NumberDictionary {
    private static final int LONGEST_SEARCH = 64;

    /** Number of values after which the dictionary is given up if almost all were new. */
    private static final int PROBE = 4_096;

    private final int limit;
    private long[] numbers = new long[256];
    private int size;

    /** Slots of the hash table: an id plus one, or 0. Most are free, since each collision costs a mispredicted branch. */
    private int[] table = new int[2_048];

    private int shift = Long.SIZE - 11;

    NumberDictionary(int limit) {
        this.limit = limit;
    }

    int size() {
        return size;
    }

    long number(int id) {
        return numbers[id];
    }

    /** Removes all but the first values. No value may be looked up afterwards. */
    void cut(int kept) {
        size = kept;
    }

    void clear() {
        size = 0;
        Arrays.fill(table, 0);
    }

    /**
     * Finds the ids of values and adds new values.
     *
     * @return false if the dictionary is full, almost all values are new, or there are too many collisions
     */
    boolean ids(long[] values, int count, int[] ids) {
        int before = size;
        int probe = Math.min(count, PROBE);
        boolean pays = ids(values, 0, probe, ids);
        if (pays && probe == PROBE && size - before > PROBE - PROBE / 16) {
            return false;
        }
        return pays && ids(values, probe, count, ids);
    }

    private boolean ids(long[] values, int from, int to, int[] ids) {
        for (int n = known(values, from, to, ids); n < to; n = known(values, n + 1, to, ids)) {
            int place = place(values[n], shift);
            while (table[place] != 0 && numbers[table[place] - 1] != values[n]) {
                place = (place + 1) & (table.length - 1);
            }
            ids[n] = table[place] == 0 ? size : table[place] - 1;
            if (table[place] == 0 && !add(values[n], place)) {
                return false;
            }
        }
        return true;
    }

    /** Takes values for as long as they are at their ideal slots, in a loop without calls. Returns the index of the next one. */
    private int known(long[] values, int from, int to, int[] ids) {
        for (int n = from; n < to; n++) {
            long value = values[n];
            int id = table[place(value, shift)] - 1;
            if (id < 0 || numbers[id] != value) {
                return n;
            }
            ids[n] = id;
        }
        return to;
    }

    private static int place(long number, int down) {
        long mixed = (number ^ (number >>> 32)) * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> down);
    }

    /** Adds a value at its slot, unless the dictionary is full or the slot is too far from the ideal one. */
    private boolean add(long number, int place) {
        int away = (place - place(number, shift)) & (table.length - 1);
        if (size == limit || away > LONGEST_SEARCH) {
            return false;
        }
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, size * 2);
        }
        numbers[size] = number;
        size++;
        table[place] = size;
        if (size * 4 > table.length) {
            grow();
        }
        return true;
    }

    private void grow() {
        int length = table.length * 2;
        table = new int[length];
        shift--;
        for (int id = 0; id < size; id++) {
            int place = place(numbers[id], shift);
            while (table[place] != 0) {
                place = (place + 1) & (length - 1);
            }
            table[place] = id + 1;
        }
    }
}
