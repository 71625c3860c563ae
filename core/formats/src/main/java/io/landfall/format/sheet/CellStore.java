package io.landfall.format.sheet;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.format.source.SourceChannel;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The blocks of a decoded workbook: the first ones in memory, the others in a temporary file without a name. */
final class CellStore implements Closeable {

    private static final int MAX_IN_MEMORY = 4 << 20;

    private final List<byte[]> inMemory = new ArrayList<>();
    private final List<Long> ends = new ArrayList<>(List.of(0L));
    private long size;

    /** Not a channel, which an interrupt of one reader would close for all. */
    private @Nullable RandomAccessFile file;

    /** Windows keeps the name of an open file. There this removes it: on closing, or else at the end of the process. */
    private Runnable removal = () -> {};

    /** Copies a block, and returns its number. */
    synchronized int add(byte[] block, int length) throws SourceChannel.SourceException {
        size += length;
        if (size <= MAX_IN_MEMORY) {
            inMemory.add(Arrays.copyOf(block, length));
            return inMemory.size() - 1;
        }
        long start = ends.get(ends.size() - 1);
        try {
            file().seek(start);
            file().write(block, 0, length);
        } catch (IOException e) {
            throw new SourceChannel.SourceException(e);
        }
        ends.add(start + length);
        return inMemory.size() + ends.size() - 2;
    }

    /** A block, which must not be changed. */
    synchronized byte[] get(int number) throws IOException {
        int index = number - inMemory.size();
        if (index < 0) {
            return inMemory.get(number);
        }
        byte[] block = new byte[(int) (ends.get(index + 1) - ends.get(index))];
        file().seek(ends.get(index));
        file().readFully(block);
        return block;
    }

    synchronized long size() {
        return size;
    }

    private RandomAccessFile file() throws IOException {
        if (file == null) {
            Path path = Files.createTempFile("landfall-cells", "");
            RandomAccessFile opened = new RandomAccessFile(path.toFile(), "rw");
            file = opened;
            if (!path.toFile().delete()) {
                removal = () -> remove(opened, path);
                Runtime.getRuntime().addShutdownHook(new Thread(removal));
            }
        }
        return file;
    }

    private static void remove(RandomAccessFile opened, Path path) {
        try {
            opened.close();
            FolderTree.remove(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (file != null) {
            file.close();
            removal.run();
        }
    }
}
