package io.landfall.rows.stored;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.series.RelationRules;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What most changes need to know of a file's rows, so that its parts need not be read. The rows are seen as one contract sees them.
 *
 * @param contract its SHA-256
 * @param months a month may be listed several times
 * @param edges empty unless equal rows have equal times
 */
public record RowSummary(
        String contract, List<Month> months, Optional<Keys> keys, Optional<Delivery> delivery, Optional<Edges> edges) {
    /** So many distinct values don't identify a delivery. */
    static final int MANY = 16;

    public RowSummary {
        months = List.copyOf(months);
    }

    /** The rows of one month, or those without a date. */
    public record Month(Bounds times, long rows, List<Sum> sums) {}

    /** The sum of a column in the rows with one spelling of a unit. */
    public record Sum(String column, String unit, BigDecimal amount) {}

    /**
     * The bounds of the keys' numbers.
     *
     * @param distinct whether it is certain that no key is repeated
     */
    public record Keys(Bounds bounds, boolean distinct) {
        Keys plus(Keys other) {
            return new Keys(bounds.plus(other.bounds), distinct && other.distinct && !bounds.overlaps(other.bounds));
        }
    }

    /** The smallest distinct hashes of the columns of {@code landfall.delivery}, and the bounds of its time column. */
    public record Delivery(List<Long> hashes, Bounds times) {
        Delivery plus(Delivery other) {
            return new Delivery(
                    Stream.concat(hashes.stream(), other.hashes.stream())
                            .distinct()
                            .sorted()
                            .limit(MANY)
                            .toList(),
                    times.plus(other.times));
        }
    }

    public RowSummary plus(RowSummary other) {
        return new RowSummary(
                contract,
                Stream.concat(months.stream(), other.months.stream()).toList(),
                keys.flatMap(own -> other.keys.map(own::plus)),
                delivery.flatMap(own -> other.delivery.map(own::plus)),
                edges.flatMap(own -> other.edges.map(own::plus)));
    }

    /** The same when validation has rejected the rows that repeat a key, in all splits of the file. */
    public RowSummary validated(DatasetContract by) {
        return keys.filter(own -> !own.distinct() && SummariseRows.isKeyValidated(new RelationRules(by)))
                .map(own ->
                        new RowSummary(contract, months, Optional.of(new Keys(own.bounds(), true)), delivery, edges))
                .orElse(this);
    }

    public long rows() {
        long rows = 0;
        for (Month month : months) {
            rows += month.rows();
        }
        return rows;
    }

    /** Of the rows with a date. */
    public Bounds times() {
        Bounds all = Bounds.NONE;
        for (Month month : months) {
            all = month.times().last() == Micros.NONE ? all : all.plus(month.times());
        }
        return all;
    }

    public boolean hasUndatedRows() {
        return months.stream().anyMatch(month -> month.times().last() == Micros.NONE);
    }

    public boolean lacksDates() {
        return rows() > 0 && times().equals(Bounds.NONE);
    }
}
