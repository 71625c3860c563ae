package io.landfall.rows.inspection;

import io.landfall.audit.Audit;
import io.landfall.audit.AuditedTable;
import io.landfall.audit.AuditedTable.Decided;
import io.landfall.audit.Findings;
import io.landfall.audit.Rows;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.Original;
import io.landfall.reading.check.AuditedColumns;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.LineDecisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.row.SkippedLines;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.validation.AuditBatch;
import io.landfall.rows.validation.BatchRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Gives the {@link Audit} the cells of a text or a workbook, the rows that a layout reads from them, and what people decided. */
public final class FileAudit {

    private final DatasetContract contract;

    /** The whole contract, where the other has only what the content decides. */
    private final DatasetContract declared;

    private final Container container;
    private final TableLayout layout;
    private final LandedFile file;
    private final Decisions decisions;

    /** Takes an inspection with a layout, and the decisions that led to it. */
    public FileAudit(
            DatasetContract contract, Original original, Container container, Inspection found, Decisions decisions) {
        this.contract = Previews.ofContentAlone(contract);
        this.container = container;
        this.layout = found.layout().orElseThrow();
        this.file = Previews.anonymous(original, found, found.ranges());
        this.decisions = decisions;
        this.declared = contract;
    }

    /** Records that name their fields are all rows, and are audited while they are processed. */
    public static boolean hasLines(TableLayout layout) {
        return layout.format() == FileFormat.CSV || layout.format().hasSheets();
    }

    /** What the audit gets of each table. It is valid while the container is open. */
    public List<AuditedTable> tables() throws IOException {
        List<AuditedTable> tables = new ArrayList<>();
        for (Table table : layout.tables()) {
            tables.add(table(table, tables.size()));
        }
        return tables;
    }

    /** Audits these tables, and the sheets that gave none. Of a long list, the start suffices if it passes: processing audits all its rows. */
    public Findings run() throws IOException {
        List<AuditedTable> tables = tables();
        if (AuditBatch.isLongList(layout, declared, tables.get(0).rowCount())) {
            Findings ofStart = run(List.of(start(tables.get(0), 1)));
            if (ofStart.faults().isEmpty()) {
                return ofStart;
            }
        }
        return run(tables);
    }

    /** Audits the start of a text, as far as a whole audit would compare values with their cells. */
    Findings ofStart() throws IOException {
        return run(List.of(start(tables().get(0), Audit.MAX_COMPARED_ROWS)));
    }

    /** The first batches that have so many rows, and the cells down to their end. */
    private AuditedTable start(AuditedTable whole, int rows) {
        long[] lastLine = {0};
        long[] seen = {0};
        return new AuditedTable(
                whole.entry(),
                whole.sheet(),
                whole.columns(),
                taker -> whole.cells().read(row -> row.line() <= lastLine[0] && taker.take(row)),
                batches -> read(0, batch -> {
                    batches.accept(batch);
                    lastLine[0] = batch.size() == 0 ? 0 : batch.line(batch.size() - 1);
                    seen[0] += batch.size();
                    return seen[0] < rows;
                }),
                whole.rowCount(),
                whole.decided());
    }

    private Findings run(List<AuditedTable> tables) throws IOException {
        Audit audit = new Audit(AuditedColumns.titles(declared, Optional.of(layout)));
        for (AuditedTable table : tables) {
            audit.add(table);
        }
        if (layout.format().hasSheets()) {
            for (int entry :
                    layout.tables().stream().map(Table::entry).distinct().toList()) {
                addUnreadSheets(audit, entry);
            }
        }
        return audit.findings();
    }

