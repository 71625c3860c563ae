package io.landfall.contract.internal.history;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An immutable set of row numbers ({@code _row}) of one version. It is kept as runs; its JSON is their lengths as varints in Base64. */
public final class RowSet {
    public static final RowSet NONE = new RowSet(new long[0]);

    /** Every number, whether a version has such a row or not. */
    public static final RowSet ALL = new RowSet(new long[] {0, Long.MAX_VALUE});

    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 0x80;

    /** Ascending; each run has its first number and the one behind its last. */
    private final long[] bounds;

    private RowSet(long[] bounds) {
        this.bounds = bounds;
    }

    /** Numbers in any order. */
    public static RowSet of(long... rows) {
        long[] sorted = rows.clone();
        Arrays.sort(sorted);
        Builder set = new Builder();
        for (long row : sorted) {
            set.add(row);
        }
        return set.build();
    }

    /** The indexes of the bits that are set. */
    public static RowSet of(BitSet rows) {
        Builder set = new Builder();
        int first = rows.nextSetBit(0);
        while (first >= 0) {
            int end = rows.nextClearBit(first);
            set.bound(first);
            set.bound(end);
            first = rows.nextSetBit(end);
        }
        return set.build();
    }

    /** Collects numbers in ascending order. */
    public static final class Builder {
        private long[] bounds = new long[2];
        private int size;

        /** Adds a number that is not below the one before. */
        public void add(long row) {
            if (size == 0 || row > bounds[size - 1]) {
                bound(row);
                bound(row + 1);
            } else if (row + 1 >= bounds[size - 1]) {
                bounds[size - 1] = row + 1;
            } else {
                throw new IllegalArgumentException("row " + row + " is out of order");
            }
        }

        private void bound(long value) {
            if (size == bounds.length) {
                bounds = Arrays.copyOf(bounds, 2 * size);
            }
            bounds[size++] = value;
        }

        public RowSet build() {
            return size == 0 ? NONE : new RowSet(Arrays.copyOf(bounds, size));
        }
    }

    /** Consecutive numbers, both ends inclusive. */
    public record Run(long first, long last) {}

    public List<Run> runs() {
        return IntStream.range(0, bounds.length / 2)
                .mapToObj(run -> new Run(bounds[2 * run], bounds[2 * run + 1] - 1))
                .toList();
    }

    public boolean contains(long row) {
        int place = Arrays.binarySearch(bounds, row);
        return place % 2 == 0;
    }

    /** The indexes of the numbers that it has. Numbers that ascend need one search for each run. */
    public int[] indexesIn(long[] rows) {
        int[] found = new int[rows.length];
        int count = 0;
        int next = 0;
        long from = 0;
        long to = 0;
        for (int i = 0; i < rows.length; i++) {
            if (rows[i] < from || rows[i] >= to) {
                next = Math.abs(Arrays.binarySearch(bounds, rows[i]) + 1);
                from = next == 0 ? Long.MIN_VALUE : bounds[next - 1];
                to = boundAt(next);
            }
            found[count] = i;
            count += next & 1;
        }
        return Arrays.copyOf(found, count);
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    /** What it takes in memory. */
    public long bytes() {
        return (long) Long.BYTES * bounds.length;
    }

    /** How many numbers it has. */
    public long size() {
        long size = 0;
        for (int i = 0; i < bounds.length; i += 2) {
            size += bounds[i + 1] - bounds[i];
        }
        return size;
    }

    /** How many rows of a version it has. The set must list stored rows, or be {@link #ALL} without some stored rows. */
    public long sizeAmong(long stored) {
        return contains(Long.MAX_VALUE - 1) ? stored - (Long.MAX_VALUE - size()) : size();
    }

    public RowSet plus(RowSet other) {
        return other.isEmpty() ? this : combine(other, (mine, theirs) -> mine || theirs);
    }

    public RowSet minus(RowSet other) {
        return other.isEmpty() ? this : combine(other, (mine, theirs) -> mine && !theirs);
    }

    public RowSet intersect(RowSet other) {
        return combine(other, (mine, theirs) -> mine && theirs);
    }

    private interface Membership {
        boolean of(boolean mine, boolean theirs);
    }

    private RowSet combine(RowSet other, Membership membership) {
        Builder result = new Builder();
        int mine = 0;
        int theirs = 0;
        while (mine < bounds.length || theirs < other.bounds.length) {
            long next = Math.min(boundAt(mine), other.boundAt(theirs));
            mine += mine < bounds.length && bounds[mine] == next ? 1 : 0;
            theirs += theirs < other.bounds.length && other.bounds[theirs] == next ? 1 : 0;
            if (membership.of(mine % 2 == 1, theirs % 2 == 1) != (result.size % 2 == 1)) {
                result.bound(next);
            }
        }
        return result.build();
    }

    private long boundAt(int place) {
        return place < bounds.length ? bounds[place] : Long.MAX_VALUE;
    }

    /** The text that {@link #parse} reads. */
    @JsonValue
    public String encoded() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long before = 0;
        for (long bound : bounds) {
            long rest = bound - before;
            for (; rest >= VARINT_MORE; rest >>>= VARINT_BITS) {
                bytes.write((int) rest | VARINT_MORE);
            }
            bytes.write((int) rest);
            before = bound;
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** Reads what {@link #encoded} wrote. */
    @JsonCreator
    public static RowSet parse(String encoded) {
        Builder set = new Builder();
        long bound = 0;
        int shift = 0;
        for (byte next : Base64.getDecoder().decode(encoded)) {
            bound += (long) (next & (VARINT_MORE - 1)) << shift;
            shift += VARINT_BITS;
            if (next >= 0) {
                set.bound(bound);
                shift = 0;
            }
        }
        if (shift > 0 || set.size % 2 == 1) {
            throw new IllegalArgumentException("a set of rows is cut off");
        }
        return set.build();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RowSet that && Arrays.equals(bounds, that.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }

    @Override
    public String toString() {
        return runs().toString();
    }
}
