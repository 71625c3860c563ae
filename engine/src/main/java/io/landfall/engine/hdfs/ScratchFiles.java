package io.landfall.engine.hdfs;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.Options.Rename;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.util.Progressable;

/**
 * A folder that ends with its process. Hadoop's own local file system would start a program for each new file, write checksums, and wait
 * for the disk. Nothing is created once the folder itself is gone, so that it can be removed while threads still work.
 */
final class ScratchFiles extends RawLocalFileSystem {
    private final java.nio.file.Path folder;

    ScratchFiles(java.nio.file.Path folder) throws IOException {
        this.folder = folder;
        initialize(URI.create("file:///"), new Configuration(false));
    }

    @Override
    public FSDataOutputStream create(
            Path file, boolean overwrite, int bufferSize, short replication, long blockSize, Progressable progress)
            throws IOException {
        mkdirs(file.getParent());
        return new FSDataOutputStream(
                new BufferedOutputStream(Files.newOutputStream(
                        local(file), overwrite ? new OpenOption[0] : new OpenOption[] {StandardOpenOption.CREATE_NEW})),
                null);
    }

    @Override
    public boolean mkdirs(Path below) throws IOException {
        return makeFolder(local(below));
    }

    private boolean makeFolder(java.nio.file.Path below) {
        File made = below.toFile();
        return made.isDirectory()
                || (!folder.startsWith(below)
                        && makeFolder(Objects.requireNonNull(below.getParent()))
                        && (made.mkdir() || made.isDirectory()));
    }

    /** The names in a folder, without reading the status of each file; none if it is not there. */
    List<String> names(Path below) throws IOException {
        try (Stream<java.nio.file.Path> children = Files.list(local(below))) {
            return children.map(child -> String.valueOf(child.getFileName()))
                    .collect(Collectors.toCollection(ArrayList::new));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return new ArrayList<>();
        }
    }

    /** Renames as HDFS does. No other process uses the folder, so a lock makes it atomic. */
    void move(Path from, Path to, Rename mode) throws IOException {
        synchronized (ScratchFiles.class) {
            if (mode == Rename.NONE && Files.exists(local(to))) {
                throw new FileAlreadyExistsException(to.toString());
            }
            try {
                Files.move(local(from), local(to), StandardCopyOption.ATOMIC_MOVE);
            } catch (NoSuchFileException e) {
                throw new FileNotFoundException(e.getMessage());
            }
        }
    }

    private java.nio.file.Path local(Path path) {
        return pathToFile(path).toPath();
    }
}
