package io.landfall.history.comparison;

import io.landfall.contract.internal.history.RowSet;
import java.util.Arrays;
import java.util.BitSet;

/** Collects positions in any order. It is a list while there are few, since thousands may be open at once. */
final class Positions {
    private final BitSet bits = new BitSet(0);
    private int[] listed = new int[0];
    private int count;
    private int largest;

    void add(int position) {
        if (count == listed.length && count > largest / Integer.SIZE) {
            flush();
        } else if (count == listed.length) {
            listed = Arrays.copyOf(listed, 2 * count + 2);
        }
        listed[count++] = position;
        largest = Math.max(largest, position);
    }

    private void flush() {
        while (count > 0) {
            bits.set(listed[--count]);
        }
    }

    BitSet bits() {
        flush();
        return bits;
    }

    RowSet rows() {
        return bits.isEmpty()
                ? RowSet.of(Arrays.stream(listed, 0, count).asLongStream().toArray())
                : RowSet.of(bits());
    }
}
