package io.landfall.rows.hdfs;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.internal.disk.Windows;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder that ends with its process, so nothing waits for the disk. Nothing is created once the folder itself is gone, so that it can be
 * removed while threads still work. Listings are sorted, to give the same result on every system.
 */
record LocalStore(Path root) implements Store {
    /** The content of some files, which are empty on the disk. Windows lets few users make symbolic links. */
    private static final Map<Path, LinkedFile> LINKS = new ConcurrentHashMap<>();

    /** A dataset may be named like a device of Windows. Such a name gets an underscore on the disk. */
    private Path path(String below) {
        return Path.of(root.toString(), Windows.BEFORE_DEVICE.matcher(below).replaceAll("_"));
    }

    private static String name(Path child) {
        String name = String.valueOf(child.getFileName());
        return name.startsWith("_") && Windows.BEFORE_DEVICE.matcher(name).lookingAt() ? name.substring(1) : name;
    }

    @Override
    public Optional<Hdfs.Child> status(String path) throws IOException {
        try {
            BasicFileAttributes file =
                    existing(path, () -> Files.readAttributes(path(path), BasicFileAttributes.class));
            Instant modified = Instant.ofEpochMilli(file.lastModifiedTime().toMillis());
            long bytes = link(path).map(LinkedFile::bytes).orElse(file.size());
            return Optional.of(new Hdfs.Child(path, Hdfs.name(path), file.isDirectory(), bytes, modified));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    }

    private Optional<LinkedFile> link(String path) {
        return Optional.ofNullable(LINKS.get(path(path)));
    }

    private <T> T existing(String path, IoSupplier<T> call) throws IOException {
        try {
            return Windows.patiently(call);
        } catch (NoSuchFileException e) {
            throw new FileNotFoundException(path(path) + " does not exist");
        }
    }

    @Override
    public List<String> names(String folder, long max) throws IOException {
        try (Stream<Path> children = Files.list(path(folder))) {
            return children.map(LocalStore::name).sorted().limit(max).collect(Collectors.toCollection(ArrayList::new));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return new ArrayList<>();
        }
    }

    @Override
    public void each(String folder, Hdfs.Visitor visitor) throws IOException {
        for (String name : names(folder, Long.MAX_VALUE)) {
            Optional<Hdfs.Child> child = status(folder + "/" + name);
            if (child.isPresent()) {
                visitor.visit(child.get());
            }
        }
    }

    /** A channel, unlike the streams of java.io, lets Windows move and delete the open file. */
    @Override
    public HdfsStream open(String path) throws IOException {
        Optional<LinkedFile> link = link(path);
        SeekableByteChannel file =
                existing(path, () -> link.isPresent() ? link.get().open() : Files.newByteChannel(path(path)));
        InputStream bytes = Channels.newInputStream(file);
        Buffer buffer = new Buffer(link.map(linked -> linked.checked(bytes)).orElse(bytes));
        return new HdfsStream(buffer) {
            @Override
            public long getPos() throws IOException {
                return file.position() - buffer.unread();
            }

            @Override
            public void seek(long position) throws IOException {
                buffer.skipNBytes(buffer.unread());
                file.position(position);
            }
        };
    }

    /** Parquet reads its indexes byte by byte. */
    private static final class Buffer extends BufferedInputStream {
        Buffer(InputStream bytes) {
            super(bytes);
        }

        int unread() {
            return count - pos;
        }
    }

    @Override
    public HdfsOutput create(String path) throws IOException {
        makeFolder(Hdfs.parent(path));
        return new HdfsOutput(Files.newOutputStream(path(path), StandardOpenOption.CREATE_NEW), () -> {});
    }

    @Override
    public HdfsOutput create(String path, LinkedFile content) throws IOException {
        create(path).close();
        LINKS.put(path(path), content);
        return new HdfsOutput(OutputStream.nullOutputStream(), () -> {});
    }

    @Override
    public boolean makeFolder(String path) {
        File made = path(path).toFile();
        return made.isDirectory()
                || (!path(path).equals(root) && makeFolder(Hdfs.parent(path)) && (made.mkdir() || made.isDirectory()));
    }

    @Override
    public void touch(String path, Instant time) throws IOException {
        existing(path, () -> Files.setLastModifiedTime(path(path), FileTime.from(time)));
    }

    /** No other process uses the folder, so a lock makes it atomic. */
    @Override
    public boolean rename(String from, String to, boolean replaces) throws IOException {
        return existing(from, () -> {
            synchronized (LocalStore.class) {
                if (!replaces && Files.exists(path(to))) {
                    return false;
                }
                Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE);
                moveLinks(path(from), path(to));
                return true;
            }
        });
    }

    private static void moveLinks(Path from, Path to) {
        LINKS.remove(to);
        new HashMap<>(LINKS).forEach((place, content) -> {
            if (place.startsWith(from)) {
                LINKS.put(to.resolve(from.relativize(place)), content);
                LINKS.remove(place);
            }
        });
    }

    @Override
    public void delete(String path, boolean withContent) throws IOException {
        Path gone = path(path);
        LINKS.keySet().removeIf(place -> place.startsWith(gone));
        if (withContent) {
            FolderTree.remove(gone);
        } else {
            Windows.patiently(() -> Files.deleteIfExists(gone));
        }
    }
}
