package io.landfall.format.xlsx;

import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.SharedTexts;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a sheet with the general XML parser. It defines what {@link SheetScanner} must give. */
final class SheetRows {

    private static final Pattern RANGE = Pattern.compile("([A-Z]+)(\\d+):([A-Z]+)(\\d+)");

    private final SharedTexts strings;
    private final CellFormats formats;
    private final BookBuilder book;

    SheetRows(SharedTexts strings, CellFormats formats, BookBuilder book) {
        this.strings = strings;
        this.formats = formats;
        this.book = book;
    }

    void parse(XmlPartReader xml) throws IOException {
        while (xml.next()) {
            if (xml.starts("row")) {
                readRow(xml);
            } else if (xml.starts("mergeCell")) {
                Matcher range = RANGE.matcher(xml.attribute("ref").orElse(""));
                if (range.matches()) {
                    book.merge(
                            integer(range.group(2)),
                            integer(range.group(4)),
                            column(range.group(1)),
                            column(range.group(3)));
                }
            }
        }
    }

    private void readRow(XmlPartReader xml) throws IOException {
        book.row(xml.attribute("r").map(SheetRows::integer).orElse(book.line() + 1), xml.flag("hidden"));
        book.outline(xml.attribute("outlineLevel").map(SheetRows::integer).orElse(0));
        while (xml.next() && !xml.ends("row")) {
            if (xml.starts("c")) {
                readCell(xml);
            }
        }
    }

    private void readCell(XmlPartReader xml) throws IOException {
        book.cell(xml.attribute("r").map(SheetRows::column).orElse(book.column() + 1));
        String type = xml.attribute("t").orElse("n");
        int style = xml.attribute("s").map(SheetRows::integer).orElse(0);
        book.style(formats.text(style));
        Optional<String> value = Optional.empty();
        while (xml.next() && !xml.ends("c")) {
            if (xml.starts("v")) {
                value = Optional.of(xml.text(BookBuilder.MAX_CELL).orElseThrow(book::longCell));
            } else if (xml.starts("is")) {
                value = Optional.of(SharedStrings.text(xml, "is"));
            } else if (xml.starts("f")) {
                book.formula(xml.text(BookBuilder.MAX_CELL).orElse(""));
            }
        }
        if (value.isPresent()) {
            value(type, value.get(), style);
        } else {
            book.noValue();
        }
    }

    /** Sets the value of the current cell, by the {@code t} and {@code s} of its element. */
    void value(String type, String value, int style) throws IOException {
        if (value.isEmpty() && !type.equals("str") && !type.equals("inlineStr")) {
            book.noValue();
            return;
        }
        switch (type) {
            case "s" -> strings.put(integer(value.strip()), book);
            case "n" -> book.number(value, formats.of(style));
            case "b" ->
                book.value(
                        CellType.BOOLEAN,
                        String.valueOf(
                                value.strip().equals("1") || value.strip().equals("true")));
            case "d" -> book.date(value.strip());
            case "e" -> book.value(CellType.ERROR, value);
            case "str" -> book.value(CellType.TEXT, SharedStrings.unescaped(value));
            default -> book.value(CellType.TEXT, value);
        }
    }

    /** Parses an integer from 0; returns -1 if the text is not one. */
    static int integer(String text) {
        int value = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9 || i == 9) {
                return -1;
            }
            value = value * 10 + digit;
        }
        return text.isEmpty() ? -1 : value;
    }

    /** The column of a reference such as {@code AB12}, from 0. */
    private static int column(String reference) {
        int column = 0;
        for (int i = 0; i < reference.length() && Character.isLetter(reference.charAt(i)); i++) {
            column = Math.min(
                    BookBuilder.MAX_COLUMNS + 1, column * 26 + Character.toUpperCase(reference.charAt(i)) - 'A' + 1);
        }
        return column - 1;
    }
}
