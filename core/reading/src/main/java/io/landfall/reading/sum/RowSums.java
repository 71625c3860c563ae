package io.landfall.reading.sum;

import io.landfall.reading.row.ColumnSum;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds up the rows that a reading takes, between the lines at which a group may begin or end. Stated sums are checked against it. */
public final class RowSums {
    /** How many groups away from a line its span may end. */
    private static final int REACH = 50;

    private final Figures figures;
    private final List<Stop> stops = new ArrayList<>();

    /** For each line the last stop up to it. */
    private final int[] stopOf;

    /** What the rows above a line have. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Stop(long rows, double[] sums, long[] counts, long[] unreadable) {
        Stop copy(long all) {
            return new Stop(all, sums.clone(), counts.clone(), unreadable.clone());
        }
    }

    /** Each line that is no row is a stop, and so is each that begins a group. */
    public RowSums(Figures figures, IntPredicate isRow, IntPredicate beginsGroup) {
        this.figures = figures;
        this.stopOf = new int[figures.size() + 1];
        int columns = figures.columns();
        Stop running = new Stop(0, new double[columns], new long[columns], new long[columns]);
        stops.add(running.copy(0));
        long rows = 0;
        for (int line = 0; line <= figures.size(); line++) {
            boolean counts = line < figures.size() && isRow.test(line);
            if ((!counts || beginsGroup.test(line)) && stops.get(stops.size() - 1).rows < rows) {
                stops.add(running.copy(rows));
            }
            stopOf[line] = stops.size() - 1;
            for (int column = 0; counts && column < columns; column++) {
                double value = figures.value(line, column);
                running.sums[column] += Double.isNaN(value) ? 0 : value;
                running.counts[column] += Double.isNaN(value) ? 0 : figures.rows(line);
                running.unreadable[column] += figures.isUnreadable(line, column) ? 1 : 0;
            }
            rows += counts ? figures.rows(line) : 0;
        }
    }

    /** The rows between two stops. It gives their sum for each field. */
    public final class Span implements IntFunction<ColumnSum> {
        private final Stop from;
        private final Stop to;

        private Span(int one, int other) {
            this.from = stops.get(Math.min(one, other));
            this.to = stops.get(Math.max(one, other));
        }

        public long rows() {
            return to.rows - from.rows;
        }

        public boolean isWhole() {
            return rows() == whole().rows();
        }

        @Override
        public ColumnSum apply(int field) {
            int column = figures.column(field);
            if (column < 0) {
                return ColumnSum.NONE;
            }
            double value = to.sums[column] - from.sums[column];
            if (!Double.isFinite(value)) {
                return ColumnSum.UNREADABLE;
            }
            int scale = figures.scale(column);
            BigDecimal sum = new BigDecimal(value, MathContext.DECIMAL64)
                    .setScale(scale, MathContext.DECIMAL64.getRoundingMode());
            return new ColumnSum(
                    sum,
                    sum,
                    to.counts[column] - from.counts[column],
                    scale,
                    to.unreadable[column] - from.unreadable[column]);
        }
    }

    public Span whole() {
        return new Span(0, stops.size() - 1);
    }

    /** The rows from one line to before another, or the reverse. Both are stops; the number of lines stands for the end. */
    public Span between(int line, int other) {
        return new Span(stopOf[line], stopOf[other]);
    }

    /** The spans with rows that end or begin at a line: those up to the ends of the table, and then the others from the shortest. */
    public Stream<Span> around(int line, boolean mayBeAbove) {
        int own = stopOf[line];
        return IntStream.concat(
                        IntStream.of(0, stops.size() - 1),
                        IntStream.range(2, 2 * REACH).map(step -> own + (step % 2 == 0 ? -step : step) / 2))
                .filter(other -> other >= 0 && other < stops.size() && (other > own || (mayBeAbove && other < own)))
                .distinct()
                .mapToObj(other -> new Span(own, other));
    }
}
