package io.landfall.format.source;

import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/** Base class of read-only channels over an {@link Original}. */
public abstract class ReadOnlyChannel implements SeekableByteChannel {
    private final long length;
    private long position;

    /** Creates a channel of {@code length} bytes at position 0. */
    protected ReadOnlyChannel(long length) {
        this.length = length;
    }

    /** Bytes from the position to the end; 0 if the position is beyond the end. */
    protected final long left() {
        return Math.max(0, length - position);
    }

    protected final void advance(int read) {
        position += Math.max(0, read);
    }

    @Override
    public final long position() {
        return position;
    }

    @Override
    public final SeekableByteChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    @Override
    public final long size() {
        return length;
    }

    @Override
    public final int write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public final SeekableByteChannel truncate(long size) {
        throw new NonWritableChannelException();
    }
}
