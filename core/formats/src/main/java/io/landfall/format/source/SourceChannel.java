package io.landfall.format.source;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/**
 * A channel that marks failures of the file system as {@link SourceException}, so that they can be distinguished from
 * exceptions that decoders throw for damaged data.
 */
public final class SourceChannel implements SeekableByteChannel {
    private final SeekableByteChannel source;

    private SourceChannel(SeekableByteChannel source) {
        this.source = source;
    }

    public static SourceChannel open(Original original) throws IOException {
        return new SourceChannel(original.open());
    }

    /** Opens an original amid decoding, where a failure to open must be marked too. */
    public static SourceChannel marked(Original original) throws SourceException {
        try {
            return open(original);
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    /** The same as a stream of all its bytes. */
    public static InputStream stream(Original original) throws IOException {
        return new ChannelStream(marked(original), 0, original.length());
    }

    public static SourceChannel of(SeekableByteChannel source) {
        return new SourceChannel(source);
    }

    /** A failure of the file system; see the cause. */
    public static final class SourceException extends IOException {
        private static final long serialVersionUID = 1L;

        private final IOException failure;

        public SourceException(IOException failure) {
            super(failure.getMessage(), failure);
            this.failure = failure;
        }

        /** The original exception of the file system. */
        public IOException failure() {
            return failure;
        }
    }

    /**
     * Fills a part of an array from a position.
     *
     * @return bytes read: fewer than requested only at the end
     */
    public int readAt(long position, byte[] target, int offset, int length) throws SourceException {
        position(position);
        ByteBuffer buffer = ByteBuffer.wrap(target, offset, length);
        while (buffer.hasRemaining()) {
            if (read(buffer) < 0) {
                break;
            }
        }
        return buffer.position() - offset;
    }

    @Override
    public int read(ByteBuffer target) throws SourceException {
        try {
            return source.read(target);
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public long position() throws SourceException {
        try {
            return source.position();
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public SeekableByteChannel position(long newPosition) throws SourceException {
        try {
            source.position(newPosition);
            return this;
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public long size() throws SourceException {
        try {
            return source.size();
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public boolean isOpen() {
        return source.isOpen();
    }

    @Override
    public void close() throws SourceException {
        try {
            source.close();
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public int write(ByteBuffer ignored) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long size) {
        throw new NonWritableChannelException();
    }
}
