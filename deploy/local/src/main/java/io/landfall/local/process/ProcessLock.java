package io.landfall.local.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Held while one process is started or stopped, so that a command and the supervisor never do that at the same time. */
final class ProcessLock implements AutoCloseable {
    /** A file lock belongs to a whole virtual machine, so its threads take turns first. */
    private static final Map<Path, ReentrantLock> THREADS = new ConcurrentHashMap<>();

    private final ReentrantLock turn;
    private @Nullable FileChannel channel;

    private ProcessLock(ReentrantLock turn) {
        this.turn = turn;
    }

    /** Waits for the lock. A thread may take it again. */
    static ProcessLock take(Path file) throws IOException, InterruptedException {
        ProcessLock lock = new ProcessLock(THREADS.computeIfAbsent(file, any -> new ReentrantLock()));
        lock.turn.lockInterruptibly();
        try {
            if (lock.turn.getHoldCount() == 1) {
                lock.lockFile(file);
            }
            return lock;
        } catch (IOException | InterruptedException e) {
            lock.close();
            throw e;
        }
    }

    private void lockFile(Path file) throws IOException, InterruptedException {
        Files.createDirectories(file.getParent());
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        // A blocking call would report false deadlocks between processes with many threads.
        while (channel.tryLock() == null) {
            Thread.sleep(20);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            turn.unlock();
        }
    }
}
