package io.landfall.history.comparison;

import io.landfall.rows.stored.RowHashes;
import java.util.Arrays;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.IntConsumer;

/** Says which versions may have a row's hash, in eight bytes a row. All indexes of a process share one limit. */
final class HashIndex {
    private static final int BUCKET_BITS = 17;
    private static final int BYTES_PER_ROW = 10;
    /** The rows of each index that is still in use. */
    private static final Map<HashIndex, Long> SIZES = new WeakHashMap<>();

    /** Each begins with its number of entries. An entry has 32 further bits of the hash, and the number of a version. */
    private final long[][] buckets = new long[1 << BUCKET_BITS][];

    /** Returns whether there is room for so many more rows, and takes it. */
    boolean reserve(long rows, long memory) {
        synchronized (SIZES) {
            boolean fits =
                    (rows + SIZES.values().stream().mapToLong(Long::longValue).sum()) * BYTES_PER_ROW <= memory;
            SIZES.merge(this, fits ? rows : 0, Long::sum);
            return fits;
        }
    }

    void release() {
        synchronized (SIZES) {
            SIZES.remove(this);
        }
    }

    void add(RowHashes hashes, int version) {
        for (int row = 0; row < hashes.high.length; row++) {
            if (!hashes.unpaired[row]) {
                add(bucket(hashes.high[row]), (hashes.high[row] << Integer.SIZE) | version);
            }
        }
    }

    private void add(int index, long entry) {
        long[] bucket = buckets[index] == null ? new long[2] : buckets[index];
        int count = (int) bucket[0];
        if (count == 0 || bucket[count] != entry) {
            bucket = count + 1 < bucket.length ? bucket : Arrays.copyOf(bucket, count + count / 4 + 4);
            bucket[count + 1] = entry;
            bucket[0]++;
            buckets[index] = bucket;
        }
    }

    /** Passes on, for each row, the first so many versions that may have it. */
    void find(RowHashes hashes, int limit, IntConsumer versions) {
        for (int row = 0; row < hashes.high.length; row++) {
            long[] bucket = buckets[bucket(hashes.high[row])];
            int wanted = (int) hashes.high[row];
            int found = 0;
            for (int i = 1; bucket != null && i <= bucket[0] && found < limit; i++) {
                if ((int) (bucket[i] >>> Integer.SIZE) == wanted) {
                    versions.accept((int) bucket[i]);
                    found++;
                }
            }
        }
    }

    private static int bucket(long hash) {
        return (int) (hash >>> (Long.SIZE - BUCKET_BITS));
    }
}
