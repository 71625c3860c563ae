package io.landfall.format.json;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.RandomAccessBytes;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** One JSON document. */
public final class JsonArrayFormat implements Format {
    private static final int JSON_EDGE = 4096;

    @Override
    public FileFormat id() {
        return FileFormat.JSON_ARRAY;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        String text = Format.printableFrom("[", head);
        return text.startsWith("[{") || text.startsWith("[[");
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        Optional<String> end = upload.head().endOfJson();
        return end.isPresent() ? json(upload.bytes(), end.get()) : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        InputStream in = TextCharset.json(container.open(entry));
        return contract.place().filter(JsonColumnsReader::isPlace).isPresent()
                ? new JsonColumnsReader(in, contract, syntax)
                : new JsonArrayReader(in, contract, syntax);
    }

    private static Optional<Message> json(RandomAccessBytes bytes, String end) throws IOException {
        String tail = new String(bytes.last(JSON_EDGE), StandardCharsets.UTF_8).strip();
        return tail.endsWith(end)
                ? Optional.empty()
                : Optional.of(
                        end.equals("]") ? Message.of("incomplete.json-array") : Message.of("incomplete.json-object"));
    }
}
