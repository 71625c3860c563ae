package io.landfall.format.xmlss;

import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.Superscripts;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the sheets of an XML spreadsheet. Empty rows and cells are left out, and the next one has an index. */
final class XmlSheets {

    private static final int MAX_STYLES = 100_000;
    private static final LocalDateTime DAY_ZERO = LocalDateTime.of(1899, 12, 31, 0, 0);

    private final XmlPartReader xml;
    private final BookBuilder book;
    private final Map<String, NumberStyle> styles = new HashMap<>();
    private final NavigableMap<Integer, NumberStyle> columnStyles = new TreeMap<>();
    private NumberStyle tableStyle = NumberStyle.PLAIN;
    private Optional<NumberStyle> rowStyle = Optional.empty();
    private String style = "";
    private int nextLine;
    private int nextColumn;

    XmlSheets(XmlPartReader xml, BookBuilder book) {
        this.xml = xml;
        this.book = book;
    }

    void read() throws IOException {
        boolean inTable = false;
        while (xml.next()) {
            if (xml.starts("Style") && styles.size() < MAX_STYLES) {
                style = xml.attribute("ID").filter(id -> id.length() < 200).orElse("");
                style("Parent").ifPresent(parent -> styles.put(style, parent));
            } else if (xml.starts("NumberFormat") && styles.size() < MAX_STYLES) {
                styles.put(style, format(xml.attribute("Format").orElse("")));
            } else if (xml.starts("Date1904")) {
                book.from1904(true);
            } else if (xml.starts("Worksheet")) {
                book.sheet(xml.attribute("Name").orElse(""), false);
                nextLine = 1;
            } else if (xml.starts("Visible") && xml.text(100).orElse("").contains("Hidden")) {
                book.hideSheet();
            } else if (xml.name().equals("Table")) {
                inTable = xml.isStart();
                tableStyle = inTable ? style("StyleID").orElse(NumberStyle.PLAIN) : NumberStyle.PLAIN;
                columnStyles.clear();
                nextColumn = 1;
            } else if (inTable && xml.starts("Column")) {
                columns();
            } else if (inTable && xml.starts("Row")) {
                book.row(xml.count("Index", nextLine), xml.flag("Hidden"));
                nextLine = book.line() + 1 + xml.count("Span", 0);
                rowStyle = style("StyleID");
                nextColumn = 1;
            } else if (inTable && xml.starts("Cell")) {
                cell();
            }
        }
    }

    private Optional<NumberStyle> style(String attribute) {
        return xml.attribute(attribute).map(id -> styles.getOrDefault(id, NumberStyle.PLAIN));
    }

    /** Excel omits the style of a cell if it is that of its row or column. */
    private void columns() throws IOException {
        int first = Math.min(xml.count("Index", nextColumn), BookBuilder.MAX_COLUMNS);
        nextColumn = Math.min(first + xml.count("Span", 0), BookBuilder.MAX_COLUMNS) + 1;
        columnStyles.put(first, style("StyleID").orElse(tableStyle));
        columnStyles.put(nextColumn, tableStyle);
    }

    /** Formats also have names, such as "Standard", whose letters mean nothing. */
    private static NumberStyle format(String code) {
        if (code.equals("Percent")) {
            return NumberStyle.of(CellType.PERCENT);
        }
        if (code.endsWith(" Date") || code.endsWith(" Time")) {
            return NumberStyle.of(code.endsWith("Date") ? CellType.DATE : CellType.TIME);
        }
        return code.matches("[A-Z][a-z][A-Za-z /]+") ? NumberStyle.PLAIN : NumberStyle.ofCode(code);
    }

    private void cell() throws IOException {
        int column = xml.count("Index", nextColumn) - 1;
        int last = column + xml.count("MergeAcross", 0);
        NumberStyle shown = style("StyleID")
                .or(() -> rowStyle)
                .or(() ->
                        Optional.ofNullable(columnStyles.floorEntry(column + 1)).map(Map.Entry::getValue))
                .orElse(tableStyle);
        book.cell(column);
        book.merge(book.line(), book.line() + xml.count("MergeDown", 0), column, last);
        nextColumn = last + 2;
        xml.attribute("Formula").ifPresent(book::formula);
        boolean hasData = false;
        while (xml.next() && xml.isStart()) {
            if (xml.starts("Data") && !hasData) {
                data(shown);
                hasData = true;
            } else {
                xml.text(0);
            }
        }
        if (!hasData) {
            book.noValue();
        }
    }

    private void data(NumberStyle shown) throws IOException {
        String type = xml.attribute("Type").orElse("");
        StringBuilder text = new StringBuilder();
        BitSet raised = new BitSet();
        boolean isRaised = false;
        for (int depth = xml.depth(); xml.depth() >= depth; ) {
            int from = text.length();
            xml.next(text, BookBuilder.MAX_CELL);
            raised.set(from, text.length(), isRaised);
            isRaised = xml.starts("Sup") || (isRaised && !xml.ends("Sup"));
        }
        if (text.length() > BookBuilder.MAX_CELL) {
            throw book.longCell();
        }
        String value = text.toString().strip();
        if (value.isEmpty() && !type.equals("String")) {
            book.noValue();
            return;
        }
        switch (type) {
            case "Number" -> book.number(value, shown);
            case "DateTime" -> {
                try {
                    time(value, shown);
                } catch (DateTimeParseException e) {
                    book.value(CellType.TEXT, value); // validation rejects it
                }
            }
            case "Boolean" ->
                book.value(CellType.BOOLEAN, String.valueOf(value.equals("1") || value.equalsIgnoreCase("true")));
            case "Error" -> book.value(CellType.ERROR, value);
            default -> book.value(CellType.TEXT, Superscripts.shown(text.toString(), raised));
        }
    }

    /** Times and durations are written as timestamps from day 0 on. */
    private void time(String value, NumberStyle shown) throws IOException {
        if (shown.type() == CellType.DURATION || value.startsWith("1899-12-31T")) {
            double days = Duration.between(DAY_ZERO, LocalDateTime.parse(value)).toMillis() / 86_400_000.0;
            book.number(
                    Double.toString(days < 60 ? days : days + 1),
                    shown.type() == CellType.DURATION ? shown : NumberStyle.of(CellType.TIME));
        } else {
            book.date(value.replaceFirst("T00:00:00(\\.0+)?$", ""));
        }
    }
}
