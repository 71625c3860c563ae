package io.landfall.system.demo;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which rows count after some files of one sender. Every row is at 00:30 in Moscow, which is still the day before in UTC, and the
 * first files have rows on both sides of 1 April.
 */
final class SeriesModel {
    private static final LocalDate FIRST_DAY = LocalDate.of(2025, 3, 28);

    private final Kind kind;
    private final List<List<Row>> files = new ArrayList<>();
    private final TreeSet<Integer> accepted = new TreeSet<>();

    enum Kind {
        ADDITIONS,
        OVERLAPPING,
        CUMULATIVE,
        SNAPSHOTS,
        OLDER
    }

    record Row(int id, LocalDate day, long amount) {}

    SeriesModel(Kind kind) {
        this.kind = kind;
    }

    /** Makes the next file, and returns its number. It repeats at least one id of the file before. */
    int next(Random random) {
        int file = files.size();
        IntStream ids = switch (kind) {
            case ADDITIONS, OVERLAPPING, OLDER -> IntStream.rangeClosed(4 * file, 4 * file + 4);
            case CUMULATIVE -> IntStream.rangeClosed(0, file + 4);
            case SNAPSHOTS -> IntStream.rangeClosed(0, 4);
        };
        files.add(ids.mapToObj(id -> new Row(
                        id, FIRST_DAY.plusDays(kind == Kind.SNAPSHOTS ? 3 + file : id), 1_000 + random.nextInt(900)))
                .toList());
        return file;
    }

    String csv(int file) {
        return files.get(file).stream()
                .map(row -> "K%d,%s 00:30,%d.00\n".formatted(row.id(), row.day(), row.amount()))
                .collect(Collectors.joining("", "item,booked,amount\n", ""));
    }

    /** Whether the contract leaves the repeated id of a new file to a person. */
    boolean asks(int file) {
        return (kind == Kind.ADDITIONS || kind == Kind.OLDER) && accepted.contains(file - 1);
    }

    void set(int file, boolean isAccepted) {
        if (isAccepted) {
            accepted.add(file);
        } else {
            accepted.remove(file);
        }
    }

    List<Integer> accepted() {
        return List.copyOf(accepted);
    }

    /** Of each id and day, the row of the latest accepted file. */
    List<Row> rows() {
        Map<String, Row> latest = new HashMap<>();
        accepted.forEach(file -> files.get(file).forEach(row -> latest.put(row.id() + " " + row.day(), row)));
        return List.copyOf(latest.values());
    }

    Map<YearMonth, List<Row>> byMonth() {
        return rows().stream().collect(Collectors.groupingBy(row -> YearMonth.from(row.day())));
    }

    /** Snapshots of several days don't add up. */
    long total(List<Row> rows) {
        LocalDate last =
                rows.stream().map(Row::day).max(Comparator.naturalOrder()).orElseThrow();
        return rows.stream()
                .filter(row -> kind != Kind.SNAPSHOTS || row.day().equals(last))
                .mapToLong(Row::amount)
                .sum();
    }
}
