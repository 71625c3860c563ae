package io.landfall.rows.correction;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.correction.RejectTable.Line;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.totals.table.Heading;
import io.landfall.totals.table.RowWriter;
import io.landfall.totals.table.RowsCsv;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Writes the rejected rows of some files as CSV and as a workbook, for people who correct them. */
public final class ExportRejects {
    private static final int REASON = 5;
    private static final int MAX_SHEET_ROWS = 1_000_000;

    private final Hdfs hdfs;
    private final PinnedContracts contracts;

    public ExportRejects(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.contracts = new PinnedContracts(hdfs);
    }

    /**
     * What was written.
     *
     * @param rows rejected rows
     * @param notInWorkbook rows that only the CSV has, since no cell of a workbook can hold one of their texts
     */
    public record Written(Path csv, Path workbook, long rows, long notInWorkbook) {}

    /**
     * Writes both files; neither may exist.
     *
     * @param entries sealed files of one dataset with rejected rows; at least one
     */
    public Written write(List<LedgerEntry> entries, Path folder) throws IOException {
        return write(entries, folder, "en");
    }

    /** Like {@link #write(List, Path)}, with the reasons in a language. */
    public Written write(List<LedgerEntry> entries, Path folder, String language) throws IOException {
        List<LedgerEntry> sorted = entries.stream()
                .sorted(Comparator.comparing(entry -> entry.file().name()))
                .toList();
        String dataset = sorted.get(0).file().dataset();
        Path csv = folder.resolve(CorrectionName.of(dataset, ".csv"));
        Path workbook = folder.resolve(CorrectionName.of(dataset, ".xlsx"));
        for (Path each : List.of(csv, workbook)) {
            if (Files.exists(each)) {
                throw new FileAlreadyExistsException(each.toString());
            }
        }
        LedgerEntry last = sorted.stream()
                .max(Comparator.comparing(entry -> entry.timings().getOrDefault(LedgerEntry.SEALED, entry.modified())))
                .orElseThrow();
        DatasetContract columns = contracts.of(dataset, last.contractSha256());
        try (Writer text = Files.newBufferedWriter(csv, StandardOpenOption.CREATE_NEW);
                RowsWorkbook book = new RowsWorkbook(
                        Files.newOutputStream(workbook, StandardOpenOption.CREATE_NEW), language, false)) {
            text.write('\uFEFF'); // Excel knows the charset by it
            Tables tables = new Tables(
                    new RowsCsv(text, RowsCsv.Dialect.CORRECTIONS, false, RejectTable.header(columns)),
                    book.table(dataset, headings(columns, language)));
            for (LedgerEntry entry : sorted) {
                RejectedRecords.of(hdfs, contracts, entry)
                        .each(reject -> tables.add(RejectTable.line(columns, entry.file(), reject, language)));
            }
            return new Written(csv, workbook, tables.rows, tables.rows - tables.inWorkbook);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** People see one number of a row: its line. It is last, so that all other columns are where they are in the CSV. */
    private static List<Heading> headings(DatasetContract contract, String language) {
        List<Heading> headings = new ArrayList<>();
        for (String name : RejectTable.workbookHeader(contract, language)) {
            Heading.Kind shown = headings.size() == REASON ? Heading.Kind.SENTENCE : Heading.Kind.OTHER;
            boolean isHidden = name.equals(RejectTable.GENERATION) || name.equals(RejectTable.ROW);
            headings.add(new Heading(name, isHidden ? Heading.Kind.HIDDEN : shown));
        }
        headings.add(new Heading(RejectTable.LINE, Heading.Kind.OTHER));
        return headings;
    }

    /** Writes each line to the CSV, and to the sheet unless that is full or a text is too long for a cell. */
    private static final class Tables {
        private final RowWriter csv;
        private final RowWriter sheet;
        private long rows;
        private long inWorkbook;

        Tables(RowWriter csv, RowWriter sheet) {
            this.csv = csv;
            this.sheet = sheet;
        }

        void add(Line line) {
            List<String> cells = line.cells();
            Object[] texts = cells.toArray();
            texts[0] = RejectTable.escapeFileName(cells.get(0));
            Object[] marked = new Object[cells.size() + 1];
            Arrays.setAll(
                    marked,
                    i -> new RowsWorkbook.Editable(
                            i < cells.size() ? cells.get(i) : String.valueOf(line.lineInFile()),
                            line.faulty().contains(i)));
            try {
                csv.add(texts);
                rows++;
                if (inWorkbook < MAX_SHEET_ROWS
                        && cells.stream().allMatch(cell -> cell.length() <= RowsWorkbook.LONGEST_CELL)) {
                    sheet.add(marked);
                    inWorkbook++;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
