package io.landfall.contract.internal.proposal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What accepting a proposal gives, before any question is answered. Months are written as {@code 2026-03}; rows without a date are
 * under an empty text.
 *
 * @param files how many of the newest files were processed; if that is not all, the figures are incomplete
 * @param rows those that count, by month
 * @param figures the totals; for a table without any, the sums of the columns that may be amounts
 * @param lacking the files whose rows are not in the figures, since they ask a question or are refused
 * @param amber the files that are in the figures, and look unusual or doubtful
 */
public record Forecast(
        int files,
        Map<String, Long> rows,
        List<Figure> figures,
        long rejected,
        List<Survey.Remark> lacking,
        List<Survey.Remark> amber) {
    public Forecast {
        rows = Map.copyOf(rows);
        figures = List.copyOf(figures);
        lacking = List.copyOf(lacking);
        amber = List.copyOf(amber);
    }

    /**
     * The totals of a column.
     *
     * @param unit empty if all rows have the same
     */
    public record Figure(String column, String unit, Optional<BigDecimal> total, Map<String, BigDecimal> months) {}

    public long allRows() {
        return rows.values().stream().mapToLong(Long::longValue).sum();
    }
}
