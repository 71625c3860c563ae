package io.landfall.rows.stored;

import io.landfall.contract.internal.total.Measure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts rows and adds them up, by month and unit. */
public final class MonthSums {
    private final RowShape shape;
    private final List<Measure> measures;
    private final Map<Integer, Open> months = new TreeMap<>();

    public MonthSums(RowShape shape, List<Measure> measures) {
        this.shape = shape;
        this.measures = measures;
    }

    private record UnitSum(String unit, ExactSum sum) {}

    private static final class Open {
        private long first = Long.MAX_VALUE;
        private long last = Long.MIN_VALUE;
        private long rows;
        /** By column, and then by the hash of the unit. */
        private final Map<String, Map<Long, UnitSum>> sums = new LinkedHashMap<>();
    }

    public void add(Block block) {
        if (block.size() == 0) {
            return;
        }
        long[] times = shape.times(block);
        List<Cells> values = new ArrayList<>();
        List<long[]> units = new ArrayList<>();
        for (Measure measure : measures) {
            values.add(shape.cells(block, measure.column()));
            units.add(measure.per().isEmpty() ? new long[0] : shape.hashes(block, measure.per()).high);
        }
        for (int from = 0; from < times.length; ) {
            Open month = months.computeIfAbsent(Micros.month(times[from]), any -> new Open());
            int to = countDay(month, times, from);
            for (int i = 0; i < measures.size(); i++) {
                Measure measure = measures.get(i);
                long[] unit = units.get(i);
                Cells cells = values.get(i);
                for (int row = from; row < to; ) {
                    ExactSum sum = sum(month, measure, unit.length == 0 ? 0 : unit[row], block, row);
                    do {
                        sum.add(cells, row++);
                    } while (row < to && (unit.length == 0 || unit[row] == unit[row - 1]));
                }
            }
            from = to;
        }
    }

    /** Counts rows for as long as they are of one day, and returns the index behind them. */
    private static int countDay(Open month, long[] times, int from) {
        long first = times[from];
        long last = first;
        long start = first == Micros.NONE ? first : first - Math.floorMod(first, Micros.PER_DAY);
        int to = from + 1;
        for (; to < times.length && times[to] >= start && times[to] < start + Micros.PER_DAY; to++) {
            first = Math.min(first, times[to]);
            last = Math.max(last, times[to]);
        }
        month.first = Math.min(month.first, first);
        month.last = Math.max(month.last, last);
        month.rows += to - from;
        return to;
    }

    private ExactSum sum(Open month, Measure measure, long unit, Block block, int row) {
        return month.sums
                .computeIfAbsent(measure.column(), any -> new LinkedHashMap<>())
                .computeIfAbsent(unit, any -> new UnitSum(unit(measure, block.select(new int[] {row})), new ExactSum()))
                .sum();
    }

    private String unit(Measure measure, Block row) {
        return unit(measure.per().stream().map(name -> shape.cells(row, name)).toList(), 0);
    }

    /** The unit of a row, from the columns across which nothing is added. */
    public static String unit(List<Cells> columns, int row) {
        return columns.stream()
                .map(cells -> cells.text(row))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(Measure.UNIT_SEPARATOR));
    }

    public List<RowSummary.Month> result() {
        List<RowSummary.Month> all = new ArrayList<>();
        for (Open month : months.values()) {
            List<RowSummary.Sum> sums = new ArrayList<>();
            month.sums.forEach((column, units) -> units.values()
                    .forEach(each -> sums.add(
                            new RowSummary.Sum(column, each.unit(), each.sum().value()))));
            all.add(new RowSummary.Month(new Bounds(month.first, month.last), month.rows, List.copyOf(sums)));
        }
        return all;
    }
}
