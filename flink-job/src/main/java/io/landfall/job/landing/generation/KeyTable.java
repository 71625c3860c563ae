package io.landfall.job.landing.generation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Values by keys, several a key if need be, sorted by the keys as unsigned numbers. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record KeyTable(long[] keys, long[] values) {
    static final KeyTable EMPTY = new KeyTable(new long[0], new long[0]);
    static final int ENTRY_BYTES = 2 * Long.BYTES;

    /** Pairs of key and value. */
    static KeyTable of(List<long[]> pairs) {
        long[][] sorted = pairs.toArray(new long[0][]);
        Arrays.sort(sorted, (one, other) -> Long.compareUnsigned(one[0], other[0]));
        return new KeyTable(
                Arrays.stream(sorted).mapToLong(pair -> pair[0]).toArray(),
                Arrays.stream(sorted).mapToLong(pair -> pair[1]).toArray());
    }

    static KeyTable read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int size = bytes.length / ENTRY_BYTES;
        KeyTable table = new KeyTable(new long[size], new long[size]);
        for (int i = 0; i < size; i++) {
            table.keys[i] = in.getLong();
            table.values[i] = in.getLong();
        }
        return table;
    }

    void write(ByteBuffer out) {
        for (int i = 0; i < keys.length; i++) {
            out.putLong(keys[i]).putLong(values[i]);
        }
    }

    int size() {
        return keys.length;
    }

    /** The entries of both; one that both have stands once. */
    KeyTable merge(KeyTable other) {
        long[] allKeys = new long[keys.length + other.keys.length];
        long[] allValues = new long[allKeys.length];
        int size = 0;
        int mine = 0;
        int theirs = 0;
        while (mine < keys.length || theirs < other.keys.length) {
            boolean takeMine = theirs == other.keys.length
                    || (mine < keys.length && Long.compareUnsigned(keys[mine], other.keys[theirs]) <= 0);
            long key = takeMine ? keys[mine] : other.keys[theirs];
            long value = takeMine ? values[mine++] : other.values[theirs++];
            if (!endsWith(allKeys, allValues, size, key, value)) {
                allKeys[size] = key;
                allValues[size++] = value;
            }
        }
        return new KeyTable(Arrays.copyOf(allKeys, size), Arrays.copyOf(allValues, size));
    }

    private static boolean endsWith(long[] keys, long[] values, int size, long key, long value) {
        for (int i = size - 1; i >= 0 && keys[i] == key; i--) {
            if (values[i] == value) {
                return true;
            }
        }
        return false;
    }

    List<Long> find(long key) {
        int low = 0;
        int high = keys.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(keys[middle], key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        List<Long> found = new ArrayList<>();
        for (int i = low; i < keys.length && keys[i] == key; i++) {
            found.add(values[i]);
        }
        return found;
    }
}
