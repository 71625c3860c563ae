package io.landfall.rows.storage;

import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes files to HDFS in a thread of its own, so that the caller goes on while HDFS waits for a disk. Steps are done in
 * the order of the calls. After a step has failed, no other is done, and every call throws.
 */
public final class WriteBehind implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBehind.class);

    /** The caller waits while this many bytes are queued. That is enough for the parts of a few splits. */
    static final int MOST_BYTES = 32 << 20;

    private static final int CHUNK_BYTES = 256 << 10;

    /** Added to the size of each step, so that the number of queued steps is limited too. */
    private static final int STEP_BYTES = 4 << 10;

    private static final int MILLIS_TO_END = 10_000;

    private final Hdfs hdfs;
    private final Runnable onFailure;
    private final Thread thread = new Thread(this::work, "write parts");

    /** Files that are neither published nor discarded. Only the thread uses it. */
    private final Map<String, HdfsOutput> unpublished = new HashMap<>();

    /** The first step stays here until it is done. */
    private final Queue<Step> steps = new ArrayDeque<>();

    private long bytes;
    private @Nullable Throwable failure;
    private volatile boolean closed;

    /** Something that the thread does. */
    public interface Action {
        void run() throws IOException;
    }

    private record Step(Action action, int bytes) {}

    private WriteBehind(Hdfs hdfs, Runnable onFailure) {
        this.hdfs = hdfs;
        this.onFailure = onFailure;
    }

    /**
     * Starts the thread.
     *
     * @param onFailure is run by the thread when a step has failed
     */
    public static WriteBehind start(Hdfs hdfs, Runnable onFailure) {
        WriteBehind writes = new WriteBehind(hdfs, onFailure);
        writes.thread.setDaemon(true);
        writes.thread.start();
        return writes;
    }

    /** Starts a file that gets its path only by {@link PendingFile#publish}. */
    PendingFile create(String path) throws IOException {
        PendingFile file = new PendingFile(path);
        then(() -> unpublished.put(file.temporary, hdfs.create(file.temporary)));
        return file;
    }

    /** Queues an action, which runs after all earlier steps have succeeded. */
    public void then(Action action) throws IOException {
        add(new Step(action, STEP_BYTES));
    }

    /** Waits until all steps are done. */
    public void await() throws IOException {
        waitUntil(steps::isEmpty);
    }

    /** Throws if a step has failed. */
    public synchronized void check() throws IOException {
        if (failure != null) {
            throw new IOException("a part could not be written: " + failure, failure);
        }
    }

    private synchronized void add(Step step) throws IOException {
        waitUntil(() -> bytes < MOST_BYTES);
        steps.add(step);
        bytes += step.bytes();
        notifyAll();
    }

    private synchronized void waitUntil(BooleanSupplier condition) throws IOException {
        try {
            while (failure == null && !condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for HDFS");
        }
        check();
    }

    private void work() {
        try {
            while (!closed) {
                next().action().run();
                done();
            }
        } catch (Throwable e) { // an Error too must not leave the caller waiting
            fail(e);
            if (!closed) {
                onFailure.run();
            }
        } finally {
            removeUnpublished();
        }
    }

    private synchronized Step next() throws IOException {
        waitUntil(() -> !steps.isEmpty());
        return steps.element();
    }

    private synchronized void done() {
        bytes -= steps.remove().bytes();
        notifyAll();
    }

    private synchronized void fail(Throwable cause) {
        failure = cause;
        notifyAll();
    }

    private void removeUnpublished() {
        Thread.interrupted(); // Hadoop makes no calls for an interrupted thread
        for (String temporary : unpublished.keySet().toArray(String[]::new)) {
            try {
                remove(temporary);
            } catch (IOException | RuntimeException e) {
                LOG.warn("an unfinished part stays behind on HDFS: {}", e.toString());
            }
        }
    }

    private void remove(String temporary) throws IOException {
        HdfsOutput out = unpublished.remove(temporary);
        if (out != null) {
            out.close();
            hdfs.delete(temporary);
        }
    }

    /**
     * Gives up the steps that are not done, and removes the files that are not published. Never throws, since Flink ends
     * the whole TaskManager if a task fails in closing. What stays behind is a temporary file that nothing reads.
     */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            thread.join(MILLIS_TO_END);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            LOG.warn("HDFS does not answer; unfinished parts may stay behind");
        }
    }

    /** A file under a temporary name. It ends by {@link #publish} or {@link #discard}; flushing and closing do nothing. */
    final class PendingFile extends OutputStream {
        private final String path;
        private final String temporary;
        private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        private long position;

        private PendingFile(String path) {
            this.path = path;
            this.temporary = hdfs.temporary(path);
        }

        String path() {
            return path;
        }

        long getPos() {
            return position;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] data, int offset, int length) throws IOException {
            chunk.write(data, offset, length);
            position += length;
            if (chunk.size() >= CHUNK_BYTES) {
                writeChunk();
            }
        }

        private void writeChunk() throws IOException {
            byte[] data = chunk.toByteArray();
            chunk.reset();
            add(new Step(() -> out().write(data), STEP_BYTES + data.length));
        }

        private HdfsOutput out() {
            return Objects.requireNonNull(unpublished.get(temporary), "the file has ended");
        }

        /** Forces the file to the disk, and then gives it its path. */
        void publish() throws IOException {
            writeChunk();
            then(() -> {
                out().hsync();
                out().close();
                hdfs.publish(temporary, path);
                unpublished.remove(temporary);
            });
        }

        /** Removes the file, unless it is published. */
        void discard() throws IOException {
            then(() -> remove(temporary));
        }

        @Override
        public void flush() {
            // nothing reads the file before it is published
        }

        @Override
        public void close() {
            // publish() and discard() do it
        }
    }
}
