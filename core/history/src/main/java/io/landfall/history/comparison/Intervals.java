package io.landfall.history.comparison;

import io.landfall.rows.stored.Bounds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Finds the values whose bounds overlap some others. Bounds of about one length are ordered by their start. */
final class Intervals<T> {
    private final Map<T, Bounds> all = new HashMap<>();
    /** By the number of bits of the length. */
    private final Map<Integer, NavigableMap<Long, Set<T>>> classes = new TreeMap<>();

    void put(T value, Bounds bounds) {
        remove(value);
        if (bounds.first() <= bounds.last()) {
            all.put(value, bounds);
            starts(bounds)
                    .computeIfAbsent(bounds.first(), any -> new LinkedHashSet<>(2))
                    .add(value);
        }
    }

    void remove(T value) {
        Bounds bounds = all.remove(value);
        if (bounds != null) {
            starts(bounds)
                    .computeIfPresent(
                            bounds.first(),
                            (start, values) -> values.remove(value) && values.isEmpty() ? null : values);
        }
    }

    private NavigableMap<Long, Set<T>> starts(Bounds bounds) {
        return classes.computeIfAbsent(
                Long.SIZE - Long.numberOfLeadingZeros(bounds.last() - bounds.first()), any -> new TreeMap<>());
    }

    /** At most so many, in no order. */
    List<T> overlapping(Bounds bounds, int limit) {
        List<T> found = new ArrayList<>();
        if (bounds.first() > bounds.last()) {
            return found;
        }
        for (Map.Entry<Integer, NavigableMap<Long, Set<T>>> each : classes.entrySet()) {
            long earliest = bounds.first() - (1L << each.getKey());
            boolean overflows = each.getKey() == Long.SIZE || earliest > bounds.first();
            for (Set<T> values : each.getValue()
                    .subMap(overflows ? Long.MIN_VALUE : earliest, true, bounds.last(), true)
                    .values()) {
                for (T value : values) {
                    if (found.size() == limit) {
                        return found;
                    }
                    if (all.getOrDefault(value, Bounds.NONE).overlaps(bounds)) {
                        found.add(value);
                    }
                }
            }
        }
        return found;
    }
}