    private AuditedTable table(Table table, int index) throws IOException {
        long count = file.ranges().stream()
                        .filter(range -> range.entry() == index)
                        .mapToLong(RecordRange::rows)
                        .sum()
                / table.fields().rowsPerRecord();
        int[] columnOfField = table.fields().columnOfField();
        List<Integer> amounts = AuditedColumns.amounts(declared, Optional.of(layout));
        if (layout.format() == FileFormat.CSV) {
            TextSource text = new TextSource(
                    () -> container.open(table.entry()), layout.charsetOf(table), table.syntax(), contract.csv());
            // A stray quote in a title must not swallow the table.
            Grid titles =
                    taker -> text.grid(1).read(row -> row.line() < table.lines().body() && taker.take(row));
            Grid body = text.grid(table.lines().body());
            return new AuditedTable(
                    table.entry(),
                    "",
                    AuditedColumns.of(
                            declared,
                            Optional.of(table),
                            amounts,
                            columnOfField,
                            text.dialect().delimiter()),
                    titles.followedBy(body),
                    rows(index),
                    count,
                    decided(table, layout, decisions));
        }
        Sheet sheet = Formats.book(layout.format(), container, table.entry()).sheet(table.syntax());
        boolean isBlock = layout.tables().stream()
                        .filter(other ->
                                other.entry() == table.entry() && other.syntax().equals(table.syntax()))
                        .count()
                > 1;
        int[] all = IntStream.range(
                        0, Math.max(columnOfField.length, sheet.columns().max().orElse(-1) + 1))
                .map(field -> field < columnOfField.length ? columnOfField[field] : -1)
                .toArray();
        int[] own = IntStream.range(0, all.length)
                .map(field -> isBlock && all[field] < 0 ? -1 : field)
                .toArray();
        return new AuditedTable(
                table.entry(),
                sheet.name(),
                AuditedColumns.of(declared, Optional.of(table), amounts, all, (char) 0),
                sheet.grid(own, 1, true, table.fields().mergedOnce()),
                rows(index),
                count,
                decided(table, layout, decisions));
    }

    private Rows.Source rows(int table) {
        return batches -> read(table, batch -> {
            batches.accept(batch);
            return true;
        });
    }

    /** Passes the batches of a table on, for as long as more are wanted. */
    private void read(int table, Predicate<Rows> taker) throws IOException {
        Validation validation = Validation.withoutAudit();
        LocalRows.readWhile(
                file,
                contract,
                container,
                range -> range.entry() == table,
                batch -> taker.test(new BatchRows(batch, validation.validate(batch))));
    }

    private Decided decided(Table table, TableLayout layout, Decisions decisions) {
        LineDecisions lines = decisions.lines(table.entry(), table.syntax().sheet());
        boolean isHeaderMarked =
                hasMark(decisions, Mark.Kind.HEADER, Mark.Kind.ROWS_AFTER) || contract.prefersDeclared();
        SkippedLines continued = new SkippedLines(
                hasAnswer(layout, "second-table:continued") ? table.lines().continued() : "");
        return new Decided(
                line -> LineDecisions.has(lines.marked(), line)
                        || (isHeaderMarked && line < table.lines().body()),
                line -> LineDecisions.has(lines.answered(), line)
                        || continued.contains(line)
                        || (line < table.lines().body() && hasAnswer(layout, "header")),
                line -> LineDecisions.has(lines.likeAnswered(), line),
                line -> LineDecisions.has(lines.kept(), line),
                hasAnswer(layout, "second-table:written-once"),
                hasMark(decisions, Mark.Kind.COLUMNS)
                        || hasAnswer(layout, "second-table:beside")
                        || hasAnswer(layout, "unnamed-field")
                        || !decisions.raises(DoubtKind.UNREAD_FIELD));
    }

    private static boolean hasAnswer(TableLayout layout, String topic) {
        return layout.answers().keySet().stream().anyMatch(id -> id.startsWith(topic));
    }

    private static boolean hasMark(Decisions decisions, Mark.Kind... kinds) {
        return decisions.marks().stream().anyMatch(mark -> List.of(kinds).contains(mark.mark()));
    }

    private void addUnreadSheets(Audit audit, int entry) throws IOException {
        boolean isDeclared = contract.place().isPresent()
                || contract.prefersDeclared()
                || hasMark(decisions, Mark.Kind.ONLY_SHEET, Mark.Kind.LEAVE_SHEET);
        for (Sheet sheet : Formats.book(layout.format(), container, entry).sheets()) {
            List<List<Integer>> read = layout.tables().stream()
                    .filter(table ->
                            table.entry() == entry && table.syntax().sheet().equals(sheet.name()))
                    .map(table -> table.syntax().cuts())
                    .toList();
            LongPredicate isUnread = line ->
                    read.stream().noneMatch(cuts -> cuts.isEmpty() || (line >= cuts.get(0) && line <= cuts.get(1)));
            if (sheet.lines(1).anyMatch(isUnread::test) && sheet.isIntact() && !sheet.isHidden()) {
                Grid cells = sheet.grid(
                        IntStream.rangeClosed(0, sheet.columns().max().orElse(0))
                                .toArray(),
                        1,
                        true);
                audit.addUnread(
                        entry,
                        sheet.name(),
                        taker -> cells.read(row -> !isUnread.test(row.line()) || taker.take(row)),
                        isDeclared
                                ? Statement.Kind.MARKED
                                : hasAnswer(layout, "sheet") ? Statement.Kind.ANSWERED : Statement.Kind.UNPROVEN);
            }
        }
    }
}
