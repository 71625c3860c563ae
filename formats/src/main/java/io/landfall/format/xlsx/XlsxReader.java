package io.landfall.format.xlsx;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import io.landfall.format.record.UnexpectedColumns;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Reads the rows of one sheet of a workbook. The header is the first non-blank row after the rows to skip. A record's
 * line is its row number in the sheet; blank rows are skipped. Formulas have the value that was saved with them.
 */
public final class XlsxReader implements RecordReader {
    private final Original original;
    private final Workbook workbook;
    private final SheetRows rows;
    private final RecordBuilder record;
    private final DatasetContract contract;
    private final Map<Integer, String> nameOfColumn = new TreeMap<>();
    private final Map<Integer, Integer> fieldOfColumn = new HashMap<>();
    private boolean ahead;

    /** Opens the sheet and reads its header. */
    public XlsxReader(Original original, DatasetContract contract, ContentLimits limits) throws IOException {
        this.original = original;
        this.contract = contract;
        this.record = new RecordBuilder(contract, true);
        this.workbook = Workbook.open(original, limits);
        SheetRows opened = open();
        this.rows = opened;
        try {
            readHeader();
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw Workbook.classified(e);
        }
    }

    private SheetRows open() throws IOException {
        try {
            SharedStrings strings = SharedStrings.read(workbook);
            CellFormats formats = CellFormats.read(workbook);
            return new SheetRows(workbook.sheet(contract.place()), strings, formats);
        } catch (IOException | RuntimeException e) {
            throw Workbook.classified(e);
        }
    }

    private void readHeader() throws IOException {
        HeaderLayout layout = contract.csv().header();
        ahead = rows.next();
        while (ahead && rows.row() <= layout.skipLines()) {
            ahead = rows.next();
        }
        if (layout.present() && ahead) {
            UnaryOperator<String> renaming = layout.renaming();
            for (SheetCell cell : rows.cells()) {
                nameOfColumn.put(cell.column(), renaming.apply(cell.text()));
            }
            ahead = rows.next();
            if (layout.unitsLine() && ahead) {
                ahead = rows.next();
            }
        }
        List<String> names = fields();
        for (int field = names.size() - 1; field >= 0; field--) {
            Column column = contract.columns().get(field);
            if (column.position() > 0) {
                fieldOfColumn.put(column.position() - 1, field);
            } else {
                findByName(names.get(field), field);
            }
        }
    }

    private void findByName(String name, int field) throws UnreadableFileException {
        List<Integer> columns = nameOfColumn.entrySet().stream()
                .filter(each -> each.getValue().equals(name))
                .map(Map.Entry::getKey)
                .toList();
        if (columns.size() > 1) {
            throw new UnreadableFileException(
                    "duplicate-column",
                    Message.of("xlsx.duplicate-column").with("column", name).with("times", columns.size()));
        }
        columns.forEach(column -> fieldOfColumn.putIfAbsent(column, field));
    }

    @Override
    public List<String> fields() {
        return record.paths().names();
    }

    @Override
    public List<String> unexpected() {
        UnexpectedColumns unexpected = new UnexpectedColumns(contract.columns().size());
        nameOfColumn.forEach((column, name) -> {
            if (!fieldOfColumn.containsKey(column) && !name.isEmpty()) {
                unexpected.add(name);
            }
        });
        return unexpected.names();
    }

    @Override
    public List<String> missing() {
        boolean hasHeader = contract.csv().header().present();
        int width = nameOfColumn.keySet().stream()
                .mapToInt(column -> column + 1)
                .max()
                .orElse(0);
        return contract.columns().stream()
                .filter(column -> column.position() > 0
                        ? hasHeader && column.position() > width
                        : !nameOfColumn.containsValue(column.source()))
                .map(Column::source)
                .toList();
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        try {
            while (ahead && !sink.isFull()) {
                emit(sink);
                ahead = rows.next();
            }
            return ahead;
        } catch (IOException | RuntimeException e) {
            throw Workbook.classified(e);
        }
    }

    private void emit(RecordSink sink) {
        record.begin();
        record.startObject();
        for (SheetCell cell : rows.cells()) {
            String name = nameOfColumn.getOrDefault(cell.column(), "");
            record.name(
                    name.isEmpty() ? SheetRows.letters(cell.column()) : name,
                    fieldOfColumn.getOrDefault(cell.column(), -1));
            cell.addTo(record, workbook.from1904());
        }
        record.endObject();
        if (rows.isTooLong()) {
            record.tooLong(RecordLimits.recordTooLong());
        }
        record.finish(rows.row(), sink);
    }

    @Override
    public void close() throws IOException {
        rows.close();
        if (original instanceof Closeable temporary) {
            temporary.close();
        }
    }
}
