package io.landfall.engine.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.Total;
import io.landfall.engine.check.FileChecks;
import io.landfall.engine.check.UnstoredRows;
import io.landfall.engine.parsing.RangeContext;
import io.landfall.engine.parsing.SliceBatch;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.format.record.Row;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds up what rejected and dropped rows hold of the total that their file states. */
final class UnstoredAmounts {
    private UnstoredAmounts() {}

    /** Empty if the file states no total, or if the batch is stored as it was read. */
    static Optional<UnstoredRows> in(SliceBatch batch, TypedBatch typed, CellCheck cells) {
        RangeContext context = batch.context();
        if ((typed.selected() == batch.rows() && batch.corrections().edits().isEmpty())
                || context.file().layout().stream()
                        .flatMap(layout -> layout.tables().stream())
                        .allMatch(table -> table.total().isEmpty())) {
            return Optional.empty();
        }
        BitSet rows = batch.corrections().dropped(batch.firstRow(), batch.rows());
        typed.rejected().forEach(rejected -> rows.set((int) (rejected.row() - batch.firstRow())));
        Charset charset = Charset.forName(context.dialect().charset());
        Map<Integer, BigDecimal> amounts = new HashMap<>();
        boolean isUncertain = false;
        for (Map.Entry<Integer, Integer> stated : fieldsByColumn(context).entrySet()) {
            int column = stated.getKey();
            isUncertain |= isEdited(batch, context.contract().columns().get(column));
            for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
                Optional<BigDecimal> amount = batch.isMalformed(row) || batch.fieldCount(row) <= stated.getValue()
                        ? Optional.empty()
                        : amount(
                                new String(batch.data(), batch.start(column, row), batch.length(column, row), charset),
                                column,
                                cells);
                amount.ifPresent(value -> amounts.merge(column, value, BigDecimal::add));
                isUncertain |= amount.isEmpty();
            }
        }
        return Optional.of(new UnstoredRows(rows.cardinality(), amounts, isUncertain));
    }

    /** The columns of figures that the table's total states, each with its last field: a cross table has several. */
    private static Map<Integer, Integer> fieldsByColumn(RangeContext context) {
        List<Column> columns = context.contract().columns();
        Map<String, String> values =
                context.table().flatMap(Table::total).map(Total::values).orElse(Map.of());
        Map<Integer, Integer> fields = new HashMap<>();
        for (int field = 0; field < context.fields(); field++) {
            int column = context.columnOfField()[field];
            if (column >= 0
                    && values.containsKey(String.valueOf(field))
                    && FileChecks.hasFigures(columns.get(column))) {
                fields.put(column, field);
            }
        }
        return fields;
    }

    private static boolean isEdited(SliceBatch batch, Column column) {
        return batch.corrections().edits().stream()
                .anyMatch(edit -> edit.column().equals(column.name())
                        && edit.row() >= batch.firstRow()
                        && edit.row() < batch.firstRow() + batch.rows());
    }

    /** A number that its column refuses, such as 2.5 among integers, is part of the total too. */
    private static Optional<BigDecimal> amount(String cell, int column, CellCheck cells) {
        String text = Row.trimmed(cell);
        if (Vocabulary.isMissing(text)) {
            return Optional.of(BigDecimal.ZERO);
        }
        return cells.value(column, text)
                .flatMap(PlainValues::number)
                .or(() -> WrittenNumber.of(text).flatMap(number -> number.value("")));
    }
}
