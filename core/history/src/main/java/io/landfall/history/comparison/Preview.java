package io.landfall.history.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some rows in which a version differs from an earlier one, for people. The first column marks a row as changed (≠), added (+) or
 * removed (−). The cells are external text.
 */
public record Preview(List<String> headers, List<List<String>> rows) {
    public static final Preview NONE = new Preview(List.of(), List.of());

    private static final int MAX_ROWS_OF_A_KIND = 6;

    public Preview {
        headers = List.copyOf(headers);
        rows = List.copyOf(rows);
    }

    /** Takes the rows that only one of the two has, and the places of the key's columns. */
    static Preview of(List<String> titles, List<Integer> key, List<List<String>> before, List<List<String>> after) {
        int[] partners = key.isEmpty() ? AlikeRows.partners(hashes(before), hashes(after)) : byKey(key, before, after);
        Set<Integer> kept = Arrays.stream(partners).boxed().collect(Collectors.toSet());
        List<List<String>> rows = new ArrayList<>();
        rows.addAll(marked(
                "≠",
                IntStream.range(0, after.size())
                        .filter(row -> partners[row] >= 0)
                        .mapToObj(row -> both(before.get(partners[row]), after.get(row)))));
        rows.addAll(marked(
                "+",
                IntStream.range(0, after.size())
                        .filter(row -> partners[row] < 0)
                        .mapToObj(after::get)));
        rows.addAll(marked(
                "−",
                IntStream.range(0, before.size())
                        .filter(row -> !kept.contains(row))
                        .mapToObj(before::get)));
        return new Preview(Stream.concat(Stream.of("±"), titles.stream()).toList(), rows);
    }

    private static List<int[]> hashes(List<List<String>> rows) {
        return rows.stream()
                .map(row -> row.stream().mapToInt(String::hashCode).toArray())
                .toList();
    }

    private static int[] byKey(List<Integer> key, List<List<String>> before, List<List<String>> after) {
        Map<List<String>, Integer> earlier = new HashMap<>();
        for (int row = 0; row < before.size(); row++) {
            earlier.put(key.stream().map(before.get(row)::get).toList(), row);
        }
        earlier.keySet().removeIf(values -> values.contains(""));
        return after.stream()
                .mapToInt(row -> Objects.requireNonNullElse(
                        earlier.remove(key.stream().map(row::get).toList()), -1))
                .toArray();
    }

    private static List<List<String>> marked(String mark, Stream<List<String>> rows) {
        return rows.limit(MAX_ROWS_OF_A_KIND)
                .map(row -> Stream.concat(Stream.of(mark), row.stream()).toList())
                .toList();
    }

    private static List<String> both(List<String> before, List<String> after) {
        return IntStream.range(0, after.size())
                .mapToObj(i -> before.get(i).equals(after.get(i)) ? after.get(i) : before.get(i) + " → " + after.get(i))
                .toList();
    }
}
