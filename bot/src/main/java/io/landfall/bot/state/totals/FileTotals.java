package io.landfall.bot.state.totals;

import io.landfall.contract.total.UnitTotals;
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
 * @param units the currencies or units in these columns
 */
public record FileTotals(
        long rows,
        Optional<LocalDate> first,
        Optional<LocalDate> last,
        List<Map.Entry<String, BigDecimal>> sums,
        Map<String, UnitTotals> units) {
    /** Of a file whose rows are not in PostgreSQL. */
    public static final FileTotals NONE = new FileTotals(0, Optional.empty(), Optional.empty(), List.of(), Map.of());

    public FileTotals {
        sums = List.copyOf(sums);
        units = Map.copyOf(units);
    }
}
