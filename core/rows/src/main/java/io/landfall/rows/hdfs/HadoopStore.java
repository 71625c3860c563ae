package io.landfall.rows.hdfs;

import java.io.FileNotFoundException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options.Rename;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.util.functional.CallableRaisingIOE;

/** A root that Hadoop's client reaches. Hadoop's types, also its exceptions, stay in here, so that all else runs without them. */
record HadoopStore(String root, FileSystem files, FileContext renaming) implements Store {
    /** Shared, since each instance parses Hadoop's XML files, and every operator connects when a job starts. */
    private static final Configuration CONFIGURATION = configuration();

    static Store connect(String root) throws IOException {
        URI uri = URI.create(root);
        try {
            return new HadoopStore(
                    root, FileSystem.get(uri, CONFIGURATION), FileContext.getFileContext(uri, CONFIGURATION));
        } catch (IllegalArgumentException e) {
            // On a swarm, the NameNode has no address while it is down.
            if (e.getCause() instanceof UnknownHostException) {
                throw new IOException(root + " does not answer: its host is unknown", e);
            }
            throw e;
        }
    }

    private static Configuration configuration() {
        Configuration configuration = new Configuration();
        configuration.setClassLoader(FileSystem.class.getClassLoader());
        // A file is complete when the NameNode has heard of its last block, a few milliseconds after the DataNode took
        // it. Hadoop asks a second time after 400 ms; every small file would cost that. Together it waits as long.
        configuration.setInt("dfs.client.block.write.locateFollowingBlock.initial.delay.ms", 2);
        configuration.setInt("dfs.client.block.write.locateFollowingBlock.retries", 13);
        // Hadoop's packets of 64 KB and checksums of 512 bytes cost more than hashing the file.
        // Ten larger packets in flight take the same memory as the default of 80.
        configuration.setInt("dfs.client-write-packet-size", 512 << 10);
        configuration.setInt("dfs.client.write.max-packets-in-flight", 10);
        configuration.setInt("dfs.bytes-per-checksum", 4 << 10);
        return configuration;
    }

    private Path path(String below) {
        return new Path(root + "/" + below);
    }

    @Override
    public Optional<Hdfs.Child> status(String path) throws IOException {
        try {
            return Optional.of(child(path, files.getFileStatus(path(path))));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    private static Hdfs.Child child(String path, FileStatus status) {
        Instant modified = Instant.ofEpochMilli(status.getModificationTime());
        return new Hdfs.Child(path, Hdfs.name(path), status.isDirectory(), status.getLen(), modified);
    }

    @Override
    public List<String> names(String folder, long max) throws IOException {
        List<String> names = new ArrayList<>();
        list(folder, max, child -> names.add(child.name()));
        return names;
    }

    @Override
    public void each(String folder, Hdfs.Visitor visitor) throws IOException {
        list(folder, Long.MAX_VALUE, visitor);
    }

    private void list(String folder, long max, Hdfs.Visitor visitor) throws IOException {
        RemoteIterator<FileStatus> found;
        try {
            found = files.listStatusIterator(path(folder));
            if (!found.hasNext()) {
                return;
            }
        } catch (FileNotFoundException e) {
            return;
        }
        for (long listed = 0; listed < max && found.hasNext(); listed++) {
            FileStatus status = found.next();
            visitor.visit(child(folder + "/" + status.getPath().getName(), status));
        }
    }

    @Override
    public HdfsStream open(String path) throws IOException {
        FSDataInputStream file = reading(() -> files.open(path(path)));
        InputStream content = new FilterInputStream(file) {
            @Override
            public int read() throws IOException {
                return reading(file::read);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return reading(() -> file.read(bytes, offset, length));
            }
        };
        return new HdfsStream(content) {
            @Override
            public long getPos() throws IOException {
                return file.getPos();
            }

            @Override
            public void seek(long position) throws IOException {
                reading(() -> {
                    file.seek(position);
                    return position;
                });
            }

            // After a seek, the DataNode would send the rest of the block.
            @Override
            void readPiece(long position, byte[] bytes) throws IOException {
                reading(() -> {
                    file.readFully(position, bytes);
                    return bytes;
                });
            }
        };
    }

    private static <T> T reading(CallableRaisingIOE<T> call) throws IOException {
        try {
            return call.apply();
        } catch (org.apache.hadoop.hdfs.BlockMissingException e) {
            throw new BlockMissingException(e);
        } catch (org.apache.hadoop.fs.ChecksumException e) {
            throw new ChecksumException(e);
        }
    }

    @Override
    public HdfsOutput create(String path) throws IOException {
        FSDataOutputStream out = files.create(path(path), false);
        return new HdfsOutput(out, out::hsync);
    }

    @Override
    public boolean makeFolder(String path) throws IOException {
        return files.mkdirs(path(path));
    }

    @Override
    public void touch(String path, Instant time) throws IOException {
        files.setTimes(path(path), time.toEpochMilli(), -1);
    }

    @Override
    public boolean rename(String from, String to, boolean replaces) throws IOException {
        try {
            renaming.rename(path(from), path(to), replaces ? Rename.OVERWRITE : Rename.NONE);
            return true;
        } catch (FileAlreadyExistsException e) {
            if (replaces) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void delete(String path, boolean withContent) throws IOException {
        files.delete(path(path), withContent);
    }
}
