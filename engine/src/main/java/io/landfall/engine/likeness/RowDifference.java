package io.landfall.engine.likeness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How the rows of a file differ from those of an earlier one. A row is a list of texts, in which a missing value is empty.
 *
 * @param same number of rows that both have
 */
public record RowDifference(long same, List<Change> changed, List<List<String>> added, List<List<String>> removed) {
    /** Without a key, each remaining row is compared with each other; beyond this, they count as added and removed. */
    private static final long MAX_COMPARED_VALUES = 10_000_000;

    /** Copies the lists. */
    public RowDifference {
        changed = List.copyOf(changed);
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }

    /** Two versions of a row. */
    public record Change(List<String> before, List<String> after) {}

    /**
     * Compares in any order. A changed row has the same key, or without a key the same values in more than half of its columns.
     *
     * @param key places of the key's columns
     */
    public static RowDifference of(List<List<String>> before, List<List<String>> after, List<Integer> key) {
        List<List<String>> gone = without(before, after);
        List<List<String>> fresh = without(after, before);
        List<Change> changed = key.isEmpty() ? byValues(gone, fresh) : byKey(gone, fresh, key);
        return new RowDifference(
                (long) after.size() - fresh.size(),
                changed,
                without(fresh, changed.stream().map(Change::after).toList()),
                without(gone, changed.stream().map(Change::before).toList()));
    }

    /** Each of the others takes away one equal row. */
    private static List<List<String>> without(List<List<String>> rows, List<List<String>> others) {
        Map<List<String>, Integer> counts = new HashMap<>();
        others.forEach(row -> counts.merge(row, 1, Integer::sum));
        List<List<String>> rest = new ArrayList<>();
        for (List<String> row : rows) {
            if (counts.merge(row, -1, Integer::sum) < 0) {
                rest.add(row);
            }
        }
        return rest;
    }

    private static List<Change> byKey(List<List<String>> gone, List<List<String>> fresh, List<Integer> key) {
        Map<List<String>, List<String>> earlier = new HashMap<>();
        gone.forEach(row -> earlier.put(key.stream().map(row::get).toList(), row));
        List<Change> changed = new ArrayList<>();
        for (List<String> row : fresh) {
            List<String> before = earlier.remove(key.stream().map(row::get).toList());
            if (before != null) {
                changed.add(new Change(before, row));
            }
        }
        return changed;
    }

    private static List<Change> byValues(List<List<String>> gone, List<List<String>> fresh) {
        List<Change> changed = new ArrayList<>();
        if (gone.isEmpty() || (long) gone.size() * fresh.size() * gone.get(0).size() > MAX_COMPARED_VALUES) {
            return changed;
        }
        List<List<String>> free = new ArrayList<>(gone);
        for (List<String> row : fresh) {
            int nearest = -1;
            int most = row.size() / 2;
            for (int i = 0; i < free.size(); i++) {
                int equal = equalValues(row, free.get(i));
                if (equal > most) {
                    most = equal;
                    nearest = i;
                }
            }
            if (nearest >= 0) {
                changed.add(new Change(free.remove(nearest), row));
            }
        }
        return changed;
    }

    private static int equalValues(List<String> one, List<String> other) {
        int equal = 0;
        for (int i = 0; i < one.size(); i++) {
            equal += one.get(i).equals(other.get(i)) ? 1 : 0;
        }
        return equal;
    }

    /** Whether more than half of the rows of the smaller file are in the other, unchanged or also changed. */
    public boolean sharesMost(boolean withChanged) {
        return 2 * (same + (withChanged ? changed.size() : 0))
                > same + changed.size() + Math.min(added.size(), removed.size());
    }
}
