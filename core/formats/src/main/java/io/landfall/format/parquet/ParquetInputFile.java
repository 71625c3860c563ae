package io.landfall.format.parquet;

import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import java.io.IOException;
import java.nio.channels.Channels;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.SeekableInputStream;

/**
 * Adapts an {@link Original} to Parquet's {@link InputFile}.
 *
 * @param original the file
 */
record ParquetInputFile(Original original) implements InputFile {
    @Override
    public long getLength() {
        return original.length();
    }

    @Override
    public SeekableInputStream newStream() throws IOException {
        return new Stream(SourceChannel.open(original));
    }

    private static final class Stream extends DelegatingSeekableInputStream {
        private final SourceChannel channel;

        Stream(SourceChannel channel) {
            super(Channels.newInputStream(channel));
            this.channel = channel;
        }

        @Override
        public long getPos() throws IOException {
            return channel.position();
        }

        @Override
        public void seek(long position) throws IOException {
            channel.position(position);
        }
    }
}
