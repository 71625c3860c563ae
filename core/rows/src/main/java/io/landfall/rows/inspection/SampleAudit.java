package io.landfall.rows.inspection;

import io.landfall.audit.Audit;
import io.landfall.audit.AuditedTable;
import io.landfall.audit.Findings;
import io.landfall.audit.Rows;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.reading.Total;
import io.landfall.format.record.Row;
import io.landfall.reading.check.AuditedColumns;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** Audits the head and the tail of a large text, which have all of its lines that are no rows. Its rows are audited while they are processed. */
final class SampleAudit {

    private SampleAudit() {}

    /**
     * The total is among the marked lines, since only all rows can prove it.
     *
     * @param cells the records of head and tail, from the first line on
     */
    static Findings of(DatasetContract contract, TableLayout layout, List<Row> cells) throws IOException {
        Table table = layout.tables().get(0);
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        long total = table.total().map(Total::line).orElse(0L);
        long trailer = contract.csv().trailer().isPresent()
                ? cells.get(cells.size() - 1).line()
                : 0;
        Rows rows = new Unread(cells.stream()
                .map(Row::line)
                .filter(line -> line >= table.lines().body() && line != trailer && !skipped.contains(line))
                .toList());
        Audit audit = new Audit(AuditedColumns.titles(contract, Optional.of(layout)));
        audit.add(new AuditedTable(
                table.entry(),
                "",
                AuditedColumns.of(
                        contract,
                        Optional.of(table),
                        AuditedColumns.amounts(contract, Optional.of(layout)),
                        table.fields().columnOfField(),
                        (char) 0),
                taker -> {
                    for (Row row : cells) {
                        if (row.line() != trailer && !taker.take(row)) {
                            return;
                        }
                    }
                },
                batches -> batches.accept(rows),
                rows.size(),
                new AuditedTable.Decided(
                        line -> line == total, line -> false, line -> false, line -> false, true, true)));
        return audit.findings();
    }

    /** Rows that have no stored values yet. The audit takes their figures from their cells, as it does for rejected ones. */
    private record Unread(List<Long> lines) implements Rows {

        @Override
        public int size() {
            return lines.size();
        }

        @Override
        public long line(int row) {
            return lines.get(row);
        }

        @Override
        public boolean isRejected(int row) {
            return true;
        }

        @Override
        public double[] numbers(int field) {
            return DoubleStream.generate(() -> Double.NaN).limit(size()).toArray();
        }

        @Override
        public boolean isMissing(int row, int field) {
            return true;
        }

        @Override
        public String text(int row, int field) {
            return "";
        }

        @Override
        public String record(int row) {
            return "";
        }
    }
}
