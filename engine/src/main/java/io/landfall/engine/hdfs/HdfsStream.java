package io.landfall.engine.hdfs;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.hadoop.fs.FSDataInputStream;

/** An open file on HDFS, of which pieces are read one after the other. */
public final class HdfsStream implements Closeable {
    private final FSDataInputStream in;

    HdfsStream(FSDataInputStream in) {
        this.in = in;
    }

    /** The bytes from a place on. Closing them leaves the file open; there is one such stream at a time. */
    public InputStream from(long position) throws IOException {
        in.seek(position);
        return new FilterInputStream(in) {
            @Override
            public void close() {
                // the next piece is read from the same file
            }
        };
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
