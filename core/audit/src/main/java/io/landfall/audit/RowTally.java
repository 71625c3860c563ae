package io.landfall.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the audit sees in the rows alone, without the cells. Batches are audited apart and added up, so a file in which each line is a row
 * needs no pass of its own.
 *
 * @param faults those of the first batches that have any
 * @param ends the first and the last row of a file that has several batches
 * @param sums of its rows, in the columns of the ends
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RowTally(
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Finding> faults,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<End> ends,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Double> sums) {

    public static final RowTally NONE = new RowTally(List.of(), List.of(), List.of());

    /** A broken file may have a fault in every batch. */
    private static final int MAX_FAULTS = 20;

    /** A few rows may add up to another by chance. */
    private static final int MIN_ROWS_OF_TOTAL = 6;

    /** A row with its figures. */
    public record End(long line, List<Double> figures) {}

    public RowTally {
        faults = List.copyOf(faults);
        ends = List.copyOf(ends);
        sums = List.copyOf(sums);
    }

    /**
     * Audits a batch.
     *
     * @param rowsBefore how many rows of the table come before it
     * @param rowsOfTable how many the table has
     * @param isDecided whether a person calls a line a row
     */
    public static RowTally of(
            Rows rows, AuditedTable.Columns columns, long rowsBefore, long rowsOfTable, LongPredicate isDecided) {
        List<Field> fields = columns.fields();
        List<Finding> faults = new ArrayList<>();
        boolean isLast = rowsBefore + rows.size() >= rowsOfTable;
        if (columns.mayHaveSums()) {
            SortedSet<Long> sums = new TreeSet<>(new Twice(rows, fields, rowsOfTable).find());
            sums.addAll(StoredTurnovers.in(rows, fields, rowsOfTable));
            twice(without(List.copyOf(sums), isDecided)).ifPresent(faults::add);
            MovedAmounts.in(rows, fields).ifPresent(faults::add);
        }
        List<Long> foreign = without(ForeignRows.in(rows, fields, rowsBefore == 0), isDecided);
        if (!foreign.isEmpty()) {
            faults.add(foreign(foreign));
        }
        HiddenLines.in(rows, columns).ifPresent(faults::add);
        if (rowsBefore == 0) {
            SwappedDates.in(rows, fields).ifPresent(faults::add);
        }
        if (!columns.mayHaveSums()
                || rows.size() == 0
                || rowsOfTable < MIN_ROWS_OF_TOTAL
                || (rowsBefore == 0 && isLast)) {
            return new RowTally(faults, List.of(), List.of());
        }
        List<double[]> figures =
                IntStream.of(Twice.columns(fields)).mapToObj(rows::numbers).toList();
        List<End> ends = IntStream.of(rowsBefore == 0 ? 0 : -1, isLast ? rows.size() - 1 : -1)
                .filter(row -> row >= 0 && !isDecided.test(rows.line(row)))
                .mapToObj(row -> new End(
                        rows.line(row),
                        figures.stream()
                                .map(column -> sum(column, row, row + 1))
                                .toList()))
                .toList();
        return new RowTally(
                faults,
                ends,
                figures.stream().map(column -> sum(column, 0, rows.size())).toList());
    }

    static Finding foreign(List<Long> lines) {
        return new Finding(
                Finding.Kind.FOREIGN, lines, Message.of("audit.foreign").with("lines", Cells.lines(lines)));
    }

    private static List<Long> without(List<Long> lines, LongPredicate isDecided) {
        return lines.stream().filter(line -> !isDecided.test(line)).toList();
    }

    private static double sum(double[] column, int from, int to) {
        double sum = 0;
        for (int row = from; row < to; row++) {
            sum += Double.isFinite(column[row]) ? column[row] : 0;
        }
        return Double.isFinite(sum) ? sum : 0;
    }

    static Optional<Finding> twice(List<Long> lines) {
        return Optional.of(lines)
                .filter(any -> !lines.isEmpty())
                .map(any -> new Finding(
                        Finding.Kind.TWICE,
                        lines,
                        Message.of("audit.twice").with("count", lines.size()).with("lines", Cells.lines(lines))));
    }

    /** With the tally of other rows of the table. */
    public RowTally plus(RowTally other) {
        return new RowTally(
                Stream.concat(faults.stream(), other.faults.stream())
                        .limit(MAX_FAULTS)
                        .toList(),
                Stream.concat(ends.stream(), other.ends.stream()).toList(),
                IntStream.range(0, Math.max(sums.size(), other.sums.size()))
                        .mapToObj(column -> at(sums, column) + at(other.sums, column))
                        .toList());
    }

    private static double at(List<Double> figures, int column) {
        return column < figures.size() ? figures.get(column) : 0;
    }

    /** The faults, once all rows are added. The first or the last row may be the total of all others. */
    public List<Finding> findings() {
        List<Long> totals = ends.stream()
                .filter(end -> IntStream.range(0, end.figures.size()).anyMatch(column -> isTotal(end, column)))
                .map(End::line)
                .toList();
        return Stream.concat(faults.stream(), twice(totals).stream()).toList();
    }

    private boolean isTotal(End end, int column) {
        double figure = end.figures.get(column);
        double off = Math.abs(at(sums, column) - 2 * figure);
        return Math.abs(figure) > 1e4 * Math.max(off, Cells.lastPlace(figure)) && off <= 1 + 1e-10 * Math.abs(figure);
    }
}
