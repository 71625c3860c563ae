package io.landfall.format.container;

import io.landfall.contract.message.Message;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;

/**
 * The uncompressed content of an entry. Enforces the limits, and converts the decoder's exceptions for damaged data
 * into an {@link UnreadableFileException}.
 */
final class DecodedStream extends InputStream {
    private final InputStream decoder;
    private final Message what;
    private final ContentLimits limits;
    private final long original;
    private long decoded;

    /**
     * Wraps a decoder.
     *
     * @param what name of the content in messages
     * @param original length of the compressed data in bytes
     */
    DecodedStream(InputStream decoder, Message what, ContentLimits limits, long original) {
        this.decoder = decoder;
        this.what = what;
        this.limits = limits;
        this.original = original;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int read = 0;
        try {
            while (read == 0) {
                read = decoder.read(target, offset, length);
            }
        } catch (IOException | RuntimeException e) {
            throw DecoderFailures.classify(e, what, Message.of("zip.pack-again"));
        }
        if (read > 0) {
            decoded += read;
            limits.check(decoded, original);
        }
        return read;
    }

    @Override
    public void close() throws IOException {
        decoder.close();
    }
}
