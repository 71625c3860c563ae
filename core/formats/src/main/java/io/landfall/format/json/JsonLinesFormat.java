package io.landfall.format.json;

import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.util.Optional;

/** One JSON object a line. A document that is one object begins alike; {@link JsonShape} distinguishes them. */
public final class JsonLinesFormat implements Format {

    @Override
    public FileFormat id() {
        return FileFormat.JSON_LINES;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return Format.printableFrom("{", head).startsWith("{\"");
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return new JsonLinesReader(
                TextCharset.json(container.open(entry)),
                contract,
                syntax.signs().isEmpty() ? '\n' : syntax.delimiter());
    }

    @Override
    public boolean hasEnd(Optional<Trailer> trailer) {
        return false;
    }
}
