package io.landfall.drafting.sample;

/** Counts well-mixed hashes, up to {@link Byte#MAX_VALUE} of each. */
final class HashCounts {
    private static final int FIRST_SLOTS = 64;

    private long[] hashes = new long[FIRST_SLOTS];
    private byte[] counts = new byte[FIRST_SLOTS];
    private int size;

    /** Returns how often it has been added, this time included. */
    int add(long hash) {
        int slot = slot(hash);
        int count = counts[slot];
        if (count == Byte.MAX_VALUE) {
            return count;
        }
        counts[slot]++;
        hashes[slot] = hash;
        if (count == 0 && 4 * ++size > hashes.length) {
            grow();
        }
        return count + 1;
    }

    HashCounts copy() {
        HashCounts copy = new HashCounts();
        copy.hashes = hashes.clone();
        copy.counts = counts.clone();
        copy.size = size;
        return copy;
    }

    /** The number of different hashes. */
    int size() {
        return size;
    }

    private int slot(long hash) {
        int mask = hashes.length - 1;
        int slot = (int) hash & mask;
        while (hashes[slot] != hash && counts[slot] != 0) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldHashes = hashes;
        byte[] oldCounts = counts;
        hashes = new long[2 * oldHashes.length];
        counts = new byte[hashes.length];
        for (int old = 0; old < oldHashes.length; old++) {
            if (oldCounts[old] != 0) {
                int slot = slot(oldHashes[old]);
                hashes[slot] = oldHashes[old];
                counts[slot] = oldCounts[old];
            }
        }
    }
}
