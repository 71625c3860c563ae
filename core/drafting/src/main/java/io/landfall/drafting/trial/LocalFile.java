package io.landfall.drafting.trial;

import io.landfall.contract.layout.CompanionNames;
import io.landfall.format.source.Original;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** A file of this machine. */
public record LocalFile(Path path) implements Original {
    /** The companion with a suffix, if there is one. */
    public Optional<Path> beside(String suffix) {
        try {
            return Optional.of(
                            path.resolveSibling(CompanionNames.dataStem(String.valueOf(path.getFileName())) + suffix))
                    .filter(other -> !other.equals(path) && Files.isRegularFile(other));
        } catch (InvalidPathException e) {
            return Optional.empty(); // the name is not valid in this locale
        }
    }

    @Override
    public long length() {
        try {
            return Files.size(path); // java.io.File does not find a name that the locale can't spell
        } catch (IOException e) {
            return 0; // opening it reports the failure
        }
    }

    @Override
    public SeekableByteChannel open() throws IOException {
        return FileChannel.open(path, StandardOpenOption.READ);
    }
}
