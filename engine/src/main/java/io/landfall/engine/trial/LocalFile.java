package io.landfall.engine.trial;

import io.landfall.format.source.Original;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file of this machine. */
public record LocalFile(Path path) implements Original {
    @Override
    public long length() {
        return path.toFile().length();
    }

    @Override
    public SeekableByteChannel open() throws IOException {
        return FileChannel.open(path, StandardOpenOption.READ);
    }
}
