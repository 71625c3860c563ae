package io.landfall.engine.hdfs;

import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.store.ContractFiles;
import io.landfall.format.source.Original;
import io.landfall.format.source.OriginalSlice;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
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

/**
 * Whole files below the HDFS root, put there by rename: a reader sees all of a file or nothing. A lost HDFS is an
 * {@link IOException}, and never says anything about a file.
 */
public final class Hdfs implements ContractFiles {
    /** A listing gives a thousand names in the time of a few single questions. */
    private static final int LISTED_FOR_EACH = 50;

    private static final String SCRATCH = "scratch:";

    private final String root;
    private final FileSystem files;
    private final Renaming renaming;

    interface Renaming {
        void rename(Path from, Path to, Rename mode) throws IOException;
    }

    Hdfs(String root, FileSystem files, Renaming renaming) {
        this.root = root;
        this.files = files;
        this.renaming = renaming;
    }

    /** Connects to the file system of this root URI. */
    public static Hdfs connect(String root) throws IOException {
        if (root.startsWith(SCRATCH)) {
            String folder = root.substring(SCRATCH.length());
            ScratchFiles files = new ScratchFiles(java.nio.file.Path.of(folder));
            return new Hdfs("file:" + folder, files, files::move);
        }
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
        URI uri = URI.create(root);
        return new Hdfs(
                root, FileSystem.get(uri, configuration), FileContext.getFileContext(uri, configuration)::rename);
    }

    /** The root for an existing local folder that only this process uses, and that need not survive it. */
    public static String scratchRoot(java.nio.file.Path folder) {
        return SCRATCH + folder.toAbsolutePath();
    }

    /** URI of the root. */
    public String root() {
        return root;
    }

    /** Full path of something below the root. */
    public Path path(String below) {
        return new Path(root + "/" + below);
    }

    /** A new name beside a path, for what isn't whole yet. Starts with a dot, so that readers of folders pass over it. */
    public Path temporary(String below) {
        Path target = path(below);
        return new Path(target.getParent(), "." + target.getName() + "." + UUID.randomUUID() + ".tmp");
    }

    /** Whether there is a file or folder. */
    public boolean exists(String below) throws IOException {
        return files.exists(path(below));
    }

