package io.landfall.format.sheet;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Table;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Reads the rows of a table on a sheet. A record's line is the number of its row. */
public final class SheetRecords implements RecordReader {

    private final Book book;
    private final SheetCursor rows;
    private final Header header;
    private final CellValues[] columns;
    private final Filter filter;
    private final List<GroupColumn> groups = new ArrayList<>();
    private boolean closed;

    /** What the header says, with its names by column. */
    record Header(Map<Integer, String> names, List<String> unexpected, List<String> missing) {}

    /** Distinguishes records from other rows. */
    interface Filter {
        boolean isRecord(int line, SheetRow row);
    }

    SheetRecords(Book book, SheetCursor rows, Header header, List<CellValues> columns, Filter filter) {
        this.book = book.share();
        this.rows = rows;
        this.header = header;
        this.columns = columns.toArray(CellValues[]::new);
        this.filter = filter;
    }

    /**
     * Opens a table by its layout.
     *
     * @param fieldOfColumn for each column of the sheet the index of the contract's column, or -1
     * @param skipped whether a line is no row
     */
    public static RecordReader open(
            Book book, DatasetContract contract, Table table, int[] fieldOfColumn, LongPredicate skipped)
            throws IOException {
        Sheet sheet = book.sheet(table.syntax());
        Map<Integer, String> names = new HashMap<>();
        for (int column = 0; column < fieldOfColumn.length; column++) {
            if (fieldOfColumn[column] >= 0) {
                names.put(column, contract.columns().get(fieldOfColumn[column]).source());
            }
        }
        SheetRecords records = new SheetRecords(
                book,
                new SheetCursor(sheet, fieldOfColumn, table.lines().body(), true)
                        .countingOnce(table.fields().mergedOnce()),
                new Header(names, List.of(), List.of()),
                contract.columns().stream()
                        .map(column -> CellValues.of(contract, column, table, sheet.from1904))
                        .toList(),
                (line, row) -> !skipped.test(line));
        records.groups.addAll(GroupColumn.of(contract, table));
        return records;
    }

    @Override
    public List<String> fields() {
        return Stream.of(columns).map(CellValues::source).toList();
    }

    @Override
    public List<String> unexpected() {
        return header.unexpected();
    }

    @Override
    public List<String> missing() {
        return header.missing();
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        // A sink keeps its rows for their raw texts, with the cells that no column reads.
        for (long kept = 0; !sink.isFull() && kept < RecordLimits.VALUE / 4; ) {
            if (!rows.next()) {
                return false;
            }
            SheetRow row = rows.cells();
            kept += row.bytes();
            if (filter.isRecord(rows.line(), row)) {
                emit(row, sink);
            } else {
                groups.forEach(group -> group.see(rows.line(), row));
            }
        }
        return true;
    }

    private void emit(SheetRow row, RecordSink sink) {
        if (row.isCut()) {
            byte[] raw = row.json(header.names()).getBytes(StandardCharsets.UTF_8);
            sink.malformed(
                    rows.line(),
                    RecordLimits.TOO_LONG,
                    RecordLimits.recordTooLong(),
                    raw,
                    0,
                    Math.min(raw.length, RecordLimits.EXCERPT));
            return;
        }
        sink.begin(rows.line());
        for (int field = 0; field < row.places.length; field++) {
            if (row.places[field] != 0) {
                columns[field].emit(row, field, sink);
            }
        }
        for (GroupColumn group : groups) {
            group.emit(rows.line(), sink);
        }
        sink.end(() -> row.json(header.names()));
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            book.close();
        }
    }
}
