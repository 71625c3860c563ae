package io.landfall.job.blocking;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does blocking work off a task's own thread, so that checkpoints never wait for it. Elements on their way are in the
 * checkpoint and are worked on again after a failure or a restore.
 */
public final class BlockingWork {
    private static final Logger LOG = LoggerFactory.getLogger(BlockingWork.class);
    private static final int SECONDS_TO_END = 10;

    private final List<ExecutorService> executors = new ArrayList<>();
    private volatile boolean closed;

    /** Threads for one kind of work, named after the calling task. */
    public ExecutorService threads(int count) {
        String task = Thread.currentThread().getName();
        ExecutorService executor = Executors.newFixedThreadPool(count, work -> new Thread(work, task + " worker"));
        executors.add(executor);
        return executor;
    }

    /** Works on an element; what comes of it goes to the result. */
    public <O> void run(Executor executor, Callable<Collection<O>> work, ResultFuture<O> result) {
        executor.execute(() -> {
            try {
                result.complete(work.call());
            } catch (Throwable e) { // an Error must fail the task too, not leave the element waiting
                // Work that the end of the task interrupts is in the savepoint; failing now would spoil the job's stop.
                if (!closed) {
                    result.completeExceptionally(e);
                }
            }
        });
    }

    /** Interrupts what is under way and waits until it has ended: the task's successor shall not meet it. */
    public void close() throws InterruptedException {
        closed = true;
        executors.forEach(ExecutorService::shutdownNow);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_TO_END);
        for (ExecutorService executor : executors) {
            if (!executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                LOG.warn(
                        "work that was interrupted {} s ago still goes on; its writes are first or count nothing",
                        SECONDS_TO_END);
            }
        }
    }
}
