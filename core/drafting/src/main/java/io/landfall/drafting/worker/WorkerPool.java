package io.landfall.drafting.worker;

import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker as child processes. They start on demand and end when they are idle. Each has one request at a time, so a request that
 * is killed at a limit affects no other.
 */
public final class WorkerPool implements Worker, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerPool.class);

    private final String root;
    private final Limits limits;
    private final Semaphore places;
    private final Set<WorkerProcess> running = new HashSet<>();
    private final Deque<Idle> idle = new ArrayDeque<>();
    private boolean closed;

    /**
     * The limits that are the same for all requests.
     *
     * @param megabytes the heap of each process
     * @param queued how long a request waits for a free process
     * @param idle how long a process waits for a request
     */
    record Limits(int processes, int megabytes, Duration queued, Duration idle) {}

    /** The time distinguishes the pauses of one process. */
    private record Idle(WorkerProcess process, long since) {}

    /** Takes the URI of the root on HDFS. Starts nothing. */
    public WorkerPool(String root) {
        this(root, new Limits(2, 384, Duration.ofMinutes(10), Duration.ofMinutes(5)));
    }

    WorkerPool(String root, Limits limits) {
        this.root = root;
        this.limits = limits;
        this.places = new Semaphore(limits.processes(), true);
    }

    @Override
    public <A> A ask(WorkerRequest<A> request) throws NoAnswerException, InterruptedException {
        if (!places.tryAcquire(limits.queued().toMillis(), TimeUnit.MILLISECONDS)) {
            throw new NoAnswerException(Message.of("worker.busy"));
        }
        try {
            WorkerProcess process = take();
            try {
                return process.ask(request);
            } finally {
                release(process);
            }
        } catch (IOException e) {
            LOG.warn("the worker can't be started or reached", e);
            throw NoAnswerException.of(e);
        } finally {
            places.release();
        }
    }

    /** Prefers the process that worked last, so that a second one ends soon. */
    private synchronized WorkerProcess take() throws IOException, InterruptedException {
        if (closed) {
            throw new InterruptedException("the worker is closed");
        }
        while (!idle.isEmpty()) {
            WorkerProcess process = idle.pop().process();
            if (process.isReady()) {
                return process;
            }
            end(process);
        }
        WorkerProcess started = new WorkerProcess(root, limits.megabytes());
        running.add(started);
        return started;
    }

    private synchronized void release(WorkerProcess process) {
        if (!process.isReady()) {
            end(process);
            return;
        }
        Idle pause = new Idle(process, System.nanoTime());
        idle.push(pause);
        CompletableFuture.delayedExecutor(limits.idle().toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> endIfStill(pause));
    }

    private synchronized void endIfStill(Idle pause) {
        if (idle.remove(pause)) {
            end(pause.process());
        }
    }

    private void end(WorkerProcess process) {
        if (running.remove(process)) {
            process.close();
        }
    }

    /** Kills all processes. */
    @Override
    public synchronized void close() {
        closed = true;
        List.copyOf(running).forEach(this::end);
    }
}
