package io.landfall.engine.storage.encoding;

import java.util.Arrays;

/** A dictionary of 64-bit values. Ids are assigned in order of appearance. */
final class NumberDictionary {
    private static final int LONGEST_SEARCH = 64;

    /** Number of values after which the dictionary is given up if almost all were new. */
    private static final int PROBE = 4_096;

    private final int limit;
    private long[] numbers = new long[256];
    private int size;

    /**
     * Slots of the hash table: a value, followed by its id plus one; 0 marks a free slot. Interleaved, so that both are
     * in one cache line.
     */
    private long[] table = new long[1_024];

    private int shift = Long.SIZE - 9;

    /** Creates a dictionary with a maximum number of values. */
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
        long[] places = table;
        int mask = places.length - 2;
        int down = shift;
        for (int n = from; n < to; n++) {
            long value = values[n];
            int place = place(value, down);
            long id = places[place + 1];
            while (id != 0 && places[place] != value) {
                place = (place + 2) & mask;
                id = places[place + 1];
            }
            if (id == 0) {
                if (!add(value, place)) {
                    return false;
                }
                places = table;
                mask = places.length - 2;
                down = shift;
                id = size;
            }
            ids[n] = (int) id - 1;
        }
        return true;
    }

    private static int place(long number, int down) {
        long mixed = (number ^ (number >>> 32)) * 0x9E3779B97F4A7C15L;
        return (int) (mixed >>> down) << 1;
    }

    /** Adds a value at its slot, unless the dictionary is full or the slot is too far from the ideal one. */
    private boolean add(long number, int place) {
        int away = ((place - place(number, shift)) & (table.length - 2)) >> 1;
        if (size == limit || away > LONGEST_SEARCH) {
            return false;
        }
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, size * 2);
        }
        numbers[size] = number;
        size++;
        table[place] = number;
        table[place + 1] = size;
        if (size * 4 > table.length) {
            grow();
        }
        return true;
    }

    private void grow() {
        int length = table.length * 2;
        table = new long[length];
        shift--;
        for (int id = 0; id < size; id++) {
            int place = place(numbers[id], shift);
            while (table[place + 1] != 0) {
                place = (place + 2) & (length - 2);
            }
            table[place] = numbers[id];
            table[place + 1] = id + 1L;
        }
    }
}
