package io.landfall.engine.layout.row;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the groups of a sheet that names them in the same column as their items, so that only their sums show them: from the first
 * row on, each group has the sums of the rows up to the next one.
 */
final class OutlineSums {

    private static final int MIN_DIGITS = 8;
    private static final int MAX_GROUP = 2_000;
    private static final int MAX_GROUPS = 200_000;

    private final RowShape shape;
    private final Set<Long> heads = new HashSet<>();
    private final Map<Integer, ColumnSum> sums = new HashMap<>();
    private SortedMap<Integer, String> open = new TreeMap<>();
    private int items;
    private long digits;

    private OutlineSums(RowShape shape) {
        this.shape = shape;
    }

    /** Their lines; none unless several groups account for all rows. */
    static Set<Long> find(Grid body, RowShape shape) throws IOException {
        OutlineSums outline = new OutlineSums(shape);
        body.read(row -> row.isOfSheet() && outline.take(row));
        return outline.open.isEmpty() && outline.heads.size() > 1 && outline.digits >= MIN_DIGITS
                ? outline.heads
                : Set.of();
    }

    private boolean take(Row row) {
        SortedMap<Integer, String> numbers = shape.numbers(row);
        if (numbers.isEmpty() || (open.isEmpty() && Totals.labelField(row) >= 0)) {
            return true;
        }
        if (open.isEmpty()) {
            open = numbers;
            items = 0;
            sums.clear();
            heads.add(row.line());
            return heads.size() <= MAX_GROUPS;
        }
        numbers.forEach((field, text) -> sums.merge(field, ColumnSum.NONE.plus(text), ColumnSum::plus));
        TotalCheck check = TotalCheck.of(open, field -> sums.getOrDefault(field, ColumnSum.NONE));
        if (check.matches() == open.size()) {
            digits += items > 0 ? check.digits() : 0;
            open = new TreeMap<>();
        }
        return ++items <= MAX_GROUP;
    }
}
