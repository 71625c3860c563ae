package io.landfall.cli.combine;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.history.comparison.Figure;
import io.landfall.history.comparison.MonthTotals;
import io.landfall.job.direct.DirectJob;
import io.landfall.reading.check.UnstoredRows.Held;
import io.landfall.rows.export.CountingFile;
import io.landfall.rows.export.JoinParts;
import io.landfall.rows.export.JoinRejects;
import io.landfall.rows.export.JoinedColumn;
import io.landfall.rows.export.JoinedRows;
import io.landfall.totals.remark.TotalRemarks;
import io.landfall.totals.table.Heading;
import io.landfall.totals.table.RowWriter;
import io.landfall.totals.table.RowsCsv;
import io.landfall.totals.table.RowsWorkbook;
import io.landfall.totals.table.RowsWorkbook.Line;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the rows that count in a dataset, and its rejected rows beside them. */
final class WriteTable {
    static final List<String> KINDS = List.of("xlsx", "csv", "parquet");

    private static final int BUFFER_BYTES = 1 << 20;

    private final DirectJob job;
    private final Scratch scratch;
    private final DatasetContract contract;
    private final List<CountingFile> counting;
    private final JoinParts parts;
    private final Table table;

    /** Adds up the rows, and writes nothing yet. */
    WriteTable(
            DirectJob job,
            Scratch scratch,
            DatasetContract contract,
            History history,
            Path file,
            Set<String> otherFiles,
            Remarks remarks)
            throws IOException {
        this.job = job;
        this.scratch = scratch;
        this.contract = contract;
        this.counting = job.counting(history);
        this.parts = new JoinParts(job.store(), contract, counting);
        List<String> candidates = AmountHeaders.candidates(contract);
        MonthTotals totals = new MonthTotals(job.store(), contract, candidates);
        for (CountingFile each : counting) {
            totals.add(each.version(), each.entry(), each.ended(), each.summary());
        }
        TotalRules rules = TotalRules.of(contract);
        List<Figure> figures = Figure.of(rules, totals.totals());
        long rows = totals.rows().values().stream().mapToLong(Long::longValue).sum();
        this.table = new Table(
                contract,
                file,
                counting.size(),
                counting.stream()
                        .map(each -> each.version().sender())
                        .filter(sender -> !sender.isEmpty())
                        .distinct()
                        .sorted()
                        .toList(),
                parts.columns(),
                totals.rows(),
                figures,
                Figure.of(rules, candidates.stream().map(rules::measure).toList(), totals.totals()),
                counting.stream()
                        .mapToLong(each -> each.entry().rows().quarantined())
                        .sum(),
                held(figures),
                beside(file, "rejected"),
                otherFiles,
                new TableStatement(job.store(), contract, counting).join(history, rows, figures, remarks, otherFiles),
                new JoinRejects(job.store(), contract, counting).reasons(),
                TotalRemarks.overPeriods(
                        rules,
                        counting.stream().map(CountingFile::version).toList(),
                        Days.ALL,
                        rules.measures().stream().map(Measure::column).toList()));
    }

    /** Nothing is added across units, the lines of a form, or the dates of snapshots. */
    private Map<String, Held> held(List<Figure> figures) {
        TotalRules rules = TotalRules.of(contract);
        Map<String, Held> held = new LinkedHashMap<>();
        for (Measure measure : rules.measures()) {
            if (measure.summary() == Measure.Summary.SUM
                    && !rules.isSnapshots()
                    && rules.form().isEmpty()
                    && Table.hasOneUnit(figures, measure)) {
                ColumnType type = contract.columns()
                        .get(contract.indexOf(measure.column()))
                        .type();
                BigDecimal zero = BigDecimal.valueOf(0, type instanceof ColumnType.Decimal exact ? exact.scale() : 0);
                held.put(
                        measure.column(),
                        counting.stream()
                                .map(file -> job.unstored(file).rejected().getOrDefault(measure.column(), Held.NOTHING))
                                .reduce(new Held(0, zero), Held::plus));
            }
        }
        return held;
    }

    Table table() {
        return table;
    }

    /** The file beside one that has a further word before its ending. */
    static Path beside(Path file, String word) {
        String name = String.valueOf(file.getFileName());
        int ending = name.lastIndexOf('.');
        return file.resolveSibling(name.substring(0, ending) + "." + word + name.substring(ending));
    }

    void write(Result result) throws IOException {
        scratch.replace(table.file(), part -> check(write(parts, part, Optional.of(result)), table.rows()));
        if (table.rejected() > 0) {
            JoinRejects rejects = new JoinRejects(job.store(), contract, counting);
            scratch.replace(
                    table.rejectedFile(), part -> check(write(rejects, part, Optional.empty()), table.rejected()));
        } else if (EarlierResults.is(table.rejectedFile())) {
            scratch.delete(table.rejectedFile());
        }
    }

    /** Returns the number of rows. Rejected rows have no totals. */
    private long write(JoinedRows rows, Path file, Optional<Result> totals) throws IOException {
        String kind = RowWriter.kind(table.file());
        if (kind.equals("csv")) {
            try (Writer out = Files.newBufferedWriter(file)) {
                List<String> header =
                        rows.columns().stream().map(JoinedColumn::header).toList();
                return rows.copy(new RowsCsv(out, RowsCsv.Dialect.FILE, false, header));
            }
        }
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            return kind.equals("xlsx") ? workbook(rows, out, totals) : rows.write(out);
        }
    }

    private long workbook(JoinedRows rows, OutputStream out, Optional<Result> totals) throws IOException {
        TotalRules rules = TotalRules.of(contract);
        List<Heading> headings = rows.columns().stream()
                .map(column -> column.heading(rules.zoneOf(column.name())))
                .toList();
        try (RowsWorkbook workbook = new RowsWorkbook(out, "en", true)) {
            long count = rows.copy(workbook.table(totals.isPresent() ? "Rows" : "Rejected", headings));
            if (totals.isPresent()) {
                if (LeftOutSheet.isNeeded(table.statement())) {
                    LeftOutSheet.write(table.leftOut(), workbook);
                }
                workbook.sheet("Totals", lastSheet(new TotalsSheet(table, totals.get(), workbook.notes())));
            }
            return count;
        }
    }

    private List<Line> lastSheet(TotalsSheet sheet) throws IOException {
        MonthTotals totals = new MonthTotals(job.store(), contract);
        for (CountingFile file : counting) {
            totals.clear();
            totals.add(file.version(), file.entry(), file.ended(), file.summary());
            sheet.add(file, totals);
        }
        return sheet.finish();
    }

    private static void check(long written, long expected) {
        if (written != expected) {
            throw new IllegalStateException(written + " rows were written, but there are " + expected);
        }
    }
}
