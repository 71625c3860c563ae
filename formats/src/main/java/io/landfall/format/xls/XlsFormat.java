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
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.poifs.filesystem.DirectoryNode;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Workbooks of Excel 97 to 2003 (BIFF8), read by Apache POI record by record. */
public final class XlsFormat implements BookFormat {

    /** POI holds the file and its shared texts in memory. */
    private static final int MAX_MEGABYTES = 64;

    private static final int HEADER = 512;

    @Override
    public FileFormat id() {
        return FileFormat.XLS;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return document == Container.Document.COMPOUND;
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
        checkHeader(data);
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
            try (InputStream records = root.createDocumentInputStream(root.getEntryCaseInsensitive(name))) {
                new XlsRecords(book).read(records);
            }
        } catch (EncryptedDocumentException e) {
            throw (IOException) BookFormat.password().initCause(e);
        } catch (StackOverflowError e) {
            throw new IOException("its directory is nested too deeply", e);
        }
    }

    /** POI allocates as much memory as the allocation tables that the header counts could describe. */
    private static void checkHeader(Original data) throws IOException {
        try (InputStream in = SourceChannel.stream(data)) {
            ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER)).order(ByteOrder.LITTLE_ENDIAN);
            if (header.limit() < HEADER) {
                throw new EOFException();
            }
            long sector = header.get(30) == 12 ? 4_096 : 512;
            if ((Integer.toUnsignedLong(header.getInt(44)) - 2) * sector * (sector / Integer.BYTES)
                    > data.length() + (8 << 20)) {
                throw new EOFException();
            }
        }
    }
}
