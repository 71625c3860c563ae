package io.landfall.format.xlsx;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import java.io.IOException;
import java.util.Optional;

/** Workbooks of Office Open XML. */
public final class XlsxFormat implements Format {

    @Override
    public FileFormat id() {
        return FileFormat.XLSX;
    }

    @Override
    public boolean recognises(Container container, String head) {
        return container.isOffice();
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return upload.head().missingStart("zip", 'P', 'K', 3, 4);
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return Format.seeking(container, entry, data -> new XlsxReader(data, contract, container.limits()));
    }
}
