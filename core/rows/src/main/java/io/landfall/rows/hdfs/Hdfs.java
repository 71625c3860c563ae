package io.landfall.rows.hdfs;

import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.store.ContractFiles;
import io.landfall.format.source.Original;
import io.landfall.format.source.OriginalSlice;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Whole files below the HDFS root, put there by rename: a reader sees all of a file or nothing. A lost HDFS is an
 * {@link IOException}, and never says anything about a file.
 */
public final class Hdfs implements ContractFiles {
    /** A listing gives a thousand names in the time of a few single questions. */
    private static final int LISTED_FOR_EACH = 50;

    private static final String SCRATCH = "scratch:";

    private final String root;
    private final Store files;

    Hdfs(String root, Store files) {
        this.root = root;
        this.files = files;
    }

    /** Connects to the file system of a URI, or of a {@link #scratchRoot}. Only the first needs Hadoop. */
    public static Hdfs connect(String root) throws IOException {
        if (root.startsWith(SCRATCH)) {
            return new Hdfs(root, new LocalStore(Path.of(root.substring(SCRATCH.length()))));
        }
        try {
            return new Hdfs(root, HadoopStore.connect(root));
        } catch (NoClassDefFoundError e) {
            throw new IOException("this program has no client for HDFS; use ./landfall on the server", e);
        }
    }

    /** The root for an existing local folder that only this process uses, and that need not survive it. */
    public static String scratchRoot(Path folder) {
        return SCRATCH + folder.toAbsolutePath();
    }

    /** What {@link #connect} was given. */
    public String root() {
        return root;
    }

    /** Full path of something below the root. */
    public String path(String below) {
        return root + "/" + below;
    }

    /** The last part of a path. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** A new name beside a path, for what isn't whole yet. Starts with a dot, so that readers of folders pass over it. */
    public String temporary(String below) {
        return parent(below) + "/." + name(below) + "." + UUID.randomUUID() + ".tmp";
    }

    /** Whether there is a file or folder. */
    @Override
    public boolean exists(String below) throws IOException {
        return files.status(below).isPresent();
    }

    /** When a file or folder was changed last, if it is there. */
    public Optional<Instant> modified(String below) throws IOException {
        return files.status(below).map(Child::modified);
    }

    /**
     * Which of these names a folder holds. One listing, unless the folder holds so much that asking for each is less.
     *
     * @param names of children
     */
    public Set<String> among(String folder, Set<String> names) throws IOException {
        long max = (long) LISTED_FOR_EACH * names.size();
        Set<String> there = new HashSet<>(files.names(folder, max + 1));
        boolean isWhole = there.size() <= max;
        there.retainAll(names);
        for (String name : names) {
            if (!isWhole && !there.contains(name) && exists(folder + "/" + name)) {
                there.add(name);
            }
        }
        return there;
    }

    /** A piece of a file. */
    public byte[] read(String below, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        try (HdfsStream in = files.open(below)) {
            in.readPiece(offset, bytes);
        }
        return bytes;
    }

    /** The whole content of a small file, if it is there. */
    @Override
    public Optional<byte[]> read(String below) throws IOException {
        try (HdfsStream in = files.open(below)) {
            byte[] bytes = new byte[in.available()];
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
        return new FileNotFoundException(below.isEmpty() ? "its manifest" : path(below));
    }

    public Ledger ledger() {
        return new Ledger(this);
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return files.names(folder, Long.MAX_VALUE);
    }

    /** Makes a folder and its parents, unless it exists. */
    public void makeFolder(String below) throws IOException {
        if (!files.makeFolder(below)) {
            throw new IOException(path(below) + " can't be made");
        }
    }

    /** Sets the modification time of a file or folder. */
    public void touch(String below, Instant time) throws IOException {
        files.touch(below, time);
    }

    public HdfsStream open(String below) throws IOException {
        return files.open(below);
    }

    /** Starts a file that is not whole yet; missing folders are made. */
    public HdfsOutput create(String temporary) throws IOException {
        return files.create(temporary);
    }

    /** The same for the bytes of a local file, which a {@linkplain #scratchRoot scratch store} does not copy. */
    public HdfsOutput create(String temporary, LinkedFile content) throws IOException {
        return files.create(temporary, content);
    }

    /** Gives a whole file its name, in place of what bore it. */
    public void publish(String temporary, String below) throws IOException {
        files.rename(temporary, below, true);
    }

    /** Moves a published file, in place of what bore the new name; missing folders are made. */
    public void move(String from, String to) throws IOException {
        files.makeFolder(parent(to));
        publish(from, to);
    }

    /**
     * Moves a published file to a free name; missing folders are made.
     *
     * @throws FileAlreadyExistsException if the name is taken
     */
    public void moveNew(String from, String to) throws IOException {
        files.makeFolder(parent(to));
        if (!files.rename(from, to, false)) {
            throw new FileAlreadyExistsException(path(to));
        }
    }

    /** Copies a local file, in place of what bore the name. */
    public void copy(Path local, String below) throws IOException {
        String temporary = temporary(below);
        try (HdfsOutput out = create(temporary)) {
            Files.copy(local, out);
        }
        publish(temporary, below);
    }

    /** Writes a small file in one go, in place of what bore its name. */
    public void write(String below, byte[] content) throws IOException {
        String temporary = temporary(below);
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
        String temporary = temporary(below);
        writeTemporary(temporary, content);
        if (files.rename(temporary, below, false)) {
            return true;
        }
        delete(temporary);
        return false;
    }

    /** Removes a file if it is there. */
    public void delete(String below) throws IOException {
        files.delete(below, false);
    }

    /** Removes a folder with all that lies in it, if it is there. */
    public void deleteFolder(String below) throws IOException {
        files.delete(below, true);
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
        void visit(Child child) throws IOException;
    }

    /** Shows what lies in a folder, in no order and without holding all of it; nothing if the folder is not there. */
    public void each(String below, Visitor visitor) throws IOException {
        files.each(below, visitor);
    }

    /** What lies in a folder, by name; nothing if it is not there. */
    public List<Child> list(String below) throws IOException {
        List<Child> children = new ArrayList<>();
        each(below, children::add);
        children.sort(Comparator.comparing(Child::name));
        return children;
    }

    /** Length of a file in bytes. */
    public long length(String below) throws IOException {
        return files.status(below).orElseThrow(() -> notFound(below)).bytes();
    }

    /** The untouched bytes of a file, of which the length is known. */
    public Original original(RawCopy copy, long length) {
        Original whole = new HdfsOriginal(files, copy.path(), copy.offset() + length);
        return copy.offset() == 0 ? whole : new OriginalSlice(whole, copy.offset(), length);
    }

    /** The untouched bytes as a stream; of a file of its own all that there are, whatever length is given. */
    public InputStream open(RawCopy copy, long length) throws IOException {
        return copy.offset() == 0
                ? open(copy.path())
                : new ByteArrayInputStream(read(copy.path(), copy.offset(), Math.toIntExact(length)));
    }

    private void writeTemporary(String temporary, byte[] content) throws IOException {
        try (HdfsOutput out = create(temporary)) {
            out.write(content);
            out.hsync();
        }
    }
}
