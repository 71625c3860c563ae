package io.landfall.rows.hdfs;

import java.io.IOException;

/** The bytes of a file on HDFS are not those that were written. */
public final class ChecksumException extends IOException {
    public ChecksumException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
