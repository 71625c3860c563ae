package io.landfall.rows.key;

import java.io.IOException;

/** Takes keys. A key is a hash of 96 bits, so that two different ones never meet in practice, and a position of 32 bits. */
@FunctionalInterface
public interface KeySink {
    /** The length of a key. */
    int BYTES = 2 * Long.BYTES;

    /** The bits of the position, which counts lines from 1. */
    long POSITION = 0xFFFF_FFFFL;

    /**
     * Takes one.
     *
     * @param rest more of the hash in its upper half, and the position in its lower half
     */
    void take(long hash, long rest) throws IOException;
}
