package io.landfall.rows.hdfs;

import java.io.IOException;

/** HDFS answers, but no DataNode has a block of a file. Its DataNodes may return. */
public final class BlockMissingException extends IOException {
    public BlockMissingException(IOException cause) {
        super(cause.getMessage(), cause);
    }
}
