package io.landfall.format.parquet;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.RandomAccessBytes;
import java.io.IOException;
import java.util.Optional;

/** Apache Parquet. */
public final class ParquetFormat implements Format {
    private static final int MARK = 4;

    @Override
    public FileFormat id() {
        return FileFormat.PARQUET;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return head.startsWith("PAR1\025");
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return upload.head().mayBecome('P', 'A', 'R') ? parquet(upload.bytes()) : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return Format.seeking(container, entry, data -> new ParquetReader(data, contract, container.expansion()));
    }

    /** Checks for the magic bytes at both ends, and for a footer that fits between them. */
    private static Optional<Message> parquet(RandomAccessBytes file) throws IOException {
        int shortest = 3 * MARK;
        boolean plain = file.has(0, 'P', 'A', 'R', '1') && file.has(file.length() - MARK, 'P', 'A', 'R', '1');
        boolean encrypted = file.has(0, 'P', 'A', 'R', 'E') && file.has(file.length() - MARK, 'P', 'A', 'R', 'E');
        if (file.length() < shortest || !(plain || encrypted)) {
            return Optional.of(Message.of("incomplete.parquet-marks"));
        }
        int footer = file.at(file.length() - 2 * MARK, MARK).getInt();
        return footer > 0 && footer <= file.length() - shortest
                ? Optional.empty()
                : Optional.of(Message.of("incomplete.parquet-footer"));
    }
}
