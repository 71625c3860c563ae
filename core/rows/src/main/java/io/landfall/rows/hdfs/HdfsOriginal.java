package io.landfall.rows.hdfs;

import io.landfall.contract.message.Message;
import io.landfall.format.source.Original;
import io.landfall.format.source.ReadOnlyChannel;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SeekableByteChannel;

/** A raw copy on HDFS, of which the length is known. */
record HdfsOriginal(Store files, String path, long length) implements Original {

    @Override
    public SeekableByteChannel open() throws IOException {
        return new Channel(files.open(path), length);
    }

    private static final class Channel extends ReadOnlyChannel {
        private static final int MAX_READ = 1 << 20;

        private final HdfsStream in;
        private boolean open = true;

        Channel(HdfsStream in, long length) {
            super(length);
            this.in = in;
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            if (!open) {
                throw new ClosedChannelException();
            }
            if (left() == 0) {
                return -1;
            }
            if (in.getPos() != position()) {
                in.seek(position());
            }
            int read = read(target, (int) Math.min(Math.min(target.remaining(), MAX_READ), left()));
            if (read < 0) {
                throw new UnreadableFileException(UnreadableFileException.ALTERED, Message.of("file.raw-short"));
            }
            advance(read);
            return read;
        }

        private int read(ByteBuffer target, int wanted) throws IOException {
            if (!target.hasArray()) {
                byte[] bytes = new byte[wanted];
                int read = in.read(bytes, 0, wanted);
                target.put(bytes, 0, Math.max(0, read));
                return read;
            }
            int read = in.read(target.array(), target.arrayOffset() + target.position(), wanted);
            target.position(target.position() + Math.max(0, read));
            return read;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() throws IOException {
            if (open) {
                open = false;
                in.close();
            }
        }
    }
}
