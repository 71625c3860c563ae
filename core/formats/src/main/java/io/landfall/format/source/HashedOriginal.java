package io.landfall.format.source;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;

/**
 * An original that was hashed when it was copied, so that a reader need not hash it again.
 *
 * @param sha256 in hex
 * @param isFresh whether that was just now; an older copy may have been altered since
 */
public record HashedOriginal(Original content, String sha256, boolean isFresh) implements Original {

    @Override
    public long length() {
        return content.length();
    }

    @Override
    public SeekableByteChannel open() throws IOException {
        return content.open();
    }
}
