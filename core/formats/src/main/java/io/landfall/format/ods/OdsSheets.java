package io.landfall.format.ods;

import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.Superscripts;
import io.landfall.format.sheet.TextStyle;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the tables of a spreadsheet. Equal rows and cells are written once, with a count; the empty ones are never expanded. */
final class OdsSheets {

    private static final double MILLIS_OF_DAY = 86_400_000;

    private final XmlPartReader xml;
    private final OdsStyles styles;
    private final BookBuilder book;
    private final NavigableMap<Integer, Style> columnStyles = new TreeMap<>();
    private int styledColumns;
    private int line;
    private int outline;

    private record Style(NumberStyle number, TextStyle text) {}

    /** Equal cells side by side, each merged over so many rows and columns. */
    private record Cells(
            int column, int count, int rows, int columns, String type, String value, String formula, Style style) {}

    OdsSheets(XmlPartReader xml, OdsStyles styles, BookBuilder book) {
        this.xml = xml;
        this.styles = styles;
        this.book = book;
    }

    void read() throws IOException {
        int depth = xml.depth();
        while (xml.next() && xml.depth() >= depth) {
            if (xml.starts("table")) {
                book.sheet(attribute("name"), styles.hides(attribute("style-name")));
                columnStyles.clear();
                styledColumns = 0;
                line = 1;
            } else if (xml.starts("table-column") && styledColumns < BookBuilder.MAX_COLUMNS) {
                columnStyles.put(styledColumns, style(attribute("default-cell-style-name")));
                styledColumns += xml.count("number-columns-repeated", 1);
            } else if (xml.starts("table-row-group") || xml.ends("table-row-group")) {
                outline += xml.isStart() ? 1 : -1;
            } else if (xml.starts("table-row")) {
                rows();
            } else if (xml.starts("shapes") || xml.starts("dde-links")) {
                xml.text(0);
            }
        }
    }

    private Style style(String name) {
        return new Style(styles.of(name), styles.text(name));
    }

    private String attribute(String name) {
        return xml.attribute(name).orElse("");
    }

    private void rows() throws IOException {
        int count = xml.count("number-rows-repeated", 1);
        boolean hidden = !xml.attribute("visibility").orElse("visible").equals("visible");
        List<Cells> row = new ArrayList<>();
        int column = 0;
        long characters = 0;
        while (xml.next() && xml.isStart()) {
            boolean isCovered = !xml.starts("table-cell");
            Cells cells = cells(column);
            if (!isCovered && !(cells.value().isEmpty() && cells.formula().isEmpty())) {
                row.add(cells);
                characters += cells.count()
                        * (cells.value().length()
                                + (long) cells.formula().length()
                                + cells.type().length());
            }
            if (row.size() > BookBuilder.MAX_COLUMNS || characters > RecordLimits.VALUE) {
                throw new UnreadableFileException(RecordLimits.TOO_LONG, RecordLimits.recordTooLong());
            }
            column = Math.min(column + cells.count(), BookBuilder.MAX_COLUMNS);
        }
        book.announce(characters * Math.min(count, BookBuilder.MAX_ROWS));
        for (int i = 0; i < count && !row.isEmpty(); i++) {
            book.row(line + i, hidden);
            book.outline(outline);
            for (Cells cells : row) {
                put(cells);
            }
        }
        line = Math.min(line + count, BookBuilder.MAX_ROWS + 1);
    }

