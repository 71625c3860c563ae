package io.landfall.rows.parsing;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.reading.Fields;
import io.landfall.reading.row.SkippedLines;
import java.util.Optional;

/** Applies a layout to parsed records: removes those that are no rows, and completes those of another length. */
record IrregularRows(SkippedLines skipped, Fields fields, CsvDialect dialect) {
    /** Empty if there is nothing to do. */
    static Optional<IrregularRows> of(RangeContext context) {
        return context.table()
                .filter(table -> !table.lines().skipped().isEmpty()
                        || table.fields().omissible() > 0
                        || table.fields().trailing())
                .map(table -> new IrregularRows(
                        new SkippedLines(table.lines().skipped()), table.fields(), context.dialect()));
    }

    void adjust(SliceBatch batch) {
        if (batch.rows() > 0 && skipped.count(batch.line(0), batch.line(batch.rows() - 1) + 1) > 0) {
            batch.removeLines(skipped::contains);
        }
        for (int row = 0; row < batch.rows(); row++) {
            int extra = batch.fieldCount(row) - fields.count();
            if (extra < 0
                    ? -extra <= fields.omissible() && batch.line(row) != fields.cutLine()
                    : extra > 0 && fields.trailing() && endsBlank(batch, row, extra)) {
                batch.complete(row);
            }
        }
    }

    private boolean endsBlank(SliceBatch batch, int row, int count) {
        int left = count;
        boolean quoted = false;
        for (int at = batch.recordStart(row) + batch.recordLength(row) - 1;
                left > 0 && at >= batch.recordStart(row);
                at--) {
            int sign = batch.data()[at] & 0xFF;
            if (sign == dialect.quote()) {
                quoted = !quoted;
            } else if (sign == dialect.delimiter() && !quoted) {
                left--;
            } else if (sign > ' ') {
                return false;
            }
        }
        return left == 0;
    }
}
