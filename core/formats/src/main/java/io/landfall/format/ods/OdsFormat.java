package io.landfall.format.ods;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.container.ZipParts;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/** OpenDocument spreadsheets (OASIS ODF 1.3, part 3, chapter 9), read as a stream. */
public final class OdsFormat implements BookFormat {

    private static final String MANIFEST = "META-INF/manifest.xml";
    private static final String STYLES = "styles.xml";

    @Override
    public FileFormat id() {
        return FileFormat.ODS;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return document == Container.Document.OPEN_DOCUMENT;
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) {
        return upload.head().missingStart("zip", 'P', 'K', 3, 4);
    }

    @Override
    public void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException {
        ZipParts parts = new ZipParts(data, limits);
        OdsStyles styles = new OdsStyles();
        for (String part : Stream.of(MANIFEST, STYLES).filter(parts::has).toList()) {
            try (XmlPartReader xml = XmlPartReader.ofDocument(parts.open(part))) {
                while (xml.next()) {
                    if (xml.starts("encryption-data")) {
                        throw BookFormat.password();
                    }
                    styles.see(xml);
                }
            }
        }
        try (XmlPartReader xml = XmlPartReader.ofDocument(parts.open("content.xml"))) {
            while (xml.next()) {
                styles.see(xml);
                if (xml.starts("spreadsheet")) {
                    new OdsSheets(xml, styles, book).read();
                }
            }
        }
    }
}
