package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.SideWords;
import io.landfall.reading.line.UnsplitLines;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.sum.Accounts;
import io.landfall.reading.sum.Clues;
import io.landfall.reading.sum.Figures;
import io.landfall.reading.sum.SumFinder;
import io.landfall.reading.sum.Turnovers;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The valid rows of a text that is written as declared. The {@link SumFinder} sees their parsed values as it would see the cells, so
 * that the short way finds the same sums. It only decides whether a layout is searched.
 */
final class ValidRows {
    /** The labels of so many rows are read at the start, and at the end. */
    private static final int FIRST_LABELS = 5_000;

    private static final int LAST_LABELS = 3;

    /** So much of a text distinguishes a turnover from the payments. */
    private static final int MAX_PURPOSE_BYTES = 24;

    private final List<Column> columns;
    private final List<CellKind> kinds;
    private final Figures figures;
    private final long rows;

    /** The column that says debit or credit, or -1. */
    private final int side;

    /** Starts with the first batch of a file that has so many rows. */
    ValidRows(TypedBatch first, long rows) {
        this.rows = rows;
        boolean[] present = first.context().present();
        this.columns = first.context().contract().columns();
        this.kinds = IntStream.range(0, columns.size())
                .mapToObj(column -> present[column] && !columns.get(column).isComputed()
                        ? CellKind.of(columns.get(column).type())
                        : CellKind.EMPTY)
                .toList();
        this.figures = new Figures(kinds);
        this.side = IntStream.range(0, first.selected() > 1 ? kinds.size() : 0)
                .filter(column -> kinds.get(column) == CellKind.TEXT && SideWords.signOf(text(first, 1, column)) != 0)
                .findFirst()
                .orElse(-1);
    }

    /** Takes the next batch. Returns whether the rows so far may have lines that are none. */
    boolean raiseDoubt(TypedBatch batch, boolean isLast) {
        int label = kinds.indexOf(CellKind.TEXT);
        if (kinds.equals(List.of(CellKind.TEXT))) {
            return batch.rowNumber(0) == 1
                    && UnsplitLines.among(labels(batch, label, FIRST_LABELS)).isPresent();
        }
        if (figures.columns() == 0 || Figures.isRecording(kinds)) {
            return false;
        }
        if (label >= 0 && hasOddLabel(batch, label, isLast)) {
            return true;
        }
        add(batch);
        return isLast && (!SumFinder.find(figures, Clues.NONE).isEmpty() || hasTurnovers());
    }

    /** The screen of the rows has looked for the names of balances. */
    private boolean hasTurnovers() {
        return (side >= 0 || kinds.contains(CellKind.TIME))
                && !(Accounts.in(figures, line -> false, line -> false, any -> true)
                                .isEmpty()
                        && Turnovers.in(figures, line -> false, line -> false).isEmpty());
    }

    private boolean hasOddLabel(TypedBatch batch, int label, boolean isLast) {
        if (figures.size() == 0
                && !kinds.contains(CellKind.TIME)
                && RowLabels.isAboveOrder(labels(batch, label, RowLabels.MAX_IN_ORDER))) {
            return true;
        }
        for (int row = 0; row < Math.min(batch.selected(), FIRST_LABELS - figures.size()); row++) {
            String text = text(batch, row, label);
            if (RowLabels.namesPart(text) || RowLabels.isIndented(text)) {
                return true;
            }
        }
        return IntStream.range(Math.max(0, batch.selected() - LAST_LABELS), batch.selected())
                .filter(row -> isLast || batch.rowNumber(batch.selectedRow(row)) > rows - LAST_LABELS)
                .anyMatch(row -> RowLabels.mentionsStatistic(text(batch, row, label)));
    }

    private static List<String> labels(TypedBatch batch, int label, int most) {
        return IntStream.range(0, Math.min(batch.selected(), most))
                .mapToObj(row -> text(batch, row, label))
                .toList();
    }

    private void add(TypedBatch batch) {
        int time = kinds.indexOf(CellKind.TIME);
        double[] cells = new double[figures.columns()];
        ColumnVector[] vectors = new ColumnVector[cells.length];
        double[] divisors = new double[cells.length];
        for (int column = 0; column < cells.length; column++) {
            vectors[column] = batch.column(figures.field(column));
            divisors[column] = columns.get(figures.field(column)).type() instanceof ColumnType.Decimal decimal
                    ? Math.pow(10, decimal.scale())
                    : 1;
        }
        figures.reserve((int) Math.min(rows, figures.limit()) - figures.size());
        int limit = figures.limit();
        boolean mayHaveTurnovers = rows <= limit && (side >= 0 || time >= 0);
        List<ColumnVector.Texts> purposes = IntStream.range(0, mayHaveTurnovers ? kinds.size() : 0)
                .filter(column -> kinds.get(column) == CellKind.TEXT && column != side)
                .mapToObj(batch::column)
                .filter(ColumnVector.Texts.class::isInstance)
                .map(ColumnVector.Texts.class::cast)
                .toList();
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            for (int column = 0; column < cells.length; column++) {
                cells[column] = value(vectors[column], row) / divisors[column];
            }
            if (figures.size() > limit) {
                figures.foldLast();
            }
            figures.add(cells, time < 0 ? 0 : (long) value(batch.column(time), row));
            figures.setSideOfLast(side < 0 ? 0 : SideWords.signOf(text(batch, n, side)));
            figures.setPurposeOfLast(purpose(purposes, row));
        }
    }

    private static int purpose(List<ColumnVector.Texts> texts, int row) {
        int purpose = 0;
        for (ColumnVector.Texts column : texts) {
            int start = column.start(row);
            int end = column.isMissing(row) ? start : start + Math.min(column.length(row), MAX_PURPOSE_BYTES);
            for (int at = start; at < end; at++) {
                purpose = Figures.purposeWith(purpose, column.bytes()[at]);
            }
        }
        return purpose;
    }

    private static double value(ColumnVector vector, int row) {
        if (vector.isMissing(row)) {
            return Double.NaN;
        }
        if (vector instanceof ColumnVector.Longs longs) {
            return (double) longs.value(row);
        }
        return vector instanceof ColumnVector.Doubles doubles ? doubles.value(row) : Double.NaN;
    }

    private static String text(TypedBatch batch, int row, int column) {
        int at = batch.selectedRow(row);
        return batch.column(column) instanceof ColumnVector.Texts texts && !texts.isMissing(at)
                ? new String(texts.bytes(), texts.start(at), texts.length(at), StandardCharsets.UTF_8)
                : "";
    }
}
