package io.landfall.engine.draft;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The rows of one file in their order, to compare them with those of another. */
record SeenRows(List<Row> rows) {
    /** A revised number differs by no more than this share. */
    private static final double TOLERANCE = 0.15;

    /** Among rows that differ only in their numbers, so many are searched for a pair. */
    private static final int MAX_SEARCHED = 200;

    /**
     * One row.
     *
     * @param day {@link LocalDate#MIN} if it has none
     * @param labels the other values that are no numbers
     */
    record Row(LocalDate day, List<String> labels, List<Double> numbers) {
        private boolean isNear(Row other) {
            return IntStream.range(0, numbers.size())
                    .allMatch(i ->
                            Math.abs(numbers.get(i) - other.numbers.get(i)) <= TOLERANCE * Math.abs(numbers.get(i)));
        }
    }

    SeenRows between(LocalDate first, LocalDate last) {
        return new SeenRows(rows.stream()
                .filter(row -> !row.day().isBefore(first) && !row.day().isAfter(last))
                .toList());
    }

    SeenRows first(int count) {
        return new SeenRows(rows.subList(0, Math.min(count, rows.size())));
    }

    SeenRows undated() {
        return new SeenRows(rows.stream()
                .map(row -> new Row(LocalDate.MIN, row.labels(), row.numbers()))
                .toList());
    }

    SeenRows withoutNumbers() {
        return new SeenRows(rows.stream()
                .map(row -> new Row(row.day(), row.labels(), List.of()))
                .toList());
    }

    SeenRows withoutLabel(int index) {
        return new SeenRows(rows.stream()
                .map(row -> {
                    List<String> labels = new ArrayList<>(row.labels());
                    labels.remove(index);
                    return new Row(row.day(), labels, row.numbers());
                })
                .toList());
    }

    /** Whether it lists different items; one in twenty may be there twice. */
    boolean isList() {
        return rows.size() > 1 && 20 * rows.stream().map(Row::labels).distinct().count() > 19L * rows.size();
    }

    /** The share of the rows of the longer one that both have exactly. */
    double equality(SeenRows other) {
        Set<Row> others = new HashSet<>(other.rows);
        return share(rows.stream().filter(others::contains).count(), other);
    }

    /** The share of the rows of the longer one that both have, with nearly the same numbers. */
    double agreement(SeenRows other) {
        Map<List<Object>, Deque<Row>> unpaired = new HashMap<>();
        other.rows.forEach(row -> unpaired.computeIfAbsent(List.of(row.day(), row.labels()), any -> new ArrayDeque<>())
                .add(row));
        int pairs = 0;
        for (Row row : rows) {
            Iterator<Row> alike = unpaired.getOrDefault(List.<Object>of(row.day(), row.labels()), new ArrayDeque<>(0))
                    .iterator();
            for (int i = 0; i < MAX_SEARCHED && alike.hasNext(); i++) {
                if (row.isNear(alike.next())) {
                    alike.remove();
                    pairs++;
                    break;
                }
            }
        }
        return share(pairs, other);
    }

    private double share(long count, SeenRows other) {
        return count / (double) Math.max(1, Math.max(rows.size(), other.rows.size()));
    }
}
