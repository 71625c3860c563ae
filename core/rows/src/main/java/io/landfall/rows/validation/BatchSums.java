package io.landfall.rows.validation;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.Total;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.row.ColumnSum;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Adds up the columns for which a large file has a total. The numbers of rejected and dropped rows count too. */
final class BatchSums {
    private BatchSums() {}

    /** The sums by the numbers of their fields; none if the file has no total. */
    static Map<Integer, ColumnSum> of(SliceBatch batch, TypedBatch typed) {
        RangeContext context = batch.context();
        Map<Integer, ColumnSum> sums = new HashMap<>();
        context.table()
                .flatMap(Table::total)
                .map(Total::values)
                .orElse(Map.of())
                .forEach((field, total) -> {
                    int column = context.columnOfField()[Integer.parseInt(field)];
                    if (column >= 0) {
                        int scale = WrittenNumber.of(total)
                                .flatMap(number -> number.value("."))
                                .orElseThrow()
                                .scale();
                        sums.put(
                                Integer.valueOf(field),
                                stored(typed, column, scale)
                                        .plus(rejected(batch, typed, column))
                                        .plus(corrected(batch, column)));
                    }
                });
        return sums;
    }

    private static ColumnSum stored(TypedBatch typed, int column, int scaleOfTotal) {
        ColumnVector vector = typed.column(column);
        int[] rows = typed.selection();
        boolean[] missing = vector.missing();
        double sum = 0;
        long count = 0;
        for (int n = 0; n < typed.selected(); n++) {
            int row = rows[n];
            if (!missing[row]) {
                sum += vector instanceof ColumnVector.Doubles doubles
                        ? doubles.value(row)
                        : (double) ((ColumnVector.Longs) vector).value(row);
                count++;
            }
        }
        if (!Double.isFinite(sum)) {
            return ColumnSum.UNREADABLE;
        }
        int scale = typed.context().contract().columns().get(column).type() instanceof ColumnType.Decimal decimal
                ? decimal.scale()
                : 0;
        BigDecimal value = BigDecimal.valueOf(sum)
                .movePointLeft(scale)
                .round(MathContext.DECIMAL64)
                .stripTrailingZeros();
        return new ColumnSum(value, value, count, vector instanceof ColumnVector.Doubles ? scaleOfTotal : scale, 0);
    }

    private static ColumnSum rejected(SliceBatch batch, TypedBatch typed, int column) {
        Charset charset = Charset.forName(batch.context().dialect().charset());
        ColumnSum sum = ColumnSum.NONE;
        BitSet rows = batch.corrections().dropped(batch.firstRow(), batch.rows());
        typed.rejected().forEach(rejected -> rows.set((int) (rejected.row() - batch.firstRow())));
        for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
            sum = batch.isMalformed(row)
                            || batch.fieldCount(row) != batch.context().fields()
                    ? sum.plus(ColumnSum.UNREADABLE)
                    : sum.plus(Row.trimmed(
                            new String(batch.data(), batch.start(column, row), batch.length(column, row), charset)));
        }
        return sum;
    }

    /** Takes back what people have corrected in stored rows, since the total is that of the file as it came. */
    static ColumnSum corrected(SliceBatch batch, int column) {
        String name = batch.context().contract().columns().get(column).name();
        BigDecimal sum = batch.corrections().edits().stream()
                .filter(edit -> edit.row() >= batch.firstRow() && edit.row() < batch.firstRow() + batch.rows())
                .filter(edit ->
                        edit.column().equals(name) && !edit.author().reason().isEmpty())
                .flatMap(edit ->
                        number(edit.from()).flatMap(from -> number(edit.to()).map(from::subtract)).stream())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return sum.signum() == 0 ? ColumnSum.NONE : new ColumnSum(sum, sum, 0, sum.scale(), 0);
    }

    static Optional<BigDecimal> number(String value) {
        return value.isEmpty() ? Optional.of(BigDecimal.ZERO) : PlainValues.number(value);
    }
}
