package io.landfall.format.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Buffered stream over a part of a channel. Closing it closes the channel. */
public final class ChannelStream extends InputStream {
    private static final int BUFFER = 64 << 10;

    private final SourceChannel channel;
    private final byte[] buffer;
    private long left;
    private int position;
    private int limit;

    /** Reads up to {@code length} bytes from a position. The channel must not be used elsewhere. */
    public ChannelStream(SourceChannel channel, long position, long length) throws IOException {
        this.channel = channel;
        this.left = length;
        this.buffer = new byte[(int) Math.max(1, Math.min(BUFFER, Math.min(length, channel.size() - position)))];
        channel.position(position);
    }

    @Override
    public int read() throws IOException {
        if (position == limit && !fill()) {
            return -1;
        }
        return buffer[position++] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (position == limit && length >= buffer.length) {
            return direct(target, offset, length);
        }
        if (position == limit && !fill()) {
            return -1;
        }
        int read = Math.min(length, limit - position);
        System.arraycopy(buffer, position, target, offset, read);
        position += read;
        return read;
    }

    private int direct(byte[] target, int offset, int length) throws IOException {
        int read = left == 0 ? -1 : channel.read(ByteBuffer.wrap(target, offset, (int) Math.min(length, left)));
        left = read < 0 ? 0 : left - read;
        return read;
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = Math.max(0, direct(buffer, 0, buffer.length));
        return limit > 0;
    }

    @Override
    public int available() {
        return (int) Math.min(Integer.MAX_VALUE, left + limit - position);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
