package io.landfall.format.avro;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.RandomAccessBytes;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The object container of Apache Avro. */
public final class AvroFormat implements Format {
    private static final int MARK = 4;
    private static final int SYNC = 16;
    private static final int AVRO_HEADER = 1 << 20;
    private static final int VARINT_BYTES = 10;

    @Override
    public FileFormat id() {
        return FileFormat.AVRO;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return head.startsWith("Obj\001");
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return upload.head().mayBecome('O', 'b', 'j', 1) ? avro(upload.bytes()) : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return new AvroReader(container.open(entry), contract, container.expansion());
    }

    /** Checks for the magic bytes at the start, and for the sync marker at the end, which closes every block. */
    private static Optional<Message> avro(RandomAccessBytes file) throws IOException {
        if (!file.has(0, 'O', 'b', 'j', 1)) {
            return Optional.of(Message.of("incomplete.avro-start"));
        }
        byte[] head = file.first(AVRO_HEADER);
        ByteBuffer header = ByteBuffer.wrap(head).position(MARK);
        try {
            skipMetadata(header);
            byte[] sync = new byte[SYNC];
            header.get(sync);
            byte[] end = file.at(file.length() - SYNC, SYNC).array();
            return Arrays.equals(sync, end) ? Optional.empty() : Optional.of(Message.of("incomplete.avro-end"));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            boolean longer = file.length() > head.length;
            return longer ? Optional.empty() : Optional.of(Message.of("incomplete.avro-header"));
        }
    }

    private static void skipMetadata(ByteBuffer header) {
        for (long count = varint(header); count != 0; count = varint(header)) {
            if (count < 0) {
                varint(header); // block length in bytes
            }
            for (long i = 0; i < Math.abs(count); i++) {
                skip(header, varint(header));
                skip(header, varint(header));
            }
        }
    }

    private static void skip(ByteBuffer header, long bytes) {
        if (bytes < 0 || bytes > header.remaining()) {
            throw new BufferUnderflowException();
        }
        header.position(header.position() + (int) bytes);
    }

    private static long varint(ByteBuffer header) {
        long value = 0;
        for (int i = 0; i < VARINT_BYTES; i++) {
            byte next = header.get();
            value |= (long) (next & 0x7f) << (7 * i);
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new IllegalArgumentException("not a varint");
    }
}
