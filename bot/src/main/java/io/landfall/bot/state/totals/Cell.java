package io.landfall.bot.state.totals;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.total.Total;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/**
 * The rows of one file, period and unit.
 *
 * @param days the first and the last time of its rows; empty if they have none
 * @param unit by its first spelling; empty if all rows have the same
 * @param rows all of them, also those that {@code total} does not count
 * @param hasValues whether any of them has a number
 */
public record Cell(File file, Optional<Span> days, String unit, long rows, boolean hasValues, Total total) {

    /**
     * A version that counts.
     *
     * @param number identifies it; in PostgreSQL its {@code _file}
     * @param key that of the generation with its rows
     * @param sender as the contract calls it today; empty if it is unknown
     */
    public record File(int number, String fileId, String key, String sender, Instant arrived, boolean hasRejects) {}

    public static Total total(Collection<Cell> cells) {
        return cells.stream().map(Cell::total).reduce(Total.NONE, Total::plus);
    }
}
