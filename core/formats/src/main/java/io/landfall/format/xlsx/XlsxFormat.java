package io.landfall.format.xlsx;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.container.ZipParts;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.sheet.SharedTexts;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Workbooks of Office Open XML, also with macros or binary parts (XLSB). Usual parts of XML are scanned as bytes; any other is parsed as XML. */
public final class XlsxFormat implements BookFormat {

    @Override
    public FileFormat id() {
        return FileFormat.XLSX;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return document == Container.Document.OPEN_XML;
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return upload.head().missingStart("zip", 'P', 'K', 3, 4);
    }

    @Override
    public void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException {
        ZipParts parts = new ZipParts(data, limits);
        Workbook workbook = new Workbook(parts, book);
        Optional<BinaryBook> binary =
                workbook.isBinary() ? Optional.of(new BinaryBook(parts, workbook)) : Optional.empty();
        SharedTexts strings = binary.isPresent() ? binary.get().strings(parts, workbook) : strings(parts, workbook);
        CellFormats formats = binary.isPresent() ? binary.get().formats() : CellFormats.read(workbook);
        for (Workbook.SheetPart sheet : workbook.sheets()) {
            book.sheet(sheet.name(), sheet.hidden());
            try {
                if (binary.isPresent()) {
                    new BinarySheet(strings, binary.get(), book).read(parts, sheet.part());
                } else {
                    rows(parts, sheet.part(), strings, formats, book);
                }
            } catch (IOException e) {
                if (!(BookFormat.classified(e) instanceof UnreadableFileException damage)) {
                    throw e;
                }
                book.failSheet(damage);
            }
        }
    }

    private static SharedTexts strings(ZipParts parts, Workbook workbook) throws IOException {
        String part = workbook.part("sharedStrings").orElse("");
        if (part.isEmpty()) {
            return new SharedTexts();
        }
        try (InputStream in = parts.open(part)) {
            return SharedStrings.scan(in);
        } catch (UnusualXmlException e) {
            try (XmlPartReader xml = new XmlPartReader(parts.open(part))) {
                return SharedStrings.parse(xml);
            }
        }
    }

    private static void rows(ZipParts parts, String part, SharedTexts strings, CellFormats formats, BookBuilder book)
            throws IOException {
        try (InputStream in = parts.open(part)) {
            new SheetScanner(in, strings, formats, book).scan();
        } catch (UnusualXmlException e) {
            book.restartSheet();
            try (XmlPartReader xml = new XmlPartReader(parts.open(part))) {
                new SheetRows(strings, formats, book).parse(xml);
            }
        }
    }
}
