package io.landfall.rows.hdfs;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;

/** A version of a local file that a scratch store reads in place of a copy. Every read fails once the file has another size or time. */
public record LinkedFile(Path path, long bytes, Instant modified) {
    SeekableByteChannel open() throws IOException {
        check();
        return Files.newByteChannel(path);
    }

    /** The check follows the read, so no byte of a later version is returned. */
    InputStream checked(InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read() throws IOException {
                int value = in.read();
                check();
                return value;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int count = in.read(target, offset, length);
                check();
                return count;
            }
        };
    }

    private void check() throws IOException {
        BasicFileAttributes now;
        try {
            now = Files.readAttributes(path, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw new IOException(path + " was removed while it was read; try again");
        }
        if (now.size() != bytes || !now.lastModifiedTime().toInstant().equals(modified)) {
            throw new IOException(path + " was changed while it was read; try again");
        }
    }
}