    /** When a file or folder was changed last, if it is there. */
    public Optional<Instant> modified(String below) throws IOException {
        try {
            return Optional.of(
                    Instant.ofEpochMilli(files.getFileStatus(path(below)).getModificationTime()));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    /**
     * Which of these names a folder holds. One listing, unless the folder holds so much that asking for each is less.
     *
     * @param names of children
     */
    public Set<String> among(String folder, Set<String> names) throws IOException {
        Set<String> there = new HashSet<>();
        RemoteIterator<FileStatus> found;
        try {
            found = files.listStatusIterator(path(folder));
            int listed = 0;
            for (; found.hasNext() && listed < LISTED_FOR_EACH * names.size(); listed++) {
                there.add(found.next().getPath().getName());
            }
            if (!found.hasNext()) {
                there.retainAll(names);
                return there;
            }
        } catch (FileNotFoundException e) {
            return Set.of();
        }
        there.retainAll(names);
        for (String name : names) {
            if (!there.contains(name) && exists(folder + "/" + name)) {
                there.add(name);
            }
        }
        return there;
    }

    /** A piece of a file. */
    public byte[] read(String below, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        try (FSDataInputStream in = files.open(path(below))) {
            in.readFully(offset, bytes);
        }
        return bytes;
    }

    /** The whole content of a small file, if it is there. */
    @Override
    public Optional<byte[]> read(String below) throws IOException {
        try (FSDataInputStream in = files.open(path(below))) {
            byte[] bytes = new byte[in.available()]; // Hadoop's streams know the length of their file
            in.readFully(bytes);
            return Optional.of(bytes);
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    /**
     * The whole content of a small file that must be there.
     *
     * @throws FileNotFoundException with its full path
     */
    public byte[] readExisting(String below) throws IOException {
        return read(below).orElseThrow(() -> notFound(below));
    }

    public FileNotFoundException notFound(String below) {
        return new FileNotFoundException(
                below.isEmpty() ? "its manifest" : path(below).toString());
    }

    /** The ledger on this file system. */
    public Ledger ledger() {
        return new Ledger(this);
    }

    @Override
    public List<String> names(String folder) throws IOException {
        if (files instanceof ScratchFiles scratch) {
            return scratch.names(path(folder));
        }
        List<String> names = new ArrayList<>();
        each(folder, child -> names.add(child.name()));
        return names;
    }

    /** Makes a folder and its parents, unless it exists. */
    public void makeFolder(String below) throws IOException {
        if (!files.mkdirs(path(below))) {
            throw new IOException(path(below) + " can't be made");
        }
    }

    /** Sets the modification time of a file or folder. */
    public void touch(String below, Instant time) throws IOException {
        files.setTimes(path(below), time.toEpochMilli(), -1);
    }

    /** Opens a file. */
    public FSDataInputStream open(String below) throws IOException {
        return files.open(path(below));
    }

    /** Opens a file to read pieces of it. */
    public HdfsStream pieces(String below) throws IOException {
        return new HdfsStream(open(below));
    }

    /** Starts a file that is not whole yet; missing folders are made. */
    public FSDataOutputStream create(Path temporary) throws IOException {
        return files.create(temporary, false);
    }

    /** Gives a whole file its name, in place of what bore it. */
    public void publish(Path temporary, String below) throws IOException {
        renaming.rename(temporary, path(below), Rename.OVERWRITE);
    }

    /** Moves a published file, in place of what bore the new name; missing folders are made. */
    public void move(String from, String to) throws IOException {
        files.mkdirs(path(to).getParent());
        publish(path(from), to);
    }

    /**
     * Moves a published file to a free name; missing folders are made.
     *
     * @throws FileAlreadyExistsException if the name is taken
     */
    public void moveNew(String from, String to) throws IOException {
        files.mkdirs(path(to).getParent());
        renaming.rename(path(from), path(to), Rename.NONE);
    }

    /** Copies a local file, in place of what bore the name. */
    public void copy(java.nio.file.Path local, String below) throws IOException {
        Path temporary = temporary(below);
        try (FSDataOutputStream out = create(temporary)) {
            Files.copy(local, out);
        }
        publish(temporary, below);
    }

    /** Writes a small file in one go, in place of what bore its name. */
    public void write(String below, byte[] content) throws IOException {
        Path temporary = temporary(below);
        writeTemporary(temporary, content);
        publish(temporary, below);
    }

    /**
     * Writes a small file if nothing bears its name.
     *
     * @return whether it was this call that wrote it
     */
    @Override
    public boolean writeNew(String below, byte[] content) throws IOException {
        Path temporary = temporary(below);
        writeTemporary(temporary, content);
        try {
            renaming.rename(temporary, path(below), Rename.NONE);
            return true;
        } catch (FileAlreadyExistsException e) {
            files.delete(temporary, false);
            return false;
        }
    }

    /** Removes a file if it is there. */
    public void delete(String below) throws IOException {
        files.delete(path(below), false);
    }

    /** Removes a folder with all that lies in it, if it is there. */
    public void deleteFolder(String below) throws IOException {
        files.delete(path(below), true);
    }

    /**
     * One child of a folder.
     *
     * @param path below the root
     * @param name its own name
     * @param folder whether it is a folder
     * @param bytes length of a file
     * @param modified when a file was written
     */
    public record Child(String path, String name, boolean folder, long bytes, Instant modified) {}

    /** Takes the children of a folder, one after the other. */
    @FunctionalInterface
    public interface Visitor {
        /** Takes one. */
        void visit(Child child) throws IOException;
    }

    /** Shows what lies in a folder, in no order and without holding all of it; nothing if the folder is not there. */
    public void each(String below, Visitor visitor) throws IOException {
        RemoteIterator<FileStatus> found;
        try {
            found = files.listStatusIterator(path(below));
            if (!found.hasNext()) {
                return;
            }
        } catch (FileNotFoundException e) {
            return;
        }
        while (found.hasNext()) {
            FileStatus status = found.next();
            String name = status.getPath().getName();
            visitor.visit(new Child(
                    below + "/" + name,
                    name,
                    status.isDirectory(),
                    status.getLen(),
                    Instant.ofEpochMilli(status.getModificationTime())));
        }
    }

    /** What lies in a folder, by name; nothing if it is not there. */
    public List<Child> list(String below) throws IOException {
        List<Child> children = new ArrayList<>();
        each(below, children::add);
        children.sort(Comparator.comparing(Child::name));
        return children;
    }

    /** Removes what was never published, if it is there. */
    public void delete(Path temporary) throws IOException {
        files.delete(temporary, false);
    }

    /** Length of a file in bytes. */
    public long length(String below) throws IOException {
        return files.getFileStatus(path(below)).getLen();
    }

    /** The untouched bytes of a file, of which the length is known. */
    public Original original(RawCopy copy, long length) {
        Original whole = new HdfsOriginal(files, path(copy.path()), copy.offset() + length);
        return copy.offset() == 0 ? whole : new OriginalSlice(whole, copy.offset(), length);
    }

    /** The untouched bytes as a stream; of a file of its own all that there are, whatever length is given. */
    public InputStream open(RawCopy copy, long length) throws IOException {
        return copy.offset() == 0
                ? open(copy.path())
                : new ByteArrayInputStream(read(copy.path(), copy.offset(), Math.toIntExact(length)));
    }

    /** Hadoop's configuration for this file system. */
    public Configuration configuration() {
        return files.getConf();
    }

    private void writeTemporary(Path temporary, byte[] content) throws IOException {
        try (FSDataOutputStream out = create(temporary)) {
            out.write(content);
            out.hsync();
        }
    }
}
