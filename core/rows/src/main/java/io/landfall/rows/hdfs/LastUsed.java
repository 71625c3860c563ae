package io.landfall.rows.hdfs;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map of limited size that drops the entry which was used least recently. Not safe for several threads. */
public final class LastUsed<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    private final int maxSize;

    public LastUsed(int maxSize) {
        super(16, 0.75f, true);
        this.maxSize = maxSize;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > maxSize;
    }
}
