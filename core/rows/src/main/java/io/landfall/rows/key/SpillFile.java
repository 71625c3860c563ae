package io.landfall.rows.key;

import io.landfall.contract.internal.disk.Windows;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A local temporary file. It loses its name when it is opened, so that a killed process leaves nothing. */
final class SpillFile implements Closeable {
    private static final int ZEROS = 256 << 10;

    private final FileChannel file;
    private long length;

    SpillFile() throws IOException {
        file = FileChannel.open(
                Files.createTempFile("landfall-keys", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns where the bytes begin. */
    long append(ByteBuffer bytes) throws IOException {
        long start = length;
        while (bytes.hasRemaining()) {
            length += file.write(bytes, length);
        }
        return start;
    }

    /** Fills an empty buffer. */
    void read(long start, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (file.read(bytes, start + bytes.position()) < 0) {
                throw new EOFException("the temporary file of keys is shorter than " + length + " bytes");
            }
        }
    }

    /** Appends so many zeros and maps them. They are written, so that a full disk is an exception here and no fault later. */
    LongBuffer map(int words) throws IOException {
        long start = length;
        long bytes = (long) words * Long.BYTES;
        ByteBuffer zeros = ByteBuffer.allocate(ZEROS);
        while (length < start + bytes) {
            append(zeros.clear());
        }
        return file.map(FileChannel.MapMode.READ_WRITE, start, bytes)
                .order(ByteOrder.nativeOrder())
                .asLongBuffer();
    }

    /** What was mapped must not be used any more. */
    @Override
    public void close() throws IOException {
        try (file) {
            if (file.isOpen() && !Windows.IS_HOST) { // Windows refuses to shorten a mapped file
                file.truncate(0); // a mapping would hold the disk space until it is garbage-collected
            }
        }
    }
}
