package io.landfall.contract.ledger;

/**
 * Where the untouched bytes of a file lie on HDFS: in a file of their own, or in a tar with those of other files. Any tar
 * tool takes a copy out.
 *
 * @param path below the HDFS root
 * @param offset first byte; 0 in a file of their own. There are as many bytes as the ledger entry says.
 */
public record RawCopy(String path, long offset) {
    /** A file of its own in a unit's folder. Its name is ours: that in the inbox is external text. */
    public static RawCopy single(String folder) {
        return new RawCopy(folder + "/original", 0);
    }

    public String folder() {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
