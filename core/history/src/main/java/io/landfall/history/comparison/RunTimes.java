package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.CellType;
import io.landfall.rows.stored.Cells;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.RowShape;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Collects the first and the last time of a run. Times without a date count from 1970. */
final class RunTimes {
    private static final double HOUR = 3_600e6;

    private final RowShape shape;
    private final TimeBase base;
    private final LongSummaryStatistics micros = new LongSummaryStatistics();
    private double lastClock = Double.NaN;
    private long lastDay;
    private long midnights;

    RunTimes(RowShape shape, TimeBase base) {
        this.shape = shape;
        this.base = base;
    }

    /** Like reports, it leaves out numbers that are too large for a time. */
    void add(Block block) {
        Cells cells = shape.cells(block, base.column());
        Optional<long[]> days = base instanceof TimeBase.TimeOfDay clock
                ? clock.date().map(date -> shape.times(block, date))
                : Optional.empty();
        boolean areDoubles = cells.type.kind() == CellType.Kind.DOUBLE;
        double factor = base instanceof TimeBase.Elapsed elapsed
                ? elapsed.unit().toSeconds(1e6) / Math.pow(10, cells.type.scale())
                : cells.type.kind() == CellType.Kind.DATE ? 24 * HOUR : 1;
        for (int row = 0; row < cells.size(); row++) {
            long day = days.isPresent() ? days.get()[row] : 0;
            if (!cells.missing[row] && !cells.isText(row) && day != Micros.NONE) {
                long number = cells.numbers[row];
                double time = factor * (areDoubles ? Double.longBitsToDouble(number) : (double) number);
                if (Math.abs(time) < (double) Long.MAX_VALUE) {
                    micros.accept(base instanceof TimeBase.TimeOfDay ? pastMidnight(day, time) : Math.round(time));
                }
            }
        }
    }

    /** Within one date, a clock that goes back by more than 12 hours has passed midnight, and one that gains 23 is of a late row. */
    private long pastMidnight(long day, double clock) {
        double step = clock - lastClock;
        midnights = day != lastDay ? 0 : midnights + (step < -12 * HOUR ? 1 : step > 23 * HOUR ? -1 : 0);
        lastDay = day;
        lastClock = clock;
        return day + Math.round(clock + 24 * HOUR * (double) midnights);
    }

    Optional<Span> span() {
        return new Bounds(micros.getMin(), micros.getMax()).span();
    }
}
