package io.landfall.deployer.backup;

import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Copies files with several threads, and shows how far it is. */
final class Transfer {
    private static final int THREADS = 8;
    private static final long BETWEEN_LINES = TimeUnit.MILLISECONDS.toNanos(300);

    private Transfer() {}

    @FunctionalInterface
    interface Copy {
        /** Returns how many bytes had to be copied. */
        long copy(BackupFile file) throws IOException, InterruptedException;
    }

    /** Copies all files. Returns how many bytes had to be copied. */
    static long all(List<BackupFile> files, Copy copy, Terminal terminal) throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            CompletionService<Long> copies = new ExecutorCompletionService<>(threads);
            files.forEach(file -> copies.submit(() -> copy.copy(file)));
            long bytes = 0;
            long shown = System.nanoTime();
            for (int done = 1; done <= files.size(); done++) {
                bytes += copies.take().get();
                if (terminal.isLive() && System.nanoTime() - shown > BETWEEN_LINES) {
                    shown = System.nanoTime();
                    terminal.redraw(List.of(
                            terminal.busy(done + " of " + files.size() + " files, " + size(bytes) + " copied")));
                }
            }
            return bytes;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Refusal refusal) {
                throw refusal;
            }
            throw e.getCause() instanceof IOException problem ? problem : new IOException(e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /** A number of bytes for people. */
    static String size(long bytes) {
        return bytes < 1_000_000_000
                ? String.format(Locale.ROOT, "%.1f MB", bytes / 1e6)
                : String.format(Locale.ROOT, "%.2f GB", bytes / 1e9);
    }
}
