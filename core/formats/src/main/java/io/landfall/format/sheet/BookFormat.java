package io.landfall.format.sheet;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;

/** A format of workbooks. It only decodes; finding and reading the tables is the same for all. */
public interface BookFormat extends Format {

    /** Passes all sheets to a builder. An exception that is not of the file system means that the file is damaged. */
    void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException;

    /** The workbook in an entry. It is valid until the container is closed, or another of its entries is decoded. */
    default Book book(Container container, int entry) throws IOException {
        return RecentBooks.of(this, container, entry);
    }

    @Override
    default RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return DeclaredSheet.open(book(container, entry), contract);
    }

    /** The refusal of an encrypted workbook. */
    static UnreadableFileException password() {
        return new UnreadableFileException("unsupported", Message.of("sheet.password"));
    }

    /** What a decoder threw, as a refusal or as the failure of the file system. */
    static IOException classified(Throwable failure) {
        return DecoderFailures.classify(failure, Message.of("xlsx.file"), Message.of("xlsx.save-again"));
    }
}
