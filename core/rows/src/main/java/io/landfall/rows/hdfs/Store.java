package io.landfall.rows.hdfs;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The file system behind {@link Hdfs}. Paths are below its root, with {@code /}; a missing file is a {@link FileNotFoundException}. */
interface Store {
    Optional<Hdfs.Child> status(String path) throws IOException;

    /** The first names in a folder; none if it is not there. */
    List<String> names(String folder, long max) throws IOException;

    /** Shows the children of a folder; none if it is not there. */
    void each(String folder, Hdfs.Visitor visitor) throws IOException;

    HdfsStream open(String path) throws IOException;

    /** Starts a new file, and makes missing folders. */
    HdfsOutput create(String path) throws IOException;

    /** The same for the bytes of a local file. A store may drop what is written, and read that file instead. */
    default HdfsOutput create(String path, LinkedFile content) throws IOException {
        return create(path);
    }

    /** Returns whether the folder exists now. */
    boolean makeFolder(String path) throws IOException;

    void touch(String path, Instant time) throws IOException;

    /** Renames atomically. Returns false if the name is taken and must not be replaced. */
    boolean rename(String from, String to, boolean replaces) throws IOException;

    void delete(String path, boolean withContent) throws IOException;
}
