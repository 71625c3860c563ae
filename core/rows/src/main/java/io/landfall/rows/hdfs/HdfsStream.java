package io.landfall.rows.hdfs;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.parquet.io.DelegatingSeekableInputStream;

/** An open file on HDFS. */
public abstract class HdfsStream extends DelegatingSeekableInputStream {
    HdfsStream(InputStream in) {
        super(in);
    }

    /** All that is left of the file. */
    @Override
    public int available() throws IOException {
        return getStream().available();
    }

    /** Reads one piece; the position afterwards is not defined. */
    void readPiece(long position, byte[] bytes) throws IOException {
        seek(position);
        readFully(bytes);
    }

    /** The bytes from a place on. Closing them leaves the file open; there is one such stream at a time. */
    public InputStream from(long position) throws IOException {
        seek(position);
        return new FilterInputStream(this) {
            @Override
            public void close() {
                // the next piece is read from the same file
            }
        };
    }
}
