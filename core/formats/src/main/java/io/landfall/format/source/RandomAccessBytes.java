package io.landfall.format.source;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SeekableByteChannel;

/** Reads short pieces at any position of a file. */
public final class RandomAccessBytes {
    private final SeekableByteChannel file;
    private final long length;

    public RandomAccessBytes(SeekableByteChannel file) throws IOException {
        this.file = file;
        this.length = file.size();
    }

    public SeekableByteChannel channel() {
        return file;
    }

    public long length() {
        return length;
    }

    /** The first bytes, fewer if the file is shorter. */
    public byte[] first(int count) throws IOException {
        return at(0, (int) Math.min(count, length)).array();
    }

    /**
     * The last bytes, fewer if the file is shorter. Starts at an even offset, so that UTF-16 characters stay complete.
     */
    public byte[] last(int count) throws IOException {
        long from = Math.max(0, length - count) & ~1L;
        return at(from, (int) (length - from)).array();
    }

    /**
     * Reads bytes into a little-endian buffer.
     *
     * @throws EOFException if the file has become shorter since it was opened
     */
    public ByteBuffer at(long position, int count) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(count).order(ByteOrder.LITTLE_ENDIAN);
        file.position(position);
        while (buffer.hasRemaining()) {
            if (file.read(buffer) < 0) {
                throw new EOFException("the file became shorter while it was read");
            }
        }
        return buffer.flip();
    }

    /** Whether the file has these bytes at a position. */
    public boolean has(long position, int... bytes) throws IOException {
        if (position < 0 || position + bytes.length > length) {
            return false;
        }
        ByteBuffer there = at(position, bytes.length);
        for (int expected : bytes) {
            if ((there.get() & 0xff) != expected) {
                return false;
            }
        }
        return true;
    }
}
