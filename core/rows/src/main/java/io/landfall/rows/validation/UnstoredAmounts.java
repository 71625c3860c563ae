package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SignRule;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.Total;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.check.AuditedColumns;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.reading.check.UnstoredRows.Held;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Adds up what rejected and dropped rows hold of the total that their file states, and of the sums of their dataset. */
final class UnstoredAmounts {
    private UnstoredAmounts() {}

    /** Empty if the batch is stored as it was read. */
    static Optional<UnstoredRows> in(SliceBatch batch, TypedBatch typed, CellCheck cells) {
        if (typed.selected() == batch.rows() && batch.corrections().edits().isEmpty()) {
            return Optional.empty();
        }
        RangeContext context = batch.context();
        List<Column> columns = context.contract().columns();
        BitSet rejected = new BitSet();
        typed.rejected().forEach(each -> rejected.set((int) (each.row() - batch.firstRow())));
        BitSet rows = batch.corrections().dropped(batch.firstRow(), batch.rows());
        rows.or(rejected);
        Map<String, String> stated =
                context.table().flatMap(Table::total).map(Total::values).orElse(Map.of());
        Map<Integer, BigDecimal> amounts = new HashMap<>();
        boolean isUncertain = false;
        for (Map.Entry<Integer, Integer> field : fields(
                        context, (index, column) -> stated.containsKey(String.valueOf(index)))
                .entrySet()) {
            Held held = held(batch, rows, field.getKey(), field.getValue(), cells, row -> 1);
            amounts.put(field.getKey(), held.amount());
            isUncertain |= held.rows() < rows.cardinality() || isEdited(batch, columns.get(field.getKey()));
        }
        // In a row with too many fields, another value may stand in the place of the amount.
        typed.rejected().stream()
                .mapToInt(each -> (int) (each.row() - batch.firstRow()))
                .filter(row -> batch.isMalformed(row) || batch.fieldCount(row) > context.fields())
                .forEach(rejected::clear);
        Map<String, Held> sums = new HashMap<>();
        fields(context, (index, column) -> context.contract().overview().sums().contains(column.name()))
                .forEach((column, field) -> sums.put(
                        columns.get(column).name(), held(batch, rejected, column, field, cells, signs(batch, column))));
        return Optional.of(new UnstoredRows(rows.cardinality(), amounts, isUncertain, sums));
    }

    /** What some rows hold of a column. In a row with too many fields, another value may stand in the place of the amount. */
    static BigDecimal of(SliceBatch batch, BitSet rows, int column, CellCheck cells) {
        if (rows.isEmpty()) {
            return BigDecimal.ZERO;
        }
        RangeContext context = batch.context();
        BitSet readable = new BitSet();
        rows.stream().filter(row -> batch.fieldCount(row) <= context.fields()).forEach(readable::set);
        return IntStream.range(0, context.fields())
                .filter(field -> context.columnOfField()[field] == column)
                .max()
                .stream()
                .mapToObj(field ->
                        held(batch, readable, column, field, cells, row -> 1).amount())
                .findFirst()
                .orElse(BigDecimal.ZERO);
    }

    /** What the sender has changed in the cells of a column whose corrections come from an earlier version, and still hold. */
    static BigDecimal overruled(SliceBatch batch, int column, CellCheck cells) {
        String name = batch.context().contract().columns().get(column).name();
        BigDecimal sum = BigDecimal.ZERO;
        for (Map.Entry<CellEdit, String> cell : batch.beneathCarried().entrySet()) {
            CellEdit edit = cell.getKey();
            Optional<BigDecimal> now =
                    edit.column().equals(name) ? amount(batch, cell.getValue(), column, cells) : Optional.empty();
            boolean wasRejected = edit.author().reason().isEmpty();
            BigDecimal factor = wasRejected ? factor(batch, column) : BigDecimal.ONE;
            Optional<BigDecimal> before = BatchSums.number(edit.from()).map(factor::multiply);
            // A statement takes the correction of a rejected row for what the file has.
            Optional<BigDecimal> stated =
                    wasRejected ? BatchSums.number(edit.to()).map(factor::multiply) : before;
            if (now.isPresent()
                    && stated.isPresent()
                    && before.filter(old -> old.compareTo(now.get()) == 0).isEmpty()) {
                sum = sum.add(now.get().subtract(stated.get()));
            }
        }
        return sum;
    }

    /** The columns of figures that are wanted, each with its last field: a cross table has several. */
    private static Map<Integer, Integer> fields(RangeContext context, BiPredicate<Integer, Column> isWanted) {
        List<Column> columns = context.contract().columns();
        Map<Integer, Integer> fields = new HashMap<>();
        for (int field = 0; field < context.fields(); field++) {
            int column = context.columnOfField()[field];
            if (column >= 0
                    && isWanted.test(field, columns.get(column))
                    && columns.get(column).type().isNumber()) {
                fields.put(column, field);
            }
        }
        return fields;
    }

    private static Held held(
            SliceBatch batch, BitSet rows, int column, int field, CellCheck cells, IntUnaryOperator signs) {
        return rows.stream()
                .filter(row -> !batch.isMalformed(row) && batch.fieldCount(row) > field && signs.applyAsInt(row) != 0)
                .mapToObj(row -> amount(batch, text(batch, column, row), column, cells)
                        .map(amount -> signs.applyAsInt(row) < 0 ? amount.negate() : amount))
                .flatMap(Optional::stream)
                .map(amount -> new Held(1, amount))
                .reduce(Held.NOTHING, Held::plus);
    }

    /** The sign that each row's amount would be stored with; 0 if that is unclear. */
    private static IntUnaryOperator signs(SliceBatch batch, int column) {
        DatasetContract contract = batch.context().contract();
        SignRule rule = contract.get(ContractKeys.SIGN)
                .get(contract.columns().get(column).name());
        if (rule == null) {
            return row -> 1;
        }
        int side = contract.indexOf(rule.column());
        return row -> batch.context().present()[side]
                        && batch.fieldCount(row) == batch.context().fields()
                ? rule.signOf(text(batch, side, row))
                : 0;
    }

    /** A field as its file has it. */
    static String text(SliceBatch batch, int column, int row) {
        Charset charset = Charset.forName(batch.context().dialect().charset());
        return new String(batch.data(), batch.start(column, row), batch.length(column, row), charset);
    }

    private static boolean isEdited(SliceBatch batch, Column column) {
        return batch.corrections().edits().stream()
                .anyMatch(edit -> edit.column().equals(column.name())
                        && edit.row() >= batch.firstRow()
                        && edit.row() < batch.firstRow() + batch.rows());
    }

    /** A number that its column refuses, such as 2.5 among integers, is part of the total too. */
    private static Optional<BigDecimal> amount(SliceBatch batch, String cell, int column, CellCheck cells) {
        String text = Row.trimmed(cell);
        if (Vocabulary.isMissing(text)) {
            return Optional.of(BigDecimal.ZERO);
        }
        return cells.value(column, text)
                .flatMap(PlainValues::number)
                .or(() -> WrittenNumber.of(text)
                        .flatMap(number -> number.value(""))
                        .map(factor(batch, column)::multiply));
    }

    private static BigDecimal factor(SliceBatch batch, int column) {
        RangeContext context = batch.context();
        return AuditedColumns.factor(
                context.table(), context.contract().columns().get(column));
    }
}
