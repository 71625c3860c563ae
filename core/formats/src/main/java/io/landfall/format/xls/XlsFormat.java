package io.landfall.format.xls;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Workbooks of Excel 5 to 2003 (BIFF5 and BIFF8) and sheets of earlier versions, read by Apache POI record by record. */
public final class XlsFormat implements BookFormat {

    /** POI holds the file in memory. */
    private static final int MAX_MEGABYTES = 64;

    @Override
    public FileFormat id() {
        return FileFormat.XLS;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return document == Container.Document.COMPOUND || LooseSheet.begins(head);
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) {
        return upload.head().missingStart("XLS", 0xD0, 0xCF, 0x11, 0xE0);
    }

    @Override
    public void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException {
        if (data.length() > (long) MAX_MEGABYTES << 20) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.megabytes").with("max", MAX_MEGABYTES));
        }
        if (isLooseSheet(data)) {
            decodeLooseSheet(data, book);
        } else {
            decodeCompound(data, book);
        }
    }

    private static boolean isLooseSheet(Original data) throws IOException {
        try (InputStream in = SourceChannel.stream(data)) {
            return LooseSheet.begins(new String(in.readNBytes(Long.BYTES), StandardCharsets.ISO_8859_1));
        }
    }

    private static void decodeLooseSheet(Original data, BookBuilder book) throws IOException {
        try (InputStream in = SourceChannel.stream(data)) {
            byte[] records = LooseSheet.asWorkbook(in.readAllBytes());
            new XlsRecords(book, OldCharset.of(new ByteArrayInputStream(records)))
                    .read(new ByteArrayInputStream(records));
        }
    }

    private static void decodeCompound(Original data, BookBuilder book) throws IOException {
        CompoundFileCheck.check(data);
        try (InputStream in = SourceChannel.stream(data);
                POIFSFileSystem files = new POIFSFileSystem(in)) {
            DirectoryNode root = files.getRoot();
            if (root.hasEntryCaseInsensitive("EncryptedPackage")) {
                throw BookFormat.password();
            }
            String name = root.hasEntryCaseInsensitive("Workbook") ? "Workbook" : "Book";
            if (!root.hasEntryCaseInsensitive(name)) {
                throw new UnreadableFileException("no-sheet", Message.of("sheet.other-document"));
            }
            try (InputStream texts = root.createDocumentInputStream(root.getEntryCaseInsensitive(name));
                    InputStream records = root.createDocumentInputStream(root.getEntryCaseInsensitive(name))) {
                new XlsRecords(book, OldCharset.of(texts)).read(records);
            }
        } catch (EncryptedDocumentException e) {
            throw (IOException) BookFormat.password().initCause(e);
        } catch (StackOverflowError e) {
            throw new IOException("its directory is nested too deeply", e);
        }
    }
}
