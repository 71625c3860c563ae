package io.landfall.audit.folder;

import java.util.Arrays;

/** Numbers some hashes from 0, so that arrays can count them. A map of millions of boxed hashes would not fit into memory. */
final class Slots {
    private final long[] hashes;
    private final int[] numbers;
    private int size;

    Slots(int capacity) {
        int length = Integer.highestOneBit(Math.max(1, capacity + capacity / 2)) * 2;
        hashes = new long[length];
        numbers = new int[length];
        Arrays.fill(numbers, -1);
    }

    int size() {
        return size;
    }

    /** The number of a hash, which gets the next one if it is new. */
    int add(long hash) {
        int place = place(hash);
        if (numbers[place] < 0) {
            hashes[place] = hash;
            numbers[place] = size++;
        }
        return numbers[place];
    }

    /** The number of each hash, or -1. */
    int[] of(long[] some) {
        int[] found = new int[some.length];
        Arrays.setAll(found, index -> numbers[place(some[index])]);
        return found;
    }

    private int place(long hash) {
        int place = (int) hash & (hashes.length - 1);
        while (numbers[place] >= 0 && hashes[place] != hash) {
            place = (place + 1) & (hashes.length - 1);
        }
        return place;
    }
}
