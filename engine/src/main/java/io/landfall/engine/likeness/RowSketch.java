package io.landfall.engine.likeness;

import io.landfall.contract.schedule.DeliveryRules;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What identifies the content of a file, in a few numbers. Each list holds the smallest hashes of its kind in ascending order,
 * so two files have the same sample of what they share (a bottom-k sketch).
 *
 * @param rows of whole rows
 * @param keys of the contract's key; empty if there is none
 * @param delivery of the columns of {@code landfall.delivery}, without its time column
 * @param period of that time column
 */
public record RowSketch(List<Long> rows, List<Long> keys, List<Long> delivery, Optional<Period> period) {
    static final int SIZE = 16;

    /** Copies the lists. */
    public RowSketch {
        rows = List.copyOf(rows);
        keys = List.copyOf(keys);
        delivery = List.copyOf(delivery);
    }

    /** The first and the last time, in the column's zone. */
    public record Period(LocalDateTime first, LocalDateTime last) {
        Period plus(Period other) {
            return new Period(
                    first.isBefore(other.first) ? first : other.first, last.isAfter(other.last) ? last : other.last);
        }

        /** Negative if they don't touch. */
        private Duration overlap(Period other) {
            return Duration.between(
                    first.isAfter(other.first) ? first : other.first, last.isBefore(other.last) ? last : other.last);
        }
    }

    /** Whether two files are one delivery. */
    public enum Identity {
        SAME,
        UNCLEAR,
        OTHER
    }

    /** The sketch of the rows of both. */
    public RowSketch plus(RowSketch other) {
        return new RowSketch(
                union(rows, other.rows),
                union(keys, other.keys),
                union(delivery, other.delivery),
                Stream.concat(period.stream(), other.period.stream()).reduce(Period::plus));
    }

    private static List<Long> union(List<Long> one, List<Long> other) {
        return Stream.concat(one.stream(), other.stream())
                .distinct()
                .sorted()
                .limit(SIZE)
                .toList();
    }

    /** Estimates which share of the smaller of two sets is in the other, from 0 to 1. */
    public static double share(List<Long> one, List<Long> other) {
        long limit = Math.min(limit(one), limit(other));
        long smaller = Math.min(
                one.stream().filter(hash -> hash <= limit).count(),
                other.stream().filter(hash -> hash <= limit).count());
        return smaller == 0 ? 0 : (double) one.stream().filter(other::contains).count() / smaller;
    }

    /** Up to which hash a sample is complete. */
    private static long limit(List<Long> hashes) {
        return hashes.size() < SIZE ? Long.MAX_VALUE : hashes.get(SIZE - 1);
    }

    /**
     * Compares what identifies the deliveries. Times count by the periods for which files are expected. Without such periods they
     * count by months, and this file must cover most of the earlier one, so that files of different weeks stay apart.
     */
    public Identity identity(RowSketch earlier, Optional<DeliveryRules> expected) {
        if (delivery.isEmpty()
                || !delivery.equals(earlier.delivery)
                || period.isPresent() != earlier.period.isPresent()) {
            return Identity.OTHER;
        }
        Identity same = delivery.size() < SIZE ? Identity.SAME : Identity.UNCLEAR;
        if (period.isEmpty()) {
            return same;
        }
        Period now = period.get();
        Period before = earlier.period.orElseThrow();
        Function<LocalDateTime, LocalDate> start =
                time -> expected.map(rules -> rules.on(time.toLocalDate()).from())
                        .orElse(time.toLocalDate().withDayOfMonth(1));
        Duration overlap = now.overlap(before);
        boolean coversMost = overlap.multipliedBy(2).compareTo(before.overlap(before)) >= 0;
        if (!start.apply(now.first()).equals(start.apply(before.first()))
                || !start.apply(now.last()).equals(start.apply(before.last()))) {
            return coversMost ? Identity.UNCLEAR : Identity.OTHER;
        }
        if (expected.isPresent() || coversMost) {
            return same;
        }
        return overlap.isNegative() ? Identity.OTHER : Identity.UNCLEAR;
    }
}
