package io.landfall.job.arrival;

import io.landfall.contract.message.Message;
import io.landfall.format.source.RandomAccessBytes;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Checks whether Parquet and Avro files are complete. */
final class ParquetAndAvroCompleteness {
    private static final int MARK = 4;
    private static final int SYNC = 16;
    private static final int AVRO_HEADER = 1 << 20;
    private static final int VARINT_BYTES = 10;

    private ParquetAndAvroCompleteness() {}

    /** Checks for the magic bytes at both ends, and for a footer that fits between them. */
    static Optional<Message> parquet(RandomAccessBytes file) throws IOException {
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

    /** Checks for the magic bytes at the start, and for the sync marker at the end, which closes every block. */
    static Optional<Message> avro(RandomAccessBytes file) throws IOException {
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
