package io.landfall.rows.validation;

import io.landfall.audit.Audit;
import io.landfall.audit.AuditedTable;
import io.landfall.audit.RowTally;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.reading.check.AuditedColumns;
import io.landfall.reading.check.AuditedRows;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Adds up the amounts of a batch for its file's statement, and audits its rows unless landing has audited them all. */
public final class AuditBatch {

    /** A sum of binary numbers has noise beyond so many digits. */
    private static final MathContext DIGITS = new MathContext(14);

    private static final int MAX_SHORT_LIST = 20_000;

    private final RangeContext context;
    private final CellCheck cells;
    private final List<Integer> amounts;
    private final List<String> titles;

    /** Empty if landing has audited all rows. */
    private final Optional<AuditedTable.Columns> audited;

    /** For the batches of one range. */
    AuditBatch(RangeContext context, CellCheck cells) {
        Optional<TableLayout> layout = context.file().layout();
        this.context = context;
        this.cells = cells;
        this.amounts = AuditedColumns.amounts(context.contract(), layout);
        this.titles = AuditedColumns.titles(context.contract(), layout);
        boolean isDone = layout.flatMap(TableLayout::statement).isPresent()
                && context.table().filter(Table::sampled).isEmpty()
                && !isLongList(layout.orElseThrow(), context.contract(), context.rowsOfFile());
        this.audited = isDone
                ? Optional.empty()
                : Optional.of(AuditedColumns.of(
                        context.contract(),
                        context.table(),
                        amounts,
                        context.columnOfField(),
                        context.isDelimited() ? context.dialect().delimiter() : 0));
    }

    /** Strict contracts, APIs and topics are not audited. */
    public static boolean applies(RangeContext context) {
        return !context.empty()
                && !context.contract().readsOnlyDeclared()
                && !context.file().file().wasCollected();
    }

    /** Whether a file is one long table in which each line of the body is a row by no one's decision. Landing then audits only its start. */
    public static boolean isLongList(TableLayout layout, DatasetContract contract, long rows) {
        Table table = layout.tables().get(0);
        return rows > MAX_SHORT_LIST
                && layout.tables().size() == 1
                && table.lines().skipped().isEmpty()
                && table.fields().filledDown().isEmpty()
                && layout.answers().isEmpty()
                && contract.reading().marks().isEmpty();
    }

    AuditedRows of(SliceBatch batch, TypedBatch typed) {
        BitSet rejected = new BitSet();
        typed.rejected().forEach(each -> rejected.set((int) (each.row() - batch.firstRow())));
        BitSet dropped = batch.corrections().dropped(batch.firstRow(), batch.rows());
        dropped.andNot(rejected);
        Statement statement = new Statement(
                titles,
                List.of(
                        new Item(Kind.COUNTED, typed.selected(), sums(typed, amounts)),
                        new Item(
                                Kind.REJECTED,
                                typed.rejected().size(),
                                amounts.stream()
                                        .map(column -> UnstoredAmounts.of(batch, rejected, column, cells))
                                        .toList()),
                        new Item(
                                Kind.CHANGED,
                                typed.rowsSkipped(),
                                amounts.stream()
                                        .map(column -> UnstoredAmounts.of(batch, dropped, column, cells)
                                                .add(UnstoredAmounts.overruled(batch, column, cells))
                                                .add(BatchSums.corrected(batch, column)
                                                        .withPoint()))
                                        .toList())));
        if (audited.isEmpty()) {
            return new AuditedRows(RowTally.NONE, statement, List.of());
        }
        AuditedTable.Columns columns = audited.get();
        BatchRows rows = new BatchRows(batch, typed);
        int perLine =
                context.table().map(table -> table.fields().rowsPerRecord()).orElse(1);
        RowTally tally = RowTally.of(
                rows, columns, (batch.firstRow() - 1) / perLine, context.rowsOfFile() / perLine, line -> false);
        return new AuditedRows(
                tally, statement, Audit.checksOfRows(columns, rows.size() * (long) perLine < context.rowsOfFile()));
    }

    /** Counts the rows of a batch again, after signs and steps. The other lines of a statement are as written, so the difference is a change. */
    public static void recount(TypedBatch typed) {
        List<Integer> amounts = AuditedColumns.amounts(
                typed.context().contract(), typed.context().file().layout());
        typed.restate(statement -> {
            Item before = statement.item(Kind.COUNTED).orElse(new Item(Kind.COUNTED, 0, List.of()));
            Item after = new Item(Kind.COUNTED, typed.selected(), sums(typed, amounts));
            List<Item> items = new ArrayList<>(statement.items());
            items.remove(before);
            items.add(after);
            items.add(new Item(
                    Kind.CHANGED,
                    before.lines() - after.lines(),
                    IntStream.range(0, amounts.size())
                            .mapToObj(at -> before.amount(at).subtract(after.amount(at)))
                            .toList()));
            return new Statement(statement.columns(), items);
        });
    }

    private static List<BigDecimal> sums(TypedBatch typed, List<Integer> columns) {
        return columns.stream().map(column -> sum(typed, column)).toList();
    }

    private static BigDecimal sum(TypedBatch typed, int column) {
        ColumnVector vector = typed.column(column);
        boolean[] missing = vector.missing();
        int[] rows = typed.selection();
        if (vector instanceof ColumnVector.Doubles doubles) {
            double sum = IntStream.range(0, typed.selected())
                    .map(n -> rows[n])
                    .filter(row -> !missing[row])
                    .mapToDouble(doubles::value)
                    .filter(Double::isFinite)
                    .sum();
            return Double.isFinite(sum) ? BigDecimal.valueOf(sum).round(DIGITS) : BigDecimal.ZERO;
        }
        // The halves are added apart, so that no sum overflows.
        long[] values = ((ColumnVector.Longs) vector).values();
        long high = 0;
        long low = 0;
        for (int n = 0; n < typed.selected(); n++) {
            long value = missing[rows[n]] ? 0 : values[rows[n]];
            high += value >> Integer.SIZE;
            low += value & 0xFFFF_FFFFL;
        }
        return new BigDecimal(
                BigInteger.valueOf(high).shiftLeft(Integer.SIZE).add(BigInteger.valueOf(low)),
                typed.context().contract().columns().get(column).type() instanceof ColumnType.Decimal decimal
                        ? decimal.scale()
                        : 0);
    }
}
