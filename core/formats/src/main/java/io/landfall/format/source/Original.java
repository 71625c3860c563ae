package io.landfall.format.source;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;

/** The original content of a file, which can be opened any number of times. */
public interface Original {
    long length();

    /**
     * Opens a read-only channel at the first byte.
     *
     * @throws IOException if the file system fails
     */
    SeekableByteChannel open() throws IOException;
}
