package io.landfall.report.query;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.sql.Row;

/** How many rows a group has, and their sum for each column that adds up. */
record Sums(long rows, List<BigDecimal> totals) {
    static final Sums NONE = new Sums(0, List.of());

    /** Reads a count and the sums that follow it. */
    static Sums of(Row row, int first, int columns) {
        return new Sums(
                row.getLong(first),
                IntStream.rangeClosed(first + 1, first + columns)
                        .mapToObj(i -> row.isNullAt(i) ? BigDecimal.ZERO : row.getDecimal(i))
                        .toList());
    }

    BigDecimal total(int column) {
        return totals.isEmpty() ? BigDecimal.ZERO : totals.get(column);
    }

    Sums plus(Sums other) {
        return new Sums(
                rows + other.rows,
                IntStream.range(0, Math.max(totals.size(), other.totals.size()))
                        .mapToObj(i -> total(i).add(other.total(i)))
                        .toList());
    }

    Sums minus(Sums other) {
        return plus(new Sums(
                -other.rows, other.totals.stream().map(BigDecimal::negate).toList()));
    }
}
