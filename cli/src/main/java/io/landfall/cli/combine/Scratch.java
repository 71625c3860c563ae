package io.landfall.cli.combine;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.disk.Windows;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** The temporary files of a run. They are removed at its end, also after Ctrl-C. */
final class Scratch implements AutoCloseable {
    private final Path folder = Files.createTempDirectory("landfall-combine-");
    private final Path work = Files.createDirectory(folder.resolve("work"));
    private final List<Path> unfinished = new ArrayList<>();
    private final List<String> notReplaced = new ArrayList<>();
    private final Thread hook = new Thread(this::remove, "remove temporary files");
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

    interface Writing {
        void to(Path file) throws IOException;
    }

    /** Writes a file under a hidden name beside its own, so that an older one stays until it is complete. */
    void replace(Path file, Writing writing) throws IOException {
        Path part = file.resolveSibling(
                "." + file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        synchronized (this) {
            if (isRemoved) {
                throw new InterruptedIOException("stopped");
            }
            unfinished.add(Files.createFile(part));
        }
        writing.to(part);
        try {
            Windows.patiently(() -> Files.move(part, file, StandardCopyOption.ATOMIC_MOVE));
        } catch (FileSystemException e) {
            Path other = file;
            do {
                other = other.resolveSibling("new-" + other.getFileName());
            } while (Files.exists(other));
            Files.copy(part, other); // the file that is open may be the part
            notReplaced.add(isOpen(file) + ", and stays as it was. The new result is in " + other);
        }
    }

    void delete(Path file) throws IOException {
        try {
            Windows.patiently(() -> Files.deleteIfExists(file));
        } catch (FileSystemException e) {
            notReplaced.add(isOpen(file) + ". It is outdated; close it and delete it");
        }
    }

    /** Windows renames no file that is open, not even to its own name. */
    static void checkNotOpen(Path file) {
        if (Files.exists(file) && !file.toFile().renameTo(file.toFile())) {
            throw Refusal.broken(Terminal.plain(isOpen(file) + ". Close it, and try again"));
        }
    }

    /** Reports the results that were opened during the run. */
    void checkReplaced() {
        if (!notReplaced.isEmpty()) {
            throw Refusal.broken(notReplaced.stream().map(Terminal::plain).collect(Collectors.joining("\n")));
        }
    }

    private static String isOpen(Path file) {
        return file + " is open in another program, or is protected";
    }

    private synchronized void remove() {
        isRemoved = true;
        // Threads that still work can't create files under the new name. Windows refuses it while a file is open.
        work.toFile().renameTo(folder.resolve("ended").toFile());
        try {
            for (Path part : unfinished) {
                Windows.patiently(() -> Files.deleteIfExists(part));
            }
            FolderTree.remove(folder);
        } catch (IOException | UncheckedIOException e) {
            // The result is right all the same, so the exit code stays.
            System.err.println(
                    Terminal.plain("Delete " + folder + " yourself; it can't be removed now: " + e.getMessage()));
        }
    }

    @Override
    public void close() {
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
