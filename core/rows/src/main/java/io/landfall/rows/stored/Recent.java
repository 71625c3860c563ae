package io.landfall.rows.stored;

import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps the values that were used last, up to a weight in bytes. All datasets share one heap, so they go when it runs short. */
public final class Recent<K, V> {
    private static final int ENTRY_BYTES = 500;
    /** The two sides of a comparison, whatever their weight. */
    private static final int MIN_ENTRIES = 2;

    private final long maxWeight;
    private SoftReference<Kept<K, V>> reference = new SoftReference<>(new Kept<>());

    private record Weighed<V>(V value, long weight) {}

    private static final class Kept<K, V> {
        private final Map<K, Weighed<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
        private long weight;
    }

    public Recent(long maxWeight) {
        this.maxWeight = maxWeight;
    }

    public Optional<V> get(K key) {
        return Optional.ofNullable(reference.get())
                .map(kept -> kept.entries.get(key))
                .map(Weighed::value);
    }

    public void put(K key, V value, long weight) {
        Kept<K, V> kept = reference.get();
        if (kept == null) {
            kept = new Kept<>();
            reference = new SoftReference<>(kept);
        }
        Weighed<V> old = kept.entries.put(key, new Weighed<>(value, weight + ENTRY_BYTES));
        kept.weight += weight + ENTRY_BYTES - (old == null ? 0 : old.weight());
        Iterator<Weighed<V>> oldest = kept.entries.values().iterator();
        while (kept.weight > maxWeight && kept.entries.size() > MIN_ENTRIES) {
            kept.weight -= oldest.next().weight();
            oldest.remove();
        }
    }

    /** Whether a value of this weight would push no other out. */
    public boolean hasRoom(long weight) {
        Kept<K, V> kept = reference.get();
        return (kept == null ? 0 : kept.weight) + weight <= maxWeight;
    }

    public void clear() {
        reference.clear();
    }
}
