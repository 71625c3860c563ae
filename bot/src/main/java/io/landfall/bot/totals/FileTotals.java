package io.landfall.bot.totals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The published rows of one file.
 *
 * @param first the earliest day in them
 * @param last the latest one
 * @param sums by the names of their columns, in the contract's order of importance
 */
public record FileTotals(
        long rows, Optional<LocalDate> first, Optional<LocalDate> last, List<Map.Entry<String, BigDecimal>> sums) {
    /** Of a file whose rows are not in PostgreSQL. */
    public static final FileTotals NONE = new FileTotals(0, Optional.empty(), Optional.empty(), List.of());

    /** Copies the list. */
    public FileTotals {
        sums = List.copyOf(sums);
    }
}
