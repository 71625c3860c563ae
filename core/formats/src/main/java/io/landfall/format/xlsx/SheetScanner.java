package io.landfall.format.xlsx;

import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.SharedTexts;
import io.landfall.format.xlsx.XmlScanner.Element;
import io.landfall.format.xlsx.XmlScanner.Token;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads a sheet as Excel, LibreOffice and the common libraries write it: no prefixes, no comments, double quotes. */
final class SheetScanner {

    private static final Token ROW = Token.of("<row");
    private static final Token ROW_END = Token.of("</row>");
    private static final Token HIDDEN = Token.of(" hidden=\"");
    private static final Token OUTLINE = Token.of(" outlineLevel=\"");
    private static final Token ONE = Token.of("1\"");
    private static final Token TRUE = Token.of("true\"");
    private static final Token ZERO = Token.of("0\"");
    private static final Token FALSE = Token.of("false\"");
    private static final Token CELL = Token.of("<c");
    private static final Token CELL_END = Token.of("</c>");
    private static final Token REFERENCE = Token.of(" r=\"");
    private static final Token STYLE = Token.of(" s=\"");
    private static final Token TYPE = Token.of(" t=\"");
    private static final Token QUOTE = Token.of("\"");
    private static final Token FORMULA = Token.of("<f");
    private static final Token FORMULA_END = Token.of("</f>");
    private static final Token VALUE = Token.of("<v");
    private static final Token VALUE_END = Token.of("</v>");
    private static final Element INLINE = new Element("is");

    /** The values of {@code t}; the constants below are indexes. */
    private static final List<String> TYPES = List.of("s", "n", "inlineStr", "b", "str", "e", "d");

    private static final int SHARED = 0;
    private static final int NUMBER = 1;
    private static final int INLINE_TEXT = 2;
    private static final int BOOLEAN = 3;
    private static final byte[] TRUE_TEXT = "true".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FALSE_TEXT = "false".getBytes(StandardCharsets.US_ASCII);
    private static final Token[] TYPE_TOKENS =
            TYPES.stream().map(type -> Token.of(type + '"')).toArray(Token[]::new);

    private final XmlScanner xml;
    private final SharedTexts strings;
    private final CellFormats formats;
    private final BookBuilder book;
    private final SheetRows general;

    SheetScanner(InputStream part, SharedTexts strings, CellFormats formats, BookBuilder book)
            throws IOException, UnusualXmlException {
        this.xml = new XmlScanner(part, "sheetData", "row");
        this.strings = strings;
        this.formats = formats;
        this.book = book;
        this.general = new SheetRows(strings, formats, book);
    }

    void scan() throws IOException, UnusualXmlException {
        while (xml.hasItem()) {
            row();
        }
        try (XmlPartReader rest = xml.rest()) {
            general.parse(rest);
        }
    }

    private void row() throws IOException, UnusualXmlException {
        xml.expect(ROW);
        int line = book.line() + 1;
        boolean hidden = false;
        int outline = 0;
        while (true) {
            if (xml.take(REFERENCE)) {
                line = quotedInteger();
            } else if (xml.take(OUTLINE)) {
                outline = quotedInteger();
            } else if (xml.take(HIDDEN)) {
                hidden = xml.take(ONE) || xml.take(TRUE);
                UnusualXmlException.unless(hidden || xml.take(FALSE) || xml.take(ZERO));
            } else if (!xml.skipAttribute()) {
                break;
            }
        }
        boolean isEmpty = xml.closeTag();
        book.row(line, hidden);
        book.outline(outline);
        if (!isEmpty) {
            for (xml.skipSpace(); xml.take(CELL); xml.skipSpace()) {
                cell();
            }
            xml.expect(ROW_END);
        }
    }

    private int quotedInteger() throws UnusualXmlException {
        int number = xml.integer();
        xml.expect(QUOTE);
        return number;
    }

    private void cell() throws IOException, UnusualXmlException {
        int column = book.column() + 1;
        int style = 0;
        int type = NUMBER;
        while (xml.data[xml.at] == ' ') {
            if (xml.take(REFERENCE)) {
                column = column();
            } else if (xml.take(STYLE)) {
                style = quotedInteger();
            } else if (xml.take(TYPE)) {
                type = type();
            } else if (!xml.skipAttribute()) {
                break;
            }
        }
        boolean isEmpty = xml.closeTag();
        book.cell(column);
        book.style(formats.text(style));
        if (!isEmpty) {
            xml.skipSpace();
            if (xml.take(FORMULA)) {
                formula();
            }
            value(type, style);
            xml.skipSpace();
            xml.expect(CELL_END);
        }
    }

    private int column() throws UnusualXmlException {
        int column = 0;
        while (xml.data[xml.at] >= 'A' && xml.data[xml.at] <= 'Z' && column <= BookBuilder.MAX_COLUMNS) {
            column = column * 26 + xml.data[xml.at++] - 'A' + 1;
        }
        quotedInteger();
        return column - 1;
    }

    private int type() throws UnusualXmlException {
        for (int type = 0; type < TYPE_TOKENS.length; type++) {
            if (xml.take(TYPE_TOKENS[type])) {
                return type;
            }
        }
        throw new UnusualXmlException();
    }

    private void formula() throws UnusualXmlException {
        book.formula(false);
        if (!xml.endTag()) {
            xml.text();
            xml.expect(FORMULA_END);
            book.formula(xml.string());
        }
        xml.skipSpace();
    }

    private void value(int type, int style) throws IOException, UnusualXmlException {
        if (!xml.take(VALUE)) {
            if (type == INLINE_TEXT && xml.data[xml.at + 1] == 'i') {
                xml.runs(INLINE);
                book.value(CellType.TEXT, xml.value, xml.valueStart, xml.valueLength);
            } else {
                book.noValue();
            }
        } else if (xml.endTag()) {
            general.value(TYPES.get(type), "", style);
        } else if (type == SHARED) {
            int index = xml.integer();
            xml.expect(VALUE_END);
            strings.put(index, book);
        } else {
            xml.text();
            xml.expect(VALUE_END);
            if (type == NUMBER && xml.valueLength > 0) {
                book.number(xml.value, xml.valueStart, xml.valueLength, formats.of(style));
            } else if (type == BOOLEAN && xml.valueLength == 1) {
                byte[] text = xml.value[xml.valueStart] == '1' ? TRUE_TEXT : FALSE_TEXT;
                book.value(CellType.BOOLEAN, text, 0, text.length);
            } else {
                general.value(TYPES.get(type), xml.string(), style);
            }
        }
    }
}
