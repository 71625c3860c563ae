package io.landfall.history.comparison;

import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.util.List;
import java.util.function.IntPredicate;

/** Where pairs share their time: the times at which a row may have a pair among some others. The rest of its values need not be read. */
record TimeWindow(Bounds times) {
    static final TimeWindow ALL = new TimeWindow(Bounds.ALL);

    /** A local time that a change of the clocks skips is equal to a later one, once its column has a zone. */
    private static final long MARGIN = Micros.PER_DAY / 8;

    /** For the pairs of rows with these months. */
    static TimeWindow around(List<RowSummary.Month> months) {
        Bounds all = months.stream().map(RowSummary.Month::times).reduce(Bounds.NONE, Bounds::plus);
        return months.isEmpty() || all.first() == Micros.NONE
                ? ALL
                : new TimeWindow(new Bounds(all.first() - MARGIN, all.last() + MARGIN));
    }

    /** The most rows that it takes of these months. */
    long rowsOf(List<RowSummary.Month> months) {
        return months.stream()
                .filter(month ->
                        month.times().first() == Micros.NONE || month.times().overlaps(times))
                .mapToLong(RowSummary.Month::rows)
                .sum();
    }

    /** Whether it takes a row of a block. It takes each row without a time. */
    IntPredicate in(RowShape shape, Block block) {
        if (equals(ALL)) {
            return row -> true;
        }
        long[] ofRows = shape.times(block);
        return row -> ofRows[row] == Micros.NONE || (ofRows[row] >= times.first() && ofRows[row] <= times.last());
    }
}
