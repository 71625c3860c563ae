package io.landfall.format.source;

import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;

/** A small file in memory. */
public final class BytesOriginal implements Original {
    private final byte[] bytes;
    private final int offset;
    private final int length;

    /** Uses an array, which must not change afterwards. */
    public BytesOriginal(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    /** Uses a part of an array, which must not change afterwards. */
    public BytesOriginal(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public SeekableByteChannel open() {
        return new Channel();
    }

    private final class Channel extends ReadOnlyChannel {
        private boolean open = true;

        Channel() {
            super(length);
        }

        @Override
        public int read(ByteBuffer target) {
            int count = (int) Math.min(target.remaining(), left());
            if (count == 0) {
                return left() == 0 ? -1 : 0;
            }
            target.put(bytes, offset + (int) position(), count);
            advance(count);
            return count;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() {
            open = false;
        }
    }
}
