package io.landfall.format.xmlss;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.xml.Markup;
import io.landfall.format.xml.XmlFormat;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.util.Optional;

/** Excel's XML Spreadsheet 2003 (SpreadsheetML), which many programs export with the ending {@code .xls}. */
public final class XmlSpreadsheetFormat implements BookFormat {

    @Override
    public FileFormat id() {
        return FileFormat.XML_SPREADSHEET;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        String text = Markup.of(head);
        return text.contains("progid=\"excel.sheet\"")
                || (text.contains("workbook")
                        && text.contains("urn:schemas-microsoft-com:office:spreadsheet")
                        && !text.contains("<html"));
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return XmlFormat.missingEndTag(upload);
    }

    @Override
    public void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException {
        try (XmlPartReader xml = XmlPartReader.ofDocument(SourceChannel.stream(data))) {
            new XmlSheets(xml, book).read();
        }
    }
}
