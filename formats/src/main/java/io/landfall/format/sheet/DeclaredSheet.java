package io.landfall.format.sheet;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.UnexpectedColumns;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Finds the columns of a sheet that has no layout, as release 1.0 did: the header is the first row after those to skip. */
final class DeclaredSheet {

    private final DatasetContract contract;
    private final Sheet sheet;
    private final NavigableMap<Integer, String> names = new TreeMap<>();
    private final int[] fieldOfColumn = new int[BookBuilder.MAX_COLUMNS];

    private DeclaredSheet(DatasetContract contract, Sheet sheet) {
        this.contract = contract;
        this.sheet = sheet;
        Arrays.fill(fieldOfColumn, -1);
    }

    static RecordReader open(Book book, DatasetContract contract) throws IOException {
        DeclaredSheet declared =
                new DeclaredSheet(contract, book.sheet(contract.place().orElse("1")));
        long body = declared.readHeader();
        declared.matchColumns();
        return new SheetRecords(
                book,
                new SheetCursor(declared.sheet, declared.fieldOfColumn, body, false),
                new SheetRecords.Header(declared.names, declared.unexpected(), declared.missing()),
                contract.columns().stream()
                        .map(column -> CellValues.declared(contract, column))
                        .toList(),
                (line, row) -> row.hasValues());
    }

    /** Returns the first line of the body. */
    private long readHeader() throws IOException {
        HeaderLayout layout = contract.csv().header();
        long body = layout.skipLines() + 1L;
        SheetCursor rows = new SheetCursor(sheet, new int[0], body, false);
        UnaryOperator<String> renaming = layout.renaming();
        int left = !layout.present() ? 0 : layout.unitsLine() ? 2 : 1;
        while (left > 0 && rows.next()) {
            SheetRow row = rows.cells();
            if (names.isEmpty()) {
                row.values().forEach((column, at) -> names.put(column, renaming.apply(asStored(row.data, at))));
            }
            left -= row.hasValues() ? 1 : 0;
            body = rows.line() + 1L;
        }
        return body;
    }

    private String asStored(byte[] data, int at) {
        String text = StoredCell.text(data, at);
        CellType type = StoredCell.type(data, at);
        if (type == CellType.DATE) {
            return String.valueOf(NumberCell.serial(LocalDate.parse(text), sheet.from1904));
        }
        return type == CellType.CODE ? NumberStyle.numberOf(text) : text;
    }

    private void matchColumns() throws UnreadableFileException {
        Map<String, List<Integer>> byName =
                names.keySet().stream().collect(Collectors.groupingBy(column -> names.getOrDefault(column, "")));
        for (int field = contract.columns().size() - 1; field >= 0; field--) {
            Column column = contract.columns().get(field);
            List<Integer> named = byName.getOrDefault(column.source(), List.of());
            if (column.position() > 0) {
                fieldOfColumn[column.position() - 1] = field;
            } else if (named.size() > 1) {
                throw new UnreadableFileException(
                        "duplicate-column",
                        Message.of("xlsx.duplicate-column")
                                .with("column", column.source())
                                .with("times", named.size()));
            } else if (named.size() == 1 && fieldOfColumn[named.get(0)] < 0) {
                fieldOfColumn[named.get(0)] = field;
            }
        }
    }

    private List<String> unexpected() {
        UnexpectedColumns unexpected = new UnexpectedColumns(contract.columns().size());
        names.forEach((column, name) -> {
            if (fieldOfColumn[column] < 0 && !name.isEmpty()) {
                unexpected.add(name);
            }
        });
        return unexpected.names();
    }

    private List<String> missing() {
        int width = names.isEmpty() ? 0 : names.lastKey() + 1;
        return contract.columns().stream()
                .filter(column -> column.position() > 0
                        ? contract.csv().header().present() && column.position() > width
                        : !names.containsValue(column.source()))
                .map(Column::source)
                .toList();
    }
}
