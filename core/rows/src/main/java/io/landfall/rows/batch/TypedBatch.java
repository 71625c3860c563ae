package io.landfall.rows.batch;

import io.landfall.contract.reading.Statement;
import io.landfall.reading.check.AuditedRows;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.parsing.RangeContext;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A validated batch: typed columns, a selection of the valid rows, and the rejected rows with reasons. Preprocessing
 * steps may remove rows from the selection; these count as skipped. The buffers are reused for the next batch unless
 * {@link #keep()} is called.
 */
public final class TypedBatch {
    private final RangeContext context;
    private final boolean last;
    private final long firstRow;
    private final int rowsRead;
    private final List<ColumnVector> columns;
    private final int[] selection;
    private final List<RejectedRow> rejected;
    private final Runnable keep;
    private int selected;
    private int skipped;
    private Findings findings = Findings.NONE;
    private Optional<SeenKeys> keys = Optional.empty();

    public TypedBatch(
            RangeContext context,
            boolean last,
            long firstRow,
            int rowsRead,
            List<ColumnVector> columns,
            int[] selection,
            int selected,
            List<RejectedRow> rejected,
            Runnable keep) {
        this.context = context;
        this.last = last;
        this.firstRow = firstRow;
        this.rowsRead = rowsRead;
        this.columns = columns;
        this.selection = selection;
        this.selected = selected;
        this.skipped = rowsRead - selected - rejected.size();
        this.rejected = List.copyOf(rejected);
        this.keep = keep;
    }

    /** Prevents the reuse of this batch's buffers. */
    public void keep() {
        keep.run();
    }

    /** What these rows show of their file. */
    public Findings findings() {
        return findings;
    }

    public void found(Findings seen) {
        findings = findings.plus(seen);
    }

    /** Changes the statement of these rows, if they are audited. */
    public void restate(UnaryOperator<Statement> change) {
        findings.audited()
                .ifPresent(rows -> findings =
                        findings.with(new AuditedRows(rows.tally(), change.apply(rows.statement()), rows.checks())));
    }

    /** The keys of the split, if it ends here and its file has further splits. The caller closes them. */
    public Optional<SeenKeys> keys() {
        return keys;
    }

    public void handOn(SeenKeys seen) {
        keys = Optional.of(seen);
    }

    public RangeContext context() {
        return context;
    }

    public boolean isLast() {
        return last;
    }

    /** Number of rows that were read, valid or not. */
    public int rowsRead() {
        return rowsRead;
    }

    /** Number of rows that people dropped or preprocessing steps removed. */
    public int rowsSkipped() {
        return skipped;
    }

    /** Number in the file of a row in the columns. */
    public long rowNumber(int row) {
        return firstRow + row;
    }

    public ColumnVector column(int index) {
        return columns.get(index);
    }

    public int selected() {
        return selected;
    }

    /** Indexes of the selected rows in the columns; only the first {@link #selected()} are valid. Read-only. */
    public int[] selection() {
        return selection;
    }

    /** Index in the columns of the n-th selected row. */
    public int selectedRow(int n) {
        return selection[n];
    }

    /** Rejected rows, in file order. */
    public List<RejectedRow> rejected() {
        return rejected;
    }

    /** Removes selected rows that don't pass the filter; they count as skipped. */
    public void keep(java.util.function.IntPredicate passes) {
        int kept = 0;
        for (int n = 0; n < selected; n++) {
            if (passes.test(selection[n])) {
                selection[kept++] = selection[n];
            }
        }
        skipped += selected - kept;
        selected = kept;
    }
}
