package io.landfall.rows.inspection;

/** Looks at the bytes of a file while they are copied; the first block holds 256 KB or the whole file. */
public interface Witness {
    /** Sees nothing. */
    Witness NONE = (block, length) -> {};

    void see(byte[] block, int length);
}