    private Cells cells(int column) throws IOException {
        Map<String, String> attributes = xml.attributes();
        String type = attributes.getOrDefault("value-type", "");
        int count = Math.max(1, xml.count("number-columns-repeated", 1));
        int rows = xml.count("number-rows-spanned", 1);
        int columns = xml.count("number-columns-spanned", 1);
        Style style = xml.attribute("style-name")
                .map(this::style)
                .or(() -> Optional.ofNullable(columnStyles.floorEntry(column)).map(Map.Entry::getValue))
                .orElseGet(() -> new Style(NumberStyle.PLAIN, TextStyle.PLAIN));
        Optional<String> paragraphs = paragraphs();
        String shown = paragraphs.orElse("");
        String stored = switch (type) {
            case "float", "currency", "percentage" -> attributes.getOrDefault("value", "");
            default -> attributes.getOrDefault(type + "-value", "");
        };
        String formula = attributes.getOrDefault("formula", "");
        boolean isEmptyResult = type.isEmpty() && (paragraphs.isPresent() || formula.contains("\"\""));
        return new Cells(
                column,
                count,
                rows,
                columns,
                stored.isEmpty() && !type.equals("error") && !shown.isEmpty() ? "string" : type,
                stored.isEmpty() ? shown : stored,
                shown.isEmpty() && stored.isEmpty() && (isEmptyResult || type.equals("string")) ? "" : formula,
                style);
    }

    /** The text of a cell, without its comments and drawings. */
    private Optional<String> paragraphs() throws IOException {
        StringBuilder text = new StringBuilder();
        BitSet raised = new BitSet();
        String between = "";
        while (xml.next() && xml.isStart()) {
            if (xml.starts("p") || xml.starts("h")) {
                paragraph(text.append(between), raised);
                between = "\n";
            } else {
                xml.text(0);
            }
        }
        return between.isEmpty() ? Optional.empty() : Optional.of(Superscripts.shown(text.toString(), raised));
    }

    private void paragraph(StringBuilder text, BitSet raised) throws IOException {
        boolean isRaised = false;
        int depth = xml.depth();
        while (xml.depth() >= depth) {
            int from = text.length();
            xml.next(text, BookBuilder.MAX_CELL);
            raised.set(from, text.length(), isRaised);
            if (xml.starts("span") || xml.ends("span")) {
                isRaised = xml.isStart() && styles.raises(attribute("style-name"));
            } else if (xml.starts("annotation")) {
                xml.text(0);
            } else if (xml.starts("s")) {
                text.append(" ".repeat(Math.min(BookBuilder.MAX_CELL + 1, xml.count("c", 1))));
            } else if (xml.starts("tab") || xml.starts("line-break")) {
                text.append(xml.starts("tab") ? '\t' : '\n');
            }
            if (text.length() > BookBuilder.MAX_CELL) {
                throw book.longCell();
            }
        }
    }

    private void put(Cells cells) throws IOException {
        for (int column = cells.column(); column < cells.column() + cells.count(); column++) {
            book.cell(column);
            book.style(cells.style().text());
            book.merge(book.line(), book.line() + cells.rows() - 1, column, column + cells.columns() - 1);
            if (!cells.formula().isEmpty()) {
                book.formula(cells.formula());
            }
            if (cells.value().isEmpty()) {
                book.noValue();
            } else {
                value(cells.type(), cells.value(), cells.style().number());
            }
        }
    }

    private void time(String value, NumberStyle style) throws IOException {
        try {
            double days = Duration.parse(value).plusNanos(500_000).toMillis() / MILLIS_OF_DAY;
            book.number(
                    Double.toString(days),
                    NumberStyle.of(days >= 1 || style.type() == CellType.DURATION ? CellType.DURATION : CellType.TIME));
        } catch (DateTimeParseException e) {
            book.value(CellType.TEXT, value); // validation rejects it
        }
    }

    private void value(String type, String value, NumberStyle style) throws IOException {
        switch (type) {
            case "float", "currency" -> book.number(value, style);
            case "percentage" -> book.number(value, NumberStyle.of(CellType.PERCENT));
            case "date" -> book.date(value.replaceFirst("T00:00:00(\\.0+)?$", ""));
            case "time" -> time(value, style);
            case "boolean" ->
                book.value(CellType.BOOLEAN, String.valueOf(value.equalsIgnoreCase("true") || value.equals("1")));
            case "error" -> book.value(CellType.ERROR, value);
            default -> book.value(CellType.TEXT, value);
        }
    }
}
