package io.landfall.cli.combine;

import io.landfall.contract.internal.disk.FolderTree;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The temporary files of a run. They are removed at its end, also after Ctrl-C. */
final class Scratch implements AutoCloseable {
    private final Path folder = Files.createTempDirectory("landfall-combine-");
    private final Path work = Files.createDirectory(folder.resolve("work"));
    private final List<Path> unfinished = new ArrayList<>();
    private final Thread hook = new Thread(this::removeAtExit, "remove temporary files");
    private boolean isRemoved;

    Scratch() throws IOException {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            remove();
            awaitExit();
        }
    }

    Path folder() {
        return work;
    }

    /** Writes a file. */
    interface Writing {
        void to(Path file) throws IOException, SQLException;
    }

    /** Writes a file under a hidden name beside its own, so that an older one stays until it is complete. */
    void replace(Path file, Writing writing) throws IOException, SQLException {
        Path part = file.resolveSibling(
                "." + file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        synchronized (this) {
            if (isRemoved) {
                throw new InterruptedIOException("stopped");
            }
            unfinished.add(Files.createFile(part));
        }
        writing.to(part);
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private synchronized void remove() throws IOException {
        if (isRemoved) {
            return;
        }
        isRemoved = true;
        for (Path part : unfinished) {
            Files.deleteIfExists(part);
        }
        // Threads that still work can't create files under the new name. The walk does not follow the link to the
        // user's folder.
        Files.move(work, folder.resolve("ended"));
        FolderTree.remove(folder);
    }

    private void removeAtExit() {
        try {
            remove();
        } catch (IOException e) {
            throw new UncheckedIOException("remove " + folder + " yourself", e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending, and the work has failed because its files are gone. That is nothing to report.
            awaitExit();
        }
        remove();
    }

    /** Holds a thread while the process is ending. */
    static void awaitExit() {
        while (true) {
            LockSupport.park();
        }
    }
}
