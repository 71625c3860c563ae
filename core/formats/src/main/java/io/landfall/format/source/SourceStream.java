package io.landfall.format.source;

import io.landfall.format.source.SourceChannel.SourceException;
import java.io.IOException;
import java.io.InputStream;

/** A stream that marks failures of the file system for {@link DecoderFailures}. */
public final class SourceStream extends InputStream {
    private final InputStream in;

    public SourceStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        try {
            return in.read();
        } catch (UnreadableFileException e) {
            throw e;
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            return in.read(target, offset, length);
        } catch (UnreadableFileException e) {
            throw e;
        } catch (IOException e) {
            throw new SourceException(e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
