package io.landfall.bot.totals;

import io.landfall.bot.database.Transaction;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The current rows of a dataset by sender and period.
 *
 * @param arrivals of the cells that were delivered
 * @param byDates whether periods go by the dates in the rows; otherwise by the arrival of the files
 * @param hasSums whether a column was added up
 * @param units the currencies or units in that column
 * @param newestSeal of the files that are included
 */
public record SenderTotals(
        Map<Key, Sum> cells,
        Map<Key, Arrival> arrivals,
        boolean byDates,
        boolean hasSums,
        UnitTotals units,
        Instant newestSeal) {

    /** The period of rows without a date. */
    public static final LocalDate UNDATED = LocalDate.MIN;

    /** Copies the maps. */
    public SenderTotals {
        // Map.copyOf probes linearly, and these keys have neighbouring hashes.
        cells = Collections.unmodifiableMap(new HashMap<>(cells));
        arrivals = Collections.unmodifiableMap(new HashMap<>(arrivals));
    }

    /** A sender, empty if it is unknown, and the first day of a period. */
    public record Key(String sender, LocalDate period) {}

    /**
     * Some rows.
     *
     * @param delivered whether a file was sent for the period; a few rows of another period's file are no delivery
     */
    public record Sum(long rows, BigDecimal total, boolean delivered) {
        static final Sum NONE = new Sum(0, BigDecimal.ZERO, false);

        Sum plus(Sum other) {
            return new Sum(rows + other.rows, total.add(other.total), delivered || other.delivered);
        }
    }

    /**
     * The files of a delivery.
     *
     * @param first when the first one arrived
     * @param withRejects the ids of those that have rejected rows
     */
    public record Arrival(Instant first, List<String> withRejects) {}

    /** The rows of a sender in a period. */
    public Sum of(String sender, LocalDate period) {
        return cells.getOrDefault(new Key(sender, period), Sum.NONE);
    }

    /** The rows of all senders in a period. */
    public Sum of(LocalDate period) {
        return cells.entrySet().stream()
                .filter(cell -> cell.getKey().period().equals(period))
                .map(Map.Entry::getValue)
                .reduce(Sum.NONE, Sum::plus);
    }

    /** The rows of all periods, by sender. */
    public Map<String, Sum> bySender() {
        return cells.entrySet().stream()
                .collect(Collectors.toMap(cell -> cell.getKey().sender(), Map.Entry::getValue, Sum::plus));
    }

    /** All rows. */
    public Sum all() {
        return cells.values().stream().reduce(Sum.NONE, Sum::plus);
    }

    /** Whether a file was stored after these rows were published. */
    public boolean isBehind(Transaction transaction, String dataset) {
        return transaction.exists(
                "select 1 from (select finished_at from landed_file where dataset = ? and in_stored order by seq desc limit 1) newest where finished_at > ?",
                dataset,
                newestSeal.plusMillis(1));
    }
}
