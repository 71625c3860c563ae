package io.landfall.job.landing.generation;

import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A sorted {@link KeyTable} on HDFS that never changes. Keys are hashes, so that their place follows from their value,
 * and a search reads one page.
 *
 * @param path below the HDFS root
 * @param units the units whose files are in it
 * @param start first byte of its entries
 * @param size number of its entries
 */
record IndexSegment(String path, Set<Long> units, long start, long size) {
    private static final int LEAST_WINDOW = 64;

    static IndexSegment write(Hdfs hdfs, String folder, Set<Long> units, KeyTable table) throws IOException {
        int start = Integer.BYTES + units.size() * Long.BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(start + table.size() * KeyTable.ENTRY_BYTES);
        bytes.putInt(units.size());
        units.forEach(bytes::putLong);
        table.write(bytes);
        String path = folder + "/" + UUID.randomUUID() + ".idx";
        hdfs.write(path, bytes.array());
        return new IndexSegment(path, Set.copyOf(units), start, table.size());
    }

    static IndexSegment open(Hdfs hdfs, String path) throws IOException {
        int count = ByteBuffer.wrap(hdfs.read(path, 0, Integer.BYTES)).getInt();
        ByteBuffer ids = ByteBuffer.wrap(hdfs.read(path, Integer.BYTES, count * Long.BYTES));
        Set<Long> units = new HashSet<>();
        for (int i = 0; i < count; i++) {
            units.add(ids.getLong());
        }
        long start = Integer.BYTES + (long) count * Long.BYTES;
        return new IndexSegment(path, units, start, (hdfs.length(path) - start) / KeyTable.ENTRY_BYTES);
    }

    KeyTable all(Hdfs hdfs) throws IOException {
        return read(hdfs, 0, size);
    }

    private KeyTable read(Hdfs hdfs, long from, long to) throws IOException {
        int length = Math.toIntExact((to - from) * KeyTable.ENTRY_BYTES);
        return KeyTable.read(hdfs.read(path, start + from * KeyTable.ENTRY_BYTES, length));
    }

    /** Adds the values of keys to those that were found before. */
    void find(Hdfs hdfs, Collection<Long> keys, Map<Long, Set<Long>> found) throws IOException {
        long window = LEAST_WINDOW + 4 * (long) Math.sqrt((double) size);
        Map<Long, List<Long>> values = new HashMap<>();
        if (2L * keys.size() * window >= size) {
            KeyTable all = all(hdfs);
            keys.forEach(key -> values.put(key, all.find(key)));
        } else {
            for (long key : keys) {
                values.put(key, find(hdfs, key, window));
            }
        }
        values.forEach((key, units) -> {
            if (!units.isEmpty()) {
                found.computeIfAbsent(key, any -> new HashSet<>()).addAll(units);
            }
        });
    }

    private List<Long> find(Hdfs hdfs, long key, long window) throws IOException {
        long place = (long) ((double) (key >>> 1) / (double) Long.MAX_VALUE * (double) size);
        long from = Math.max(0, place - window);
        long to = Math.min(size, place + window);
        while (true) {
            KeyTable page = read(hdfs, from, to);
            boolean before = from > 0 && Long.compareUnsigned(page.keys()[0], key) >= 0;
            boolean behind = to < size && Long.compareUnsigned(page.keys()[page.size() - 1], key) <= 0;
            if (!before && !behind) {
                return page.find(key);
            }
            from = before ? Math.max(0, from - 2 * window) : from;
            to = behind ? Math.min(size, to + 2 * window) : to;
        }
    }
}
