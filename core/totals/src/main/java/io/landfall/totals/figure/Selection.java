package io.landfall.totals.figure;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows that one line of a table is about.
 *
 * @param period the cells of its days and file, among which the last values are found
 * @param keys by their groups
 * @param filters what the keys of further groups must meet
 */
record Selection(List<Cell> period, Map<String, String> keys, Map<String, Predicate<String>> filters) {

    Selection without(Predicate<String> isDropped) {
        Selection rest = new Selection(period, new TreeMap<>(keys), new TreeMap<>(filters));
        rest.keys.keySet().removeIf(isDropped);
        rest.filters.keySet().removeIf(isDropped);
        return rest;
    }

    Selection with(String group, String key) {
        Selection other = without(group::equals);
        other.keys.put(group, key);
        return other;
    }

    List<String> groups() {
        return Stream.concat(keys.keySet().stream(), filters.keySet().stream())
                .distinct()
                .toList();
    }

    boolean accepts(String group, String key) {
        return keys.getOrDefault(group, key).equals(key)
                && filters.getOrDefault(group, any -> true).test(key);
    }
}
