package io.landfall.format.source;

import io.landfall.contract.message.Message;

/**
 * Limits of decompression, against archive bombs: a few kilobytes can expand to petabytes. Nested archives are always
 * rejected.
 *
 * @param expansion maximum ratio of decoded to original bytes, checked once more than {@code freeBytes} are decoded
 * @param freeBytes decoded bytes that are permitted for any original
 * @param totalBytes maximum of decoded bytes in total
 * @param entries maximum number of files in a zip
 * @param nameBytes maximum length of an entry's name in bytes
 * @param spoolBytes maximum size of the temporary file for compressed formats that need random access (Parquet, XLSX)
 */
public record ContentLimits(
        long expansion, long freeBytes, long totalBytes, int entries, int nameBytes, long spoolBytes) {

    /** 1000:1 beyond 64 MB, 1 TB in all, 10,000 files with names of 4096 bytes, 16 GB of temporary file. */
    public static final ContentLimits DEFAULT = new ContentLimits(1_000, 64L << 20, 1L << 40, 10_000, 4_096, 16L << 30);

    /** Checks the bounds. */
    public ContentLimits {
        if (expansion < 1 || freeBytes < 1 || totalBytes < 1 || entries < 1 || nameBytes < 1 || spoolBytes < 1) {
            throw new IllegalArgumentException("limits must be positive: " + expansion + ", " + freeBytes + ", "
                    + totalBytes + ", " + entries + ", " + nameBytes + ", " + spoolBytes);
        }
    }

    /**
     * Rejects content that expands beyond the limits.
     *
     * @param decoded bytes decoded so far, or declared
     * @param original length of the original in bytes
     * @throws UnreadableFileException with reason {@code expansion}
     */
    public void check(long decoded, long original) throws UnreadableFileException {
        if (decoded > totalBytes) {
            throw new UnreadableFileException(
                    "expansion", Message.of("zip.too-long").with("bytes", totalBytes));
        }
        if (decoded > freeBytes && decoded / expansion > original) {
            throw new UnreadableFileException(
                    "expansion", Message.of("zip.bomb").with("bytes", original).with("factor", expansion));
        }
    }
}
