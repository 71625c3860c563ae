package io.landfall.engine.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.secondlook.DistantSums;
import io.landfall.engine.layout.secondlook.ParsedRows;
import io.landfall.engine.validation.ColumnVector;
import io.landfall.engine.validation.TypedBatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** The valid rows of a batch, for the second look. */
record ValidRows(TypedBatch batch) implements ParsedRows {

    /** Takes what was seen of the file so far, and the number of all its rows. */
    boolean raiseDoubt(DistantSums sums, long rows) {
        boolean[] present = batch.context().present();
        List<Column> columns = batch.context().contract().columns();
        List<CellKind> kinds = IntStream.range(0, columns.size())
                .mapToObj(column -> present[column] && !columns.get(column).isComputed()
                        ? CellKind.of(columns.get(column).type())
                        : CellKind.EMPTY)
                .toList();
        return (batch.rowNumber(0) == 1 && beginsOddly(kinds))
                || (batch.isLast() && endsOddly(kinds))
                || (rows > MAX_ROWS && DistantSums.covers(rows) && hasDistantSum(kinds, sums, batch.isLast()));
    }

    @Override
    public int size() {
        return batch.selected();
    }

    @Override
    public double value(int row, int column) {
        ColumnVector vector = batch.column(column);
        int at = batch.selectedRow(row);
        if (vector.isMissing(at)) {
            return Double.NaN;
        }
        if (vector instanceof ColumnVector.Longs longs) {
            return batch.context().contract().columns().get(column).type() instanceof ColumnType.Decimal decimal
                    ? (double) longs.value(at) / Math.pow(10, decimal.scale())
                    : (double) longs.value(at);
        }
        return vector instanceof ColumnVector.Doubles doubles ? doubles.value(at) : Double.NaN;
    }

    @Override
    public String text(int row, int column) {
        int at = batch.selectedRow(row);
        return batch.column(column) instanceof ColumnVector.Texts texts && !texts.isMissing(at)
                ? new String(texts.bytes(), texts.start(at), texts.length(at), StandardCharsets.UTF_8)
                : "";
    }
}
