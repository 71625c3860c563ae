package io.landfall.rows.stored;

import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.rows.hdfs.ChecksumException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsStream;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/** A part for Parquet's reader, whose exceptions don't show whether the part is damaged or HDFS has failed. */
public final class PartInput implements InputFile {
    private final Hdfs hdfs;
    private final String path;
    private @Nullable IOException outage;

    public PartInput(Hdfs hdfs, String path) {
        this.hdfs = hdfs;
        this.path = path;
    }

    /**
     * Runs a step of Parquet's reader.
     *
     * @throws DamagedPartException if the fault is in this part
     * @throws UncheckedIOException if HDFS has failed
     */
    public <T> T decode(IoSupplier<T> step) {
        try {
            return step.get();
        } catch (IOException | RuntimeException e) {
            throw outage == null ? new DamagedPartException(path, e) : new UncheckedIOException(outage);
        }
    }

    /** Runs a call to HDFS. */
    public <T> T fetch(IoSupplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (FileNotFoundException | ChecksumException e) {
            // A missing block is no damage: its DataNodes may return.
            throw e;
        } catch (IOException e) {
            outage = e;
            throw e;
        }
    }

    @Override
    public long getLength() throws IOException {
        return fetch(() -> hdfs.length(path));
    }

    @Override
    public SeekableInputStream newStream() throws IOException {
        long length = getLength();
        HdfsStream in = fetch(() -> hdfs.open(path));
        return new DelegatingSeekableInputStream(watched(in)) {
            @Override
            public long getPos() throws IOException {
                return in.getPos();
            }

            @Override
            public void seek(long position) throws IOException {
                if (position < 0 || position > length) {
                    throw new EOFException("there is no byte " + position);
                }
                fetch(() -> {
                    in.seek(position);
                    return position;
                });
            }
        };
    }

    private InputStream watched(InputStream in) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return fetch(in::read);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return fetch(() -> in.read(bytes, offset, length));
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    @Override
    public String toString() {
        return path;
    }
}
