package io.landfall.drafting.series;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Checks a key that the first rows of files suggest against all their rows. Each file {@link SeenFile#canBeProven}. */
final class ProveKey {
    private ProveKey() {}

    /** Whether each row has a value that no other row of its file has, and the values that a sender repeats belong to the same rows. */
    static boolean holds(String key, List<SeenFile> files, DraftSenders senders) {
        return files.parallelStream().allMatch(file -> identifiesRows(file.textHashes(key)))
                && bySender(files, senders).stream().allMatch(own -> repeatsOnlyRows(key, own));
    }

    /** Whether two senders use the same value. */
    static boolean isShared(String key, List<SeenFile> files, DraftSenders senders) {
        return bySender(files, senders).stream()
                        .mapToLong(own -> distinct(own, List.of(key)))
                        .sum()
                > distinct(files, List.of(key));
    }

    private static Collection<List<SeenFile>> bySender(List<SeenFile> files, DraftSenders senders) {
        return files.stream().collect(Collectors.groupingBy(senders::of)).values();
    }

    private static boolean identifiesRows(long[] values) {
        return LongStream.of(values).noneMatch(value -> value == SeenFile.BLANK)
                && distinct(LongStream.of(values)) == values.length;
    }

    /** A repeated row keeps its time, and most keep one of their texts. */
    private static boolean repeatsOnlyRows(String key, List<SeenFile> files) {
        long rows =
                files.stream().mapToLong(file -> file.textHashes(key).length).sum();
        long keys = distinct(files, List.of(key));
        if (keys == rows) {
            return true;
        }
        SeenFile first = files.get(0);
        Optional<String> time = first.time().filter(column -> files.stream().allMatch(file -> file.has(column)));
        if (time.isEmpty() || distinct(files, List.of(key, time.get())) > keys) {
            return false;
        }
        List<String> texts = first.labelsLike(first).stream()
                .filter(column -> !column.equals(key) && !column.equals(time.get()))
                .filter(column -> first.distinct(List.of(column)) > 1)
                .filter(column -> files.stream().allMatch(file -> file.has(column)))
                .toList();
        return texts.isEmpty()
                || texts.stream().anyMatch(text -> 2 * (distinct(files, List.of(key, text)) - keys) <= rows - keys);
    }

    private static long distinct(List<SeenFile> files, List<String> columns) {
        return distinct(files.stream().flatMapToLong(file -> {
            List<long[]> cells = columns.stream().map(file::textHashes).toList();
            return IntStream.range(0, cells.get(0).length).mapToLong(row -> combined(cells, row));
        }));
    }

    private static long combined(List<long[]> cells, int row) {
        long hash = 0;
        for (long[] column : cells) {
            hash = Long.rotateLeft(hash, 27) + column[row];
        }
        return hash;
    }

    private static long distinct(LongStream values) {
        long[] sorted = values.toArray();
        Arrays.sort(sorted);
        return IntStream.range(0, sorted.length)
                .filter(at -> at == 0 || sorted[at] != sorted[at - 1])
                .count();
    }
}
