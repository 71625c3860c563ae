package io.landfall.history.comparison;

import io.landfall.rows.stored.RowHashes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Pairs rows without a key that have equal values in more than half of their columns. A row is a hash for each column. */
final class AlikeRows {
    /** Beyond this, only rows that differ in one column are paired. */
    private static final long MAX_COMPARED_VALUES = 10_000_000;

    private final List<int[]> before;
    private final List<int[]> after;
    private final int[] partners;
    private final BitSet free = new BitSet();
    private final BitSet single = new BitSet();

    private AlikeRows(List<int[]> before, List<int[]> after) {
        this.before = before;
        this.after = after;
        this.partners = new int[after.size()];
        Arrays.fill(partners, -1);
        free.set(0, before.size());
        single.set(0, after.size());
    }

    /** For each later row the index of its earlier one, or -1. */
    static int[] partners(List<int[]> before, List<int[]> after) {
        AlikeRows rows = new AlikeRows(before, after);
        int columns = before.isEmpty() ? 0 : before.get(0).length;
        long[] earlier = before.stream().mapToLong(AlikeRows::hash).toArray();
        long[] later = after.stream().mapToLong(AlikeRows::hash).toArray();
        // Amounts change most often, and are usually the last columns.
        for (int column = columns - 1; columns > 2 && column >= 0; column--) {
            rows.pairWithout(column, earlier, later);
        }
        if (pairsNearest(rows.free.cardinality(), rows.single.cardinality(), columns)) {
            Arrays.stream(rows.single.stream().toArray()).forEach(rows::pairNearest);
        }
        return rows.partners;
    }

    /** Whether so many unpaired rows may still differ in several columns. */
    static boolean pairsNearest(long before, long after, int columns) {
        return (double) before * after * columns <= MAX_COMPARED_VALUES;
    }

    static int equalValues(int[] one, int[] other, int columns) {
        int equal = 0;
        for (int column = 0; column < columns; column++) {
            equal += one[column] == other[column] ? 1 : 0;
        }
        return equal;
    }

    private static long hash(int[] row) {
        return IntStream.range(0, row.length)
                .mapToLong(column -> hash(row, column))
                .sum();
    }

    static long hash(int[] row, int column) {
        return RowHashes.mix(((long) row[column] << Integer.SIZE) | column);
    }

    private void pairWithout(int column, long[] earlier, long[] later) {
        HashTable heads = new HashTable(free.cardinality());
        int[] next = new int[before.size()];
        for (int old = free.length() - 1; old >= 0; old = free.previousSetBit(old - 1)) {
            long hash = earlier[old] - hash(before.get(old), column);
            int slot = heads.slot(hash, 0);
            next[old] = heads.get(slot) == 0 ? -1 : heads.get(slot);
            heads.put(slot, hash, 0, old + 1);
        }
        for (int row = single.nextSetBit(0); row >= 0; row = single.nextSetBit(row + 1)) {
            int slot = heads.slot(later[row] - hash(after.get(row), column), 0);
            int old = heads.get(slot) - 1;
            if (old >= 0) {
                heads.set(slot, next[old]);
                pair(row, old);
            }
        }
    }

    private void pairNearest(int row) {
        int[] values = after.get(row);
        int nearest = -1;
        int most = values.length / 2;
        for (int old = free.nextSetBit(0); old >= 0; old = free.nextSetBit(old + 1)) {
            int equal = equalValues(values, before.get(old), values.length);
            if (equal > most) {
                most = equal;
                nearest = old;
            }
        }
        if (nearest >= 0) {
            pair(row, nearest);
        }
    }

    private void pair(int row, int old) {
        partners[row] = old;
        free.clear(old);
        single.clear(row);
    }
}
