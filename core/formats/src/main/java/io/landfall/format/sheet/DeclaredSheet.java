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
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Finds the columns of a sheet that has no layout, as release 1.0 did: the header is the first row after those to skip. */
final class DeclaredSheet {

    private final DatasetContract contract;
    private final Sheet sheet;
    private final Set<String> sources;
    private final NavigableMap<Integer, String> names = new TreeMap<>();
    private final int[] fieldOfColumn = new int[BookBuilder.MAX_COLUMNS];

    private DeclaredSheet(DatasetContract contract, Sheet sheet) {
        this.contract = contract;
        this.sheet = sheet;
        this.sources = contract.columns().stream().map(Column::source).collect(Collectors.toSet());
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
                row.values().forEach((column, at) -> names.put(column, name(row.data, at, renaming)));
            }
            left -= row.hasValues() ? 1 : 0;
            body = rows.line() + 1L;
        }
        return body;
    }

    /** A typed cell is named by the number that XLSX stores for it, unless the contract has its text. */
    private String name(byte[] data, int at, UnaryOperator<String> renaming) {
        String text = StoredCell.text(data, at);
        CellType type = StoredCell.type(data, at);
        String written = renaming.apply(text);
        return type != CellType.CODE && sources.contains(written) ? written : renaming.apply(asStored(type, text));
    }

    private String asStored(CellType type, String text) {
        return switch (type) {
            case CODE -> NumberStyle.numberOf(text);
            case BOOLEAN -> text.equals("true") ? "1" : "0";
            case DATE -> String.valueOf(serial(text));
            case TIMESTAMP -> days(serial(text.substring(0, text.indexOf('T'))), text.substring(text.indexOf('T') + 1));
            case TIME, DURATION -> days(0, text);
            case UNKNOWN, TEXT, NUMBER, PERCENT, ERROR, FORMULA -> text;
        };
    }

    private long serial(String day) {
        return NumberCell.serial(LocalDate.parse(day), sheet.from1904);
    }

    private static String days(long whole, String clock) {
        Duration time = Duration.parse(clock.replaceFirst("(.+):(.+):([^Z]+)Z?", "PT$1H$2M$3S"));
        return new BigDecimal(whole + time.toMillis() / 86_400_000.0)
                .round(new MathContext(15))
                .stripTrailingZeros()
                .toPlainString();
    }

    private void matchColumns() throws UnreadableFileException {
        Map<String, List<Integer>> byName =
                names.keySet().stream().collect(Collectors.groupingBy(column -> names.getOrDefault(column, "")));
        for (int field = contract.columns().size() - 1; field >= 0; field--) {
            Column column = contract.columns().get(field);
            List<Integer> named = byName.getOrDefault(column.source(), List.of());
            if (column.position() > fieldOfColumn.length) {
                continue;
            }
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
