package io.landfall.report.query.total;

import static org.apache.spark.sql.functions.count;

import io.landfall.contract.internal.total.Total;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/** How many rows a group has, and their total for each {@link Figure}. */
record Sums(Total count, List<Total> totals) {
    static final Sums NONE = new Sums(Total.NONE, List.of());

    long rows() {
        return count.rows();
    }

    Total of(int figure) {
        return totals.isEmpty() ? Total.NONE : totals.get(figure);
    }

    /** Zero if there is none. */
    BigDecimal total(int figure) {
        return of(figure).value().orElse(BigDecimal.ZERO);
    }

    Sums plus(Sums other) {
        return combine(other, Total::plus);
    }

    Sums minus(Sums other) {
        return combine(other, Total::minus);
    }

    private Sums combine(Sums other, BinaryOperator<Total> operator) {
        return new Sums(
                operator.apply(count, other.count),
                IntStream.range(0, Math.max(totals.size(), other.totals.size()))
                        .mapToObj(i -> operator.apply(of(i), other.of(i)))
                        .toList());
    }
}
